// Version 3 of PostgreSQL's frontend/backend protocol. A request is a simple query, or one Execute
// of the extended protocol.
#include <fmt/format.h>

#include <utility>

#include "sim/servers/traffic/decoder.h"

namespace seedbed::traffic {

namespace {

/// Reads the fields of a message, which may have been cut. Missing ones are 0 or empty.
class PostgresFields {
 public:
  explicit PostgresFields(std::string_view body) : rest_(body) {}

  bool is_empty() const { return rest_.empty(); }
  std::string_view bytes(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::uint32_t number(std::size_t size) {
    std::uint32_t value = 0;
    for (const char c : bytes(size)) value = value << 8 | static_cast<unsigned char>(c);
    return value;
  }
  std::string text() {
    std::string taken(bytes(rest_.find('\0')));
    bytes(1);
    return taken;
  }
  /// Appends the values of a Bind or a DataRow. Binary ones are shown as integers or UUIDs.
  void append_values(std::string& to) {
    for (std::uint32_t count = number(2); count > 0 && !is_empty(); --count) {
      const std::uint32_t size = number(4);
      const std::string_view value = size == UINT32_MAX ? "NULL" : bytes(size);
      const bool is_binary = std::ranges::any_of(
          value, [](char c) { return (c >= 0 && c < '\t') || (c > '\r' && c < ' '); });
      if (is_binary && value.size() <= 8) {
        std::uint64_t integer = 0;
        for (const char c : value) integer = integer << 8 | static_cast<unsigned char>(c);
        append_word(to, std::to_string(integer));
      } else if (value.size() == 16 &&
                 std::ranges::any_of(value, [](char c) { return c < ' ' || c > '~'; })) {
        std::string uuid;
        for (std::size_t i = 0; i < 16; ++i)
          uuid += fmt::format("{}{:02x}", i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "",
                              static_cast<unsigned char>(value[i]));
        append_word(to, uuid);
      } else {
        append_word(to, value);
      }
    }
  }

 private:
  std::string_view rest_;
};

std::vector<std::string> words_of_sql(std::string_view sql) {
  std::vector<std::string> words(1);
  for (std::size_t i = 0; i < sql.size(); ++i) {
    const std::string_view rest = sql.substr(i);
    const char c = sql[i], lower = static_cast<char>(c | 0x20);
    if ((lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.') {
      words.back() += c;
      continue;
    }
    if (c != '"' && !words.back().empty()) words.emplace_back();
    const std::string_view closer = rest.starts_with("--")   ? "\n"
                                    : rest.starts_with("/*") ? "*/"
                                    : c == '\''              ? "'"
                                                             : "";
    if (!closer.empty()) i = std::min(sql.find(closer, i + 1), sql.size()) + closer.size() - 1;
  }
  return words;
}

/// The command, and for one that reads or changes rows its first table: "INSERT orders".
Part request_of_sql(const std::string& sql) {
  const std::vector<std::string> words = words_of_sql(sql);
  std::string route = in_upper_case(words[0]);
  const std::string_view before_table = route == "INSERT"                        ? "INTO"
                                        : route == "UPDATE"                      ? "UPDATE"
                                        : route == "SELECT" || route == "DELETE" ? "FROM"
                                                                                 : "";
  for (std::size_t i = 0; i + 1 < words.size() && !before_table.empty(); ++i) {
    if (in_upper_case(words[i]) != before_table || in_upper_case(words[i + 1]) == "SELECT")
      continue;
    append_word(route, words[i + 1].substr(words[i + 1].rfind('.') + 1));
    break;
  }
  return {Part::Kind::kRequest, route == "END" ? "COMMIT" : route.empty() ? "EMPTY" : route, sql};
}

/// A connection may prepare any number of statements.
void remember(auto& map, const std::string& name, auto value) {
  constexpr std::size_t kMost = 1'000;
  if (map.size() >= kMost) map.erase(map.begin());
  map[name] = std::move(value);
}

}  // namespace

bool PostgresDecoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  constexpr std::size_t kLongestBody = 4 * kLongestText;
  (is_from_client ? client_ : server_).read(bytes, [&](std::string_view unread) -> std::uint64_t {
    if (has_ended_) return 0;
    if (is_from_client && !has_started_) return read_startup(unread);
    if (!is_from_client && std::exchange(awaits_encryption_, false))
      return has_ended_ = unread[0] != 'N', 1;
    if (unread.size() < 5) return 0;
    const std::uint64_t length = PostgresFields(unread.substr(1)).number(4);
    if (length < 4) return has_ended_ = true, 0;
    const std::size_t size = std::min<std::uint64_t>(length - 4, kLongestBody);
    if (unread.size() < 5 + size) return 0;
    is_from_client ? on_client(unread[0], unread.substr(5, size), parts)
                   : on_server(unread[0], unread.substr(5, size), parts);
    return 1 + length;
  });
  return !has_ended_;
}

std::uint64_t PostgresDecoder::read_startup(std::string_view bytes) {
  constexpr std::uint32_t kVersion = 3;  // Requests for encryption or cancellation have 1234.
  if (bytes.size() < 8) return 0;
  PostgresFields fields(bytes);
  const std::uint32_t length = fields.number(4);
  has_started_ = fields.number(2) == kVersion;
  awaits_encryption_ = !has_started_;
  has_ended_ = length < 8;
  if (has_started_) awaited_.push_back(Awaits::kSync);
  return length;
}

void PostgresDecoder::on_client(char type, std::string_view body, Parts& parts) {
  PostgresFields fields(body);
  if (type == 'Q') {
    parts.push_back(request_of_sql(fields.text()));
    awaited_.push_back(Awaits::kQuery);
  } else if (type == 'P') {
    const std::string name = fields.text();
    remember(statements_, name, fields.text());
  } else if (type == 'B') {
    const std::string portal = fields.text();
    const auto statement = statements_.find(fields.text());
    Part request = request_of_sql(statement == statements_.end() ? "EXECUTE" : statement->second);
    request.text.resize(std::min(request.text.size(), kLongestText / 2));
    fields.bytes(std::size_t{2} * fields.number(2));
    fields.append_values(request.text);
    remember(portals_, portal, std::move(request));
  } else if (type == 'E') {
    const auto portal = portals_.find(fields.text());
    parts.push_back(portal == portals_.end() ? request_of_sql("EXECUTE") : portal->second);
    awaited_.push_back(Awaits::kExecute);
  } else if (type == 'S' || type == 'F') {
    awaited_.push_back(Awaits::kSync);
  }
}

void PostgresDecoder::on_server(char type, std::string_view body, Parts& parts) {
  if (awaited_.empty()) return;
  PostgresFields fields(body);
  if (type == 'D') fields.append_values(response_);
  if (type == 'C') append_word(response_, fields.text());
  for (std::uint32_t code = 0; type == 'E' && (code = fields.number(1)) != 0;) {
    const std::string value = fields.text();
    if (code == 'C') status_ = value;
    if (code == 'M') append_word(response_, value);
  }
  const bool completes = std::string_view("CIsE").find(type) != std::string_view::npos;
  if (completes && awaited_.front() == Awaits::kExecute) respond(parts);
  // During a COPY from the client, the server ignores the Sync that has followed the Execute.
  if (type == 'G' && awaited_.size() > 1 && awaited_.front() == Awaits::kExecute)
    awaited_.erase(awaited_.begin() + 1);
  if (type != 'Z' && type != 'W') return;
  // After an error, the server skips everything up to the Sync.
  while (!awaited_.empty() && awaited_.front() == Awaits::kExecute)
    status_ = "skipped", respond(parts);
  if (!awaited_.empty()) respond(parts);
  has_ended_ = type == 'W';  // Replication has begun.
}

void PostgresDecoder::respond(Parts& parts) {
  Part response = {Part::Kind::kResponse, std::exchange(status_, ""), std::exchange(response_, "")};
  if (response.name.empty()) response.name = "ok";
  if (awaited_.front() != Awaits::kSync) parts.push_back(std::move(response));
  awaited_.pop_front();
}

}  // namespace seedbed::traffic
