#include "sim/programs/servers/traffic/access.h"

#include <sstream>

#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/sql.h"

namespace seedbed::traffic {

namespace {

bool is_built_in_function(const std::string& name) {
  return name.starts_with("PG_") || name.starts_with("CURRENT_") ||
         list_contains(
             "CAST, COALESCE, COUNT, DATABASE, EXISTS, LAST_INSERT_ID, NOW, SET_CONFIG, VERSION",
             name);
}

Access access_of_statement(const Exchange& call) {
  Access access;
  std::string before_last, last;
  bool calls_function = false;
  const Dialect dialect =
      call.protocol == MysqlDecoder::kName ? Dialect::kMysql : Dialect::kPostgres;
  access.writes = call.route.starts_with("REPLACE");
  for (const std::string_view token : tokens_of_sql(call.request, dialect)) {
    std::string word = in_upper_case(token.substr(token.rfind('.') + 1));
    std::erase(word, '"'), std::erase(word, '`');
    if (word.empty() || word == "ONLY") continue;
    const bool is_source = list_contains("FROM, JOIN, INTO, TRUNCATE", last) ||
                           (last == "UPDATE" && !list_contains("FOR, DO, KEY", before_last));
    if (is_source && word[0] >= 'A') access.names.insert(word);
    access.writes |= list_contains("INSERT, UPDATE, DELETE, MERGE, TRUNCATE", word);
    calls_function |=
        word == "(" && !is_built_in_function(last) &&
        (before_last == "FROM" || (before_last == "SELECT" && call.route == "SELECT"));
    before_last = std::exchange(last, word);
  }
  // The text of a long statement may end before its table.
  if (const std::size_t space = call.route.find(' '); space != call.route.npos)
    access.names.insert(in_upper_case(call.route.substr(space + 1)));
  std::erase_if(access.names, [](const std::string& name) { return name.starts_with("PG_"); });
  if (calls_function || list_contains("CALL, DO, EXECUTE", call.route))
    return {{Access::kAnything}, true};
  return access;
}

Access access_of_command(const Exchange& call) {
  constexpr std::string_view kWithoutKey =
      "AUTH, CLIENT, COMMAND, CONFIG, DISCARD, ECHO, EXEC, HELLO, INFO, MULTI, PING, PSYNC, QUIT, "
      "REPLCONF, ROLE, SCRIPT, SELECT, SENTINEL, SUBSCRIBE, PSUBSCRIBE, PUBLISH, TIME, UNWATCH";
  constexpr std::string_view kWithSeveralKeys =
      "BLMOVE, BRPOPLPUSH, COPY, EVAL, EVALSHA, FCALL, KEYS, LMOVE, MGET, MSET, RENAME, RPOPLPUSH, "
      "SCAN, SMOVE, XREAD, XREADGROUP";
  constexpr std::string_view kReads =
      "EXISTS, GET, HEXISTS, HGET, HGETALL, HKEYS, HLEN, HMGET, HVALS, KEYS, LINDEX, LLEN, LRANGE, "
      "MGET, PTTL, SCAN, SCARD, SISMEMBER, SMEMBERS, STRLEN, TTL, TYPE, WATCH, XLEN, XRANGE, "
      "XREAD, "
      "ZCARD, ZCOUNT, ZRANGE, ZRANGEBYSCORE, ZRANK, ZREVRANGE, ZSCORE";
  if (list_contains(kWithoutKey, call.route)) return {};
  std::string name, key;
  std::istringstream(call.request) >> name >> key;
  // The kind of a key is its prefix. A key that is only an identifier may be of any kind.
  key = key.substr(0, key.find_first_of(":/_-", 1));
  if (has_digit(key) || list_contains(kWithSeveralKeys, call.route)) key = Access::kAnything;
  return {{key}, !list_contains(kReads, call.route)};
}

}  // namespace

bool Access::overlaps(const Access& other) const {
  if (names.empty() || other.names.empty()) return false;
  return names.contains(kAnything) || other.names.contains(kAnything) ||
         std::ranges::any_of(names, [&](const auto& name) { return other.names.contains(name); });
}

std::set<std::string_view> identifiers_of(const Exchange& e) {
  std::set<std::string_view> found;
  for (std::string_view rest = e.request; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find_first_of(" /?&=:,'\"(){}[]\r\n"));
    if (is_identifier(word)) found.insert(word);
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
  }
  return found;
}

Access access_of(const Exchange& call) {
  if (call.is_sql()) return access_of_statement(call);
  if (call.protocol == RedisDecoder::kName) return access_of_command(call);
  // Any route of a service may show or change what another one has stored.
  const std::string method = call.route.substr(0, call.route.find(' '));
  return {{Access::kAnything}, !list_contains("GET, HEAD, OPTIONS", method)};
}

}  // namespace seedbed::traffic
