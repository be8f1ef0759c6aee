// Reads just enough of an SQL statement to name it, and to mask its credentials.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::traffic {

enum class Dialect : bool { kPostgres, kMysql };

/// Returns the names, numbers, strings, parameters and single other characters, without comments.
std::vector<std::string_view> tokens_of_sql(std::string_view sql,
                                            Dialect dialect = Dialect::kPostgres);
/// The command, and for one that reads or changes rows its first table: "INSERT orders".
std::string route_of_sql(std::string_view sql, Dialect dialect = Dialect::kPostgres);

struct MaskedSql {
  std::string text;
  std::set<std::size_t> secret_parameters;  // They count from 0.
};
/// If a statement names a secret, each of its values is masked unless it plainly belongs to another
/// column: by a comparison or an assignment, or by its place in an INSERT.
MaskedSql masked_sql(std::string_view sql, Dialect dialect = Dialect::kPostgres);

/// Returns for each column that a SELECT or a RETURNING lists whether it names a secret.
std::vector<bool> secrets_in_result(std::string_view sql);

}  // namespace seedbed::traffic
