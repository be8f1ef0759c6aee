#include "sim/programs/servers/traffic/sql.h"

#include <charconv>
#include <utility>

#include "sim/base/credentials.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/traffic/decoder.h"
#include "sim/programs/servers/traffic/postgres_table.h"

namespace seedbed::traffic {

namespace {

bool is_in_sql_name(char c) {
  const char lower = static_cast<char>(c | 0x20);
  return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.' ||
         c == '"' || c == '`';
}

/// Returns the length of the token or comment at the beginning. It is at least 1.
std::size_t length_of_token(std::string_view rest, Dialect dialect) {
  const auto through = [&](std::string_view closer, std::size_t from) {
    return std::min(rest.find(closer, from), rest.size()) + closer.size();
  };
  const bool is_mysql = dialect == Dialect::kMysql;
  if (rest.starts_with("--") || (is_mysql && rest[0] == '#')) return through("\n", 2);
  if (rest.starts_with("/*")) return through("*/", 2);
  const bool has_escapes = rest.starts_with("E'") || rest.starts_with("e'");
  std::size_t end = has_escapes ? 2 : 1;
  if (has_escapes || rest[0] == '\'' || (is_mysql && rest[0] == '"')) {
    for (const std::string twice(2, rest[end - 1]); end < rest.size(); ++end) {
      if (((has_escapes || is_mysql) && rest[end] == '\\') || rest.substr(end, 2) == twice) ++end;
      else if (rest[end] == twice[0]) break;
    }
    return end + 1;
  }
  if (!is_in_sql_name(rest[0]) && rest[0] != '$') return 1;
  while (end < rest.size() && is_in_sql_name(rest[end])) ++end;
  const bool is_dollar_quote = rest[0] == '$' && rest.substr(end).starts_with('$');
  return is_dollar_quote ? through(rest.substr(0, end + 1), end + 1) : end;
}

bool is_sql_value(std::string_view token, Dialect dialect = Dialect::kPostgres) {
  if (dialect == Dialect::kMysql && (token == "?" || token[0] == '"')) return true;
  return token[0] == '$' || (token[0] >= '0' && token[0] <= '9') || token.find('\'') <= 1;
}

/// Returns for each token the column whose value it is, or "" if that is not plain.
std::vector<std::string_view> columns_of(const std::vector<std::string_view>& tokens) {
  std::vector<std::string_view> columns(tokens.size()), listed;
  bool is_in_values = false;
  std::size_t place = 0;
  int depth = 0;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const std::string_view token = tokens[i];
    if (depth == 0 && token == "(" && !is_in_values) listed.clear();
    if (depth == 0 && is_in_sql_name(token[0])) is_in_values = in_upper_case(token) == "VALUES";
    if (depth == 0) place = 0;
    depth += (token == "(" || token == "[") - (token == ")" || token == "]");
    place += depth == 1 && token == ",";
    if (depth == 1 && !is_in_values && is_in_sql_name(token[0])) listed.push_back(token);
    if (is_in_values && place < listed.size()) columns[i] = listed[place];
    else if (i >= 2 && tokens[i - 1] == "=" && is_in_sql_name(tokens[i - 2][0]))
      columns[i] = tokens[i - 2];
  }
  return columns;
}

}  // namespace

std::vector<std::string_view> tokens_of_sql(std::string_view sql, Dialect dialect) {
  std::vector<std::string_view> tokens;
  while (!sql.empty()) {
    const std::string_view token = sql.substr(0, length_of_token(sql, dialect));
    if (token[0] > ' ' && token[0] != '#' && !token.starts_with("--") && !token.starts_with("/*"))
      tokens.push_back(token);
    sql.remove_prefix(token.size());
  }
  return tokens;
}

std::string route_of_sql(std::string_view sql, Dialect dialect) {
  std::string route, previous;
  // For each open parenthesis, whether it holds a query. A FROM elsewhere is part of a function.
  std::vector<bool> is_query = {true};
  bool expects_table = false;
  const std::vector<std::string_view> tokens = tokens_of_sql(sql, dialect);
  for (const std::string_view token : tokens) {
    if (token == "(") is_query.push_back(false);
    if (token == ")" && is_query.size() > 1) is_query.pop_back();
    const std::string word = in_upper_case(token);
    if (!is_in_sql_name(token[0]) || list_contains("ONLY, IGNORE, LOW_PRIORITY", word)) continue;
    if (route.empty()) route = word;
    if (route == "WITH" && dialect == Dialect::kPostgres) {
      return append_word(route, table_of_postgres(tokens)), route;
    }
    if (word == "SELECT") is_query.back() = true;
    if (expects_table && word != "SELECT") {
      std::string table(token.substr(token.rfind('.') + 1));
      std::erase(table, '"'), std::erase(table, '`');
      return append_word(route, table), route;
    }
    const bool is_source = word == "FROM" && is_query.back() && previous != "DISTINCT";
    expects_table = (list_contains("INSERT, REPLACE", route) && word == "INTO") ||
                    route == "UPDATE" || ((route == "SELECT" || route == "DELETE") && is_source);
    previous = word;
  }
  if (dialect == Dialect::kMysql && route == "START") return "BEGIN";
  return route == "END" ? "COMMIT" : route.empty() ? "EMPTY" : route;
}

MaskedSql masked_sql(std::string_view sql, Dialect dialect) {
  const std::vector<std::string_view> tokens = tokens_of_sql(sql, dialect);
  const auto is_secret = [dialect](std::string_view token) {
    return !is_sql_value(token, dialect) &&
           (in_upper_case(token) == "IDENTIFIED" || detail::is_secret_name(token) ||
            in_upper_case(token).ends_with("CRYPT"));
  };
  if (std::ranges::none_of(tokens, is_secret)) return {std::string(sql), {}};
  const std::string route = route_of_sql(sql, dialect);
  const bool has_secret_table = detail::is_secret_name(route.substr(route.find(' ') + 1));
  const std::vector<std::string_view> columns = columns_of(tokens);
  MaskedSql masked;
  const char* from = sql.data();
  for (std::size_t i = 0, markers = 0; i < tokens.size(); ++i) {
    std::size_t number = tokens[i] == "?" ? ++markers : 0;
    const bool is_plain = !columns[i].empty() && !is_secret(columns[i]) && !has_secret_table;
    if (is_plain || !is_sql_value(tokens[i], dialect)) continue;
    const char* const end = tokens[i].data() + tokens[i].size();
    if (tokens[i][0] == '$') std::from_chars(tokens[i].data() + 1, end, number);
    if (number > 0) masked.secret_parameters.insert(number - 1);
    else masked.text.append(std::exchange(from, end), tokens[i].data()).append("'***'");
  }
  masked.text.append(from, sql.data() + sql.size());
  return masked;
}

std::vector<bool> secrets_in_result(std::string_view sql) {
  std::vector<bool> columns;
  bool is_in_list = false;
  int depth = 0;
  for (const std::string_view token : tokens_of_sql(sql)) {
    depth += (token == "(") - (token == ")");
    const std::string word = depth == 0 ? in_upper_case(token) : "";
    if (word == "SELECT" || word == "RETURNING") columns = {false}, is_in_list = true;
    else if (word == "FROM") is_in_list = false;
    else if (is_in_list && word == ",") columns.push_back(false);
    else if (is_in_list && !is_sql_value(token) && detail::is_secret_name(token))
      columns.back() = true;
  }
  return columns;
}

}  // namespace seedbed::traffic
