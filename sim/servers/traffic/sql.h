// Reads just enough of an SQL statement to name it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace seedbed::traffic {

/// Returns the names, numbers, strings, parameters and single other characters, without comments.
std::vector<std::string_view> tokens_of_sql(std::string_view sql);
/// The command, and for one that reads or changes rows its first table: "INSERT orders".
std::string route_of_sql(std::string_view sql);

}  // namespace seedbed::traffic
