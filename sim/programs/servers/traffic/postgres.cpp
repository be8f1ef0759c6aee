// Version 3 of PostgreSQL's frontend/backend protocol. A request is a simple query, or one Execute
// of the extended protocol.
#include <fmt/format.h>

#include <utility>

#include "sim/base/credentials.h"
#include "sim/programs/servers/traffic/decoder.h"
#include "sim/programs/servers/traffic/sql.h"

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
  void append_values(std::string& to, const std::set<std::size_t>& secrets) {
    for (std::size_t index = 0, count = number(2); index < count && !is_empty(); ++index) {
      const std::uint32_t size = number(4);
      const std::string_view value = size == UINT32_MAX ? "NULL" : bytes(size);
      const bool is_binary = std::ranges::any_of(
          value, [](char c) { return (c >= 0 && c < '\t') || (c > '\r' && c < ' '); });
      if (secrets.contains(index)) {
        append_word(to, detail::kMask);
      } else if (is_binary && value.size() <= 8) {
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

Part request_of_sql(const std::string& sql) {
  return {Part::Kind::kRequest, route_of_sql(sql), masked_sql(sql).text};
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
    note_result_of(PostgresFields(body).text());
    parts.push_back(request_of_sql(fields.text()));
    awaited_.push_back(Awaits::kQuery);
  } else if (type == 'P') {
    const std::string name = fields.text();
    remember(statements_, name, parses_.emplace_back(fields.text()));
    note_result_of(parses_.back());
    awaited_.push_back(Awaits::kParse);
  } else if (type == 'B') {
    const std::string portal = fields.text();
    const auto statement = statements_.find(fields.text());
    const std::string sql = statement == statements_.end() ? "EXECUTE" : statement->second;
    Part request = request_of_sql(sql);
    request.text.resize(std::min(request.text.size(), kLongestText / 2));
    fields.bytes(std::size_t{2} * fields.number(2));
    fields.append_values(request.text, masked_sql(sql).secret_parameters);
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
  if (type == 'T') note_columns(body);
  if (awaited_.empty()) return;
  PostgresFields fields(body);
  if (type == 'D') fields.append_values(response_, secret_columns_[PostgresFields(body).number(2)]);
  if (type == 'C') append_word(response_, fields.text());
  for (std::uint32_t code = 0; type == 'E' && (code = fields.number(1)) != 0;) {
    const std::string value = fields.text();
    if (code == 'C') status_ = value;
    if (code == 'M') append_word(response_, value);
  }
  if (type == 'E') return on_error(parts);
  const bool completes = std::string_view("CIs").contains(type);
  has_executed_ = type != 'Z' && (has_executed_ || completes);
  if (completes && awaited_.front() == Awaits::kExecute) return respond(parts);
  if (type == '1' && awaited_.front() == Awaits::kParse) return respond(parts);
  // During a COPY from the client, the server ignores the Sync that has followed the Execute.
  if (type == 'G' && awaited_.size() > 1 && awaited_.front() == Awaits::kExecute)
    awaited_.erase(awaited_.begin() + 1);
  if (type != 'Z' && type != 'W') return;
  // After an error, the server skips everything up to the Sync.
  while (!awaited_.empty() &&
         (awaited_.front() == Awaits::kExecute || awaited_.front() == Awaits::kParse))
    status_ = "skipped", respond(parts);
  if (!awaited_.empty()) respond(parts);
  has_ended_ = type == 'W';  // Replication has begun.
}

void PostgresDecoder::note_columns(std::string_view description) {
  constexpr std::size_t kAfterName = 18;
  PostgresFields fields(description);
  for (std::size_t i = 0, count = fields.number(2); i < count && !fields.is_empty(); ++i) {
    if (detail::is_secret_name(fields.text())) secret_columns_[count].insert(i);
    fields.bytes(kAfterName);
  }
}

/// A client need not ask for a description, and a description lacks the names before an AS.
void PostgresDecoder::note_result_of(std::string_view sql) {
  const std::vector<bool> is_secret = secrets_in_result(sql);
  for (std::size_t i = 0; i < is_secret.size(); ++i) {
    if (is_secret[i]) secret_columns_[is_secret.size()].insert(i);
  }
}

/// The error belongs to the next Execute before the Sync. Without one, it belongs to a statement
/// that the client only wanted described, or else to the implicit commit.
void PostgresDecoder::on_error(Parts& parts) {
  const auto next = std::ranges::find_if(awaited_, [](Awaits a) { return a != Awaits::kParse; });
  const bool has_executed = std::exchange(has_executed_, false);
  if (next != awaited_.end() && *next == Awaits::kExecute) {
    while (awaited_.front() == Awaits::kParse) awaited_.pop_front(), parses_.pop_front();
    respond(parts);
  } else if (awaited_.front() == Awaits::kParse) {
    parts.push_back(request_of_sql(parses_.front()));
    parts.back().kind = Part::Kind::kFailedRequest;
    parts.push_back({Part::Kind::kResponse, status_, response_});
    respond(parts);
  } else if (awaited_.front() == Awaits::kSync && has_executed) {
    parts.push_back({Part::Kind::kLateError, status_, " " + response_});
  }
}

void PostgresDecoder::respond(Parts& parts) {
  Part response = {Part::Kind::kResponse, std::exchange(status_, ""), std::exchange(response_, "")};
  if (response.name.empty()) response.name = "ok";
  if (awaited_.front() == Awaits::kParse) parses_.pop_front();
  else if (awaited_.front() != Awaits::kSync) parts.push_back(std::move(response));
  awaited_.pop_front();
}

}  // namespace seedbed::traffic
