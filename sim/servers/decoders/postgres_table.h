// Asks PostgreSQL's own parser, libpg_query, about a statement that its first words do not explain.
#pragma once

#include <string>
#include <string_view>

namespace seedbed::traffic {

/// Returns the first table that a statement with WITH changes, or else the first that it reads. It
/// returns "" if there is none, if the statement is wrong, or if this machine lacks the library.
std::string table_of_postgres(std::string_view sql);

}  // namespace seedbed::traffic
