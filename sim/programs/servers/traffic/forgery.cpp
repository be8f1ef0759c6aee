#include "sim/programs/servers/traffic/forgery.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <vector>

#include "sim/base/assert.h"
#include "sim/programs/servers/traffic/mysql_fields.h"

namespace seedbed::traffic {

namespace {

using namespace std::string_view_literals;

constexpr std::string_view kForgedReason = "injected by Seedbed";

/// The bytes of one request within a segment. It is empty if the request cannot be replaced.
using Extent = std::string_view;

std::string network_order(std::size_t number, int bytes) {
  std::string text;
  while (bytes-- > 0) text += static_cast<char>(number >> 8 * bytes);
  return text;
}

std::string postgres_message(char type, std::string_view body) {
  return type + network_order(4 + body.size(), 4) + std::string(body);
}

/// The extent of an Execute includes the next Sync, up to which an error would skip everything.
std::vector<Extent> postgres_requests(std::string_view bytes) {
  std::vector<Extent> requests;
  for (std::size_t unsynced = 0; !bytes.empty();) {
    if (bytes.size() < 5) return {};
    std::size_t length = 0;
    for (const char c : bytes.substr(1, 4)) length = length << 8 | static_cast<unsigned char>(c);
    if (length < 4 || length >= bytes.size()) return {};
    const char type = bytes[0];
    if (type == 'Q' || type == 'E') requests.push_back(bytes.substr(0, 0));
    bytes.remove_prefix(1 + length);
    for (; (type == 'Q' || type == 'S') && unsynced < requests.size(); ++unsynced)
      requests[unsynced] = {requests[unsynced].data(), bytes.data()};
  }
  return requests;
}

/// Consumes a line such as "*3" or "$5", and returns its number.
std::optional<std::size_t> take_redis_size(std::string_view& bytes, char type) {
  const std::size_t end = bytes.find("\r\n");
  if (!bytes.starts_with(type) || end == bytes.npos) return std::nullopt;
  std::size_t size = 0;
  if (std::from_chars(&bytes[1], &bytes[end], size).ec != std::errc()) return std::nullopt;
  bytes.remove_prefix(end + 2);
  return size;
}

std::vector<Extent> redis_requests(std::string_view bytes) {
  std::vector<Extent> requests;
  while (!bytes.empty()) {
    const char* const begin = bytes.data();
    const std::optional<std::size_t> words = take_redis_size(bytes, '*');
    if (!words) return {};
    for (std::size_t i = 0; i < *words; ++i) {
      const std::optional<std::size_t> size = take_redis_size(bytes, '$');
      if (!size || bytes.size() < 2 || *size > bytes.size() - 2) return {};
      bytes.remove_prefix(*size + 2);
    }
    requests.emplace_back(begin, bytes.data());
  }
  return requests;
}

/// A COMMIT that fails still ends its transaction.
std::string failing_query(const Exchange& exchange, std::string_view status) {
  const std::string sql =
      fmt::format("{}DO $$BEGIN RAISE '{}' USING ERRCODE = '{}'; END$$",
                  exchange.route == "COMMIT" ? "ROLLBACK; " : "", kForgedReason, status);
  return postgres_message('Q', sql + '\0');
}

/// After MULTI, a script would only be queued. An unknown command aborts the transaction.
std::string failing_command(const Exchange& exchange, std::string_view status) {
  const std::string error = fmt::format("{} {}", status, kForgedReason);
  if (exchange.is_queued) return fmt::format("*1\r\n${}\r\n{}\r\n", error.size(), error);
  const std::string script = fmt::format("return redis.error_reply('{}')", error);
  return fmt::format("*3\r\n$4\r\nEVAL\r\n${}\r\n{}\r\n$1\r\n0\r\n", script.size(), script);
}

std::string mysql_error(int code) {
  const char* const state = code == 1'213   ? "40001"
                            : code == 1'062 ? "23000"
                            : code == 1'053 ? "08S01"
                                            : "HY000";
  const std::string payload =
      std::string{'\xff', static_cast<char>(code), static_cast<char>(code >> 8), '#'}
          .append(state)
          .append(kForgedReason);
  return std::string{static_cast<char>(payload.size()), 0, 0, 1} + payload;
}

/// Empty settings, and the only headers of the stream. 8 and 53 are indices of RFC 7541's table.
std::string http2_error(std::uint32_t stream, std::string_view status, std::string_view seconds) {
  std::string headers = fmt::format("\10\3{}", status);
  if (!seconds.empty())
    headers += fmt::format("\17\46{}{}", network_order(seconds.size(), 1), seconds);
  return fmt::format("{}{}\1\5{}{}", "\0\0\0\4\0\0\0\0\0"sv, network_order(headers.size(), 3),
                     network_order(stream, 4), headers);
}

std::string http1_error(const Exchange& exchange, std::string_view status,
                        std::string_view seconds) {
  std::string head =
      status.empty()
          ? "HTTP/1.1 503 Service Unavailable\r\n"
          : fmt::format("HTTP/1.1 {} Error\r\nContent-Type: application/json\r\n", status);
  if (!seconds.empty()) head += fmt::format("Retry-After: {}\r\n", seconds);
  if (status == "401") head += "WWW-Authenticate: Bearer error=\"invalid_token\"\r\n";
  // A client that does not read the body of an error may keep its connection.
  const std::string body = status.empty() ? "" : fmt::format(R"({{"error": "{}"}})", kForgedReason);
  return fmt::format("{}Content-Length: {}\r\nConnection: close\r\n\r\n{}", head, body.size(),
                     exchange.route.starts_with("HEAD ") ? "" : body);
}

}  // namespace

std::string_view protocol_of_error(std::string_view status) {
  const auto digits = std::ranges::count_if(status, [](char c) { return c >= '0' && c <= '9'; });
  const auto letters = std::ranges::count_if(status, [](char c) { return c >= 'A' && c <= 'Z'; });
  if (digits + letters != std::ssize(status)) return "";
  if (digits == 0) return letters >= 3 && letters <= 20 ? RedisDecoder::kName : "";
  if (digits == 4 && letters == 0 && status >= "1000") return MysqlDecoder::kName;
  // The first three classes of SQLSTATE are no errors.
  if (status.size() == 5) return status >= "03" ? PostgresDecoder::kName : "";
  return digits == 3 && letters == 0 && status >= "400" && status < "600" ? HttpDecoder::kName : "";
}

bool can_have_error(const Exchange& exchange, std::string_view status) {
  if (exchange.protocol == MysqlDecoder::kName && status == "40001") return true;
  const bool is_like_http = exchange.stream != 0 || exchange.protocol == SmtpDecoder::kName;
  return protocol_of_error(status) == (is_like_http ? HttpDecoder::kName : exchange.protocol);
}

std::string usual_error(const Exchange& exchange) {
  if (exchange.protocol == MysqlDecoder::kName) return "1053";
  if (exchange.protocol == SmtpDecoder::kName) return "421";
  if (exchange.protocol == PostgresDecoder::kName) return "57P01";
  return exchange.protocol == RedisDecoder::kName ? "ERR" : "503";
}

std::string forged_response(const Exchange& exchange, std::string_view status,
                            Duration retry_after) {
  if (exchange.protocol == RedisDecoder::kName) return fmt::format("-ERR {}\r\n", kForgedReason);
  if (exchange.protocol == PostgresDecoder::kName)
    return postgres_message('E', "SFATAL\0VFATAL\0C57P01\0Minjected by Seedbed\0\0"sv);
  if (exchange.protocol == MysqlDecoder::kName)
    return mysql_error(std::stoi(usual_error(exchange)));
  if (exchange.protocol == SmtpDecoder::kName)
    return fmt::format("{} {}\r\n", status.empty() ? "421" : status, kForgedReason);
  if (status == "429") retry_after = std::max(retry_after, 1_s);
  const std::string seconds =
      retry_after > Duration{} ? std::to_string((retry_after.count() - 1) / (1_s).count() + 1) : "";
  if (exchange.stream == 0) return http1_error(exchange, status, seconds);
  return http2_error(exchange.stream, status.empty() ? "503" : status, seconds);
}

std::optional<std::string> with_failing_request(std::string_view bytes, std::size_t index,
                                                std::size_t count, const Exchange& exchange,
                                                std::string_view status) {
  SEEDBED_ASSERT(index < count && protocol_of_error(status) == exchange.protocol,
                 "the error belongs to the protocol of one of the requests");
  const bool is_redis = exchange.protocol == RedisDecoder::kName;
  if (!can_be_refused(exchange.route)) return std::nullopt;
  const std::vector<Extent> requests = is_redis ? redis_requests(bytes) : postgres_requests(bytes);
  if (requests.size() != count || requests[index].empty()) return std::nullopt;
  return std::string(bytes).replace(
      static_cast<std::size_t>(requests[index].data() - bytes.data()), requests[index].size(),
      is_redis ? failing_command(exchange, status) : failing_query(exchange, status));
}

std::optional<std::string> Traffic::failing_statement(const ip::Segment& request,
                                                      const Exchange& exchange,
                                                      std::string_view status) {
  Connection& connection = connections_.at(request.connection);
  const auto& decoder = std::get<MysqlDecoder>(connection.decoder.value());
  // Commands without a reply, such as the end of a prepared statement, may precede it.
  MysqlFields packets(request.bytes);
  std::size_t last = 0;
  for (bool is_request = false; !is_request;) {
    last = request.bytes.size() - packets.rest().size();
    const std::uint64_t length = packets.number(4);  // A command has the sequence number 0.
    if (length == 0 || length > packets.rest().size()) return std::nullopt;
    is_request =
        MysqlDecoder::is_request(static_cast<MysqlDecoder::Command>(packets.bytes(length)[0]));
  }
  if (!can_be_refused(exchange.route) || !decoder.awaits_one_command()) return std::nullopt;
  if (status == "40001") status = MysqlDecoder::kDeadlock;
  connection.forged = {mysql_error(std::stoi(std::string(status)))};
  const bool rolls_back = status == MysqlDecoder::kDeadlock || exchange.route == "COMMIT";
  return request.bytes.substr(0, last) +
         decoder.query_packet(rolls_back ? "ROLLBACK" : "DO 0").append(packets.rest());
}

/// The real reply is one short packet, which the network may have split.
void Traffic::forge_reply(ip::Segment& segment) {
  const auto known = connections_.find(segment.connection);
  if (known == connections_.end() || segment.from_opener || segment.bytes.empty()) return;
  auto& [unsent, real_bytes, sent] = known->second.forged;
  if (!unsent.empty() && !segment.is_retransmission) {
    if (sent.empty()) real_bytes = 4 + MysqlFields(segment.bytes).number(1);
    real_bytes -= std::min(real_bytes, segment.bytes.size());
    sent[segment.number] = unsent.substr(0, real_bytes > 0 ? 1 : unsent.size());
    unsent.erase(0, sent[segment.number].size());
  }
  if (sent.contains(segment.number)) segment.bytes = sent[segment.number];
}

std::string truncated(std::string_view response, const Exchange& exchange) {
  const std::size_t head =
      exchange.protocol == HttpDecoder::kName ? response.find("\r\n\r\n") : response.npos;
  const std::size_t body = head == response.npos ? 0 : head + 4;
  return std::string(response.substr(0, body + (response.size() - body) / 2));
}

}  // namespace seedbed::traffic
