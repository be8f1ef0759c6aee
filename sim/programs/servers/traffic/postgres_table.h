// Finds the table of a PostgreSQL statement that begins with WITH. It reads only the clauses that
// name tables, so the result is the same on every machine, and for the syntax of every release.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace seedbed::traffic {

/// Returns the first table that the first statement changes, or else the first that it reads, or
/// "". The tokens are those of `tokens_of_sql`.
std::string table_of_postgres(std::span<const std::string_view> tokens);

}  // namespace seedbed::traffic
