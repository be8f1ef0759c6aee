#include "sim/programs/servers/traffic/traffic.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/credentials.h"
#include "sim/base/known_secrets.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/traffic/forgery.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/route_secrets.h"
#include "sim/programs/servers/traffic/stub_port.h"

namespace seedbed::traffic {

namespace {

/// Returns why the connection that begins with these bytes of its client has no decoder, or "".
std::string_view choose_decoder(std::string_view bytes, std::optional<Decoder>& decoder) {
  const std::size_t method = bytes.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  const std::string_view line = bytes.substr(0, bytes.find('\r'));
  if (bytes.starts_with("\x16\x03")) return "TLS";
  if (std::string_view("PRI * HTTP/2").starts_with(bytes)) return "unknown";
  if (bytes.starts_with("PRI * HTTP/2")) {
    if (!Http2Decoder::is_available()) return "HTTP/2, for which libnghttp2 is missing";
    return decoder = Http2Decoder{}, "";
  }
  if (method >= 3 && method != bytes.npos &&
      (bytes.substr(method).starts_with(" /") || line.ends_with(" HTTP/1.1")))
    decoder = HttpDecoder{};
  if (bytes.size() > 1 && bytes[0] == '*' && bytes[1] > '0' && bytes[1] <= '9')
    decoder = RedisDecoder{};
  if (bytes.size() >= 8 && bytes.starts_with(std::string_view("\0\0", 2)) &&
      (bytes.substr(4, 3) == std::string_view("\0\3\0", 3) || bytes.substr(4, 3) == "\x04\xd2\x16"))
    decoder = PostgresDecoder{};
  return decoder ? "" : "unknown";
}

/// Returns the decoder for a protocol in which the server speaks first, if these are its bytes.
std::optional<Decoder> decoder_of_greeting(std::string_view bytes) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("220")) return SmtpDecoder{};
  if (bytes.size() >= 5 && bytes.substr(1, 4) == "\0\0\0\12"sv) return MysqlDecoder{};
  return std::nullopt;
}

/// The first frame of a server of HTTP/2, which has its settings, is a greeting too.
bool may_be_greeting(std::string_view bytes) {
  if (bytes.size() < 5) return true;
  return bytes.size() < kLongestText &&
         (decoder_of_greeting(bytes) || (bytes[0] == 0 && bytes[1] == 0 && bytes[3] == '\4'));
}

/// Returns Exchange::circumstance for the next request of a connection.
std::string follow_transaction(const std::string& route, std::optional<std::string>& last_change) {
  if (route == "BEGIN" || route == "START") last_change = "";
  if (!last_change) return "";
  if (route == "COMMIT" || route == "ROLLBACK") {
    const std::string change = *std::exchange(last_change, std::nullopt);
    return route == "COMMIT" && !change.empty() ? " after " + change : "";
  }
  if (list_contains("INSERT, UPDATE, DELETE, REPLACE", route.substr(0, route.find(' '))))
    last_change = route;
  return " in a transaction";
}

void note_end(Connect& connect, const ip::Segment& segment, Time now) {
  const bool is_reset = segment.kind == ip::Segment::Kind::kReset;
  if ((is_reset || segment.kind == ip::Segment::Kind::kClose) && now < connect.closed_at)
    connect.closed_at = now, connect.is_closed_by_callee = !segment.from_opener;
  // A caller that has timed out has no socket left, so it resets the connection at its acceptance.
  if (is_reset && segment.from_opener && connect.ended_at == now && segment.received == 0)
    connect.is_accepted = false;
}

}  // namespace

std::string masked_text(std::string_view text) {
  std::string line;
  for (const char c : detail::without_credentials(detail::without_secrets(text))) {
    const bool is_space = c == ' ' || c == '\n' || c == '\r' || c == '\t';
    if (!is_space || (!line.empty() && line.back() != ' ')) line += is_space ? ' ' : c;
  }
  if (line.ends_with(' ')) line.pop_back();
  return nodes::printable(line, kLongestText);
}

std::vector<Exchange*> Traffic::on_departure(const ip::Segment& segment, NodeId from, NodeId to,
                                             Time now) {
  using Kind = ip::Segment::Kind;
  if (segment.kind == Kind::kOpen && segment.to.port != servers::kStubControlPort &&
      connects.size() < kMostExchanges)
    connects.try_emplace(segment.connection, Connect{from, to, segment.to.port, now});
  if (const auto open = connects.find(segment.connection); open != connects.end())
    note_end(open->second, segment, now);
  if (segment.kind == Kind::kAccept && segment.from.port != servers::kStubControlPort)
    connections_.try_emplace(segment.connection);
  const auto known = connections_.find(segment.connection);
  if (known != connections_.end()) end_responses(known->second, segment, now);
  if (known == connections_.end() || segment.is_retransmission || !ip::is_numbered(segment))
    return {};
  Connection& connection = known->second;
  if (!segment.from_opener) {
    connection.last_reply = ip::response_to(ip::response_to(segment, Kind::kData), Kind::kData);
    connection.last_reply.number = segment.number, connection.last_reply.window = segment.window;
  }
  if (segment.bytes.empty()) return {};
  if (!connection.decoder && connection.why_undecoded.empty() && !segment.from_opener &&
      may_be_greeting(connection.greeting + segment.bytes))
    return connection.greeting += segment.bytes, std::vector<Exchange*>();
  if (!connection.decoder) connection.decoder = decoder_of_greeting(connection.greeting);
  const std::string bytes = std::exchange(connection.first_bytes, "") + segment.bytes;
  if (!connection.decoder && connection.why_undecoded.empty()) {
    constexpr std::size_t kEnoughBytes = 16;
    const std::string_view why =
        segment.from_opener ? choose_decoder(bytes, connection.decoder) : "unknown";
    if (why == "unknown" && segment.from_opener && bytes.size() < kEnoughBytes)
      return connection.first_bytes = bytes, std::vector<Exchange*>();
    connection.why_undecoded = why;
  }
  if (exchanges_.size() >= kMostExchanges) connection.why_undecoded = "too many requests";
  const NodeId callee = segment.from_opener ? to : from;
  if (!connection.why_undecoded.empty()) {
    undecoded[{callee, (segment.from_opener ? segment.to : segment.from).port,
               connection.why_undecoded}] += bytes.size();
    return {};
  }
  Parts parts;
  Exchange blank = {.caller = from,
                    .callee = to,
                    .sent_at = now,
                    .request_segment = segment.number,
                    .port = (segment.from_opener ? segment.to : segment.from).port,
                    .connection = segment.connection};
  std::visit(
      [&](auto& decoder) {
        blank.protocol = decoder.kName;
        if (!decoder.feed(false, std::exchange(connection.greeting, ""), parts) ||
            !decoder.feed(segment.from_opener, bytes, parts))
          connection.why_undecoded = "a stream, or encrypted";
      },
      *connection.decoder);
  std::vector<Exchange*> carried;
  for (Part& part : parts) add(connection, std::move(part), blank, carried);
  return carried;
}

std::vector<const Exchange*> Traffic::take_sent_requests(std::uint64_t connection) {
  const auto known = connections_.find(connection);
  if (known == connections_.end() || !known->second.decoder) return {};
  const auto* const decoder = std::get_if<HttpDecoder>(&*known->second.decoder);
  const std::size_t incomplete = decoder != nullptr && decoder->awaits_request_body() ? 1 : 0;
  std::vector<const Exchange*> sent;
  for (auto& unsent = known->second.unsent; unsent.size() > incomplete; unsent.pop_front())
    sent.push_back(&exchanges_[unsent.front()]);
  return sent;
}

/// A caller may leave a stream or a download whenever it likes, so only the callee breaks one off.
void Traffic::end_responses(Connection& connection, const ip::Segment& end, Time now) {
  if (end.kind != ip::Segment::Kind::kClose && end.kind != ip::Segment::Kind::kReset) return;
  const bool is_broken = !end.from_opener && connection.why_undecoded.empty();
  while (!connection.unfinished.empty()) {
    amend(connection,
          {Part::Kind::kEndOfResponse, is_broken ? kBrokenOff : "", "",
           connection.unfinished.begin()->first},
          now);
  }
}

void Traffic::amend(Connection& connection, const Part& part, Time now) {
  std::optional<std::size_t> index = connection.last_response;
  if (part.kind == Part::Kind::kEndOfResponse) {
    const auto entry = connection.unfinished.extract(part.stream);
    index = entry ? std::optional(entry.mapped()) : std::nullopt;
  }
  if (!index || part.name.empty()) return;
  Exchange& exchange = exchanges_[*index];
  exchange.status = nodes::printable(part.name, 80), exchange.broken_at = now;
  append_word(exchange.response, part.text);
}

/// An HTTP request begins with its method and its target.
void Traffic::name_route(Exchange& exchange, std::string name, std::string_view request) {
  constexpr std::size_t kMostPoints = 100;
  const std::size_t from = request.find(' ') + 1;
  const std::string_view path = path_in(request.substr(from, request.find(' ', from) - from));
  const auto declared = std::ranges::find_if(
      declared_routes, [&](const std::string& pattern) { return fits_pattern(pattern, path); });
  if (exchange.is_http() && declared != declared_routes.end())
    name = name.substr(0, from) + with_wildcards(*declared, is_placeholder);
  std::set<std::string>& points = point_routes_[exchange.callee];
  if (points.size() < kMostPoints) points.insert(name);
  exchange.is_point = points.contains(name);
  exchange.route = std::move(name);
}

/// `blank` has the time and the number of the segment.
void Traffic::add(Connection& connection, Part part, const Exchange& blank,
                  std::vector<Exchange*>& carried) {
  constexpr std::size_t kLongestName = 80;
  if (part.kind == Part::Kind::kEndOfResponse || part.kind == Part::Kind::kLateError)
    return amend(connection, part, blank.sent_at);
  if (part.is_in_transaction == true && !connection.last_change) connection.last_change = "";
  if (part.is_in_transaction == false) connection.last_change.reset();
  const auto extend = [&](std::string& text) {
    text += part.text.substr(0, kLongestText - text.size());
  };
  std::string name = nodes::printable(route_without_secrets(part.name), kLongestName);
  std::erase_if(name,
                [](char c) { return c == '"' || c == '\'' || c == '\\'; });  // A point quotes it.
  const auto is_on_stream = [&](std::size_t i) { return exchanges_[i].stream == part.stream; };
  const auto waiting = std::ranges::find_if(connection.unanswered, is_on_stream);
  if (part.kind == Part::Kind::kMoreOfRequest && part.stream != 0) {
    if (waiting != connection.unanswered.end()) extend(exchanges_[*waiting].request);
    return;
  }
  if (part.kind == Part::Kind::kFailedRequest) {
    connection.unanswered.push_front(exchanges_.size());
    Exchange& exchange = exchanges_.emplace_back(blank);
    exchange.index = exchanges_.size() - 1;
    std::swap(exchange.caller, exchange.callee);
    exchange.route = std::move(name), exchange.arrived_at = blank.sent_at;
    return extend(exchange.request);
  }
  if (part.kind == Part::Kind::kRequest) {
    connection.last_request = exchanges_.size();
    connection.unsent.push_back(exchanges_.size());
    connection.unarrived.push_back(exchanges_.size());
    connection.unanswered.push_back(exchanges_.size());
    carried.push_back(&exchanges_.emplace_back(blank));
    carried.back()->index = exchanges_.size() - 1;
    carried.back()->circumstance = follow_transaction(name, connection.last_change);
    carried.back()->has_credentials = part.has_credentials;
    carried.back()->is_queued = connection.is_queueing;
    if (list_contains("MULTI, EXEC, DISCARD", name)) connection.is_queueing = name == "MULTI";
    if (part.is_grpc) carried.back()->protocol = Http2Decoder::kGrpc;
    carried.back()->stream = part.stream;
    name_route(*carried.back(), std::move(name), part.text);
  } else if (part.kind == Part::Kind::kResponse) {
    if (waiting == connection.unanswered.end()) return;
    connection.last_response = connection.unreceived.emplace_back(*waiting);
    connection.unanswered.erase(waiting);
    Exchange& exchange = *carried.emplace_back(&exchanges_[*connection.last_response]);
    exchange.status = std::move(name), exchange.answered_at = blank.sent_at,
    exchange.response_segment = blank.request_segment;
    if (exchange.route == "COMMIT" && part.text == "ROLLBACK") exchange.status = "rolled back";
    if (part.has_more) connection.unfinished[part.stream] = *connection.last_response;
  }
  const bool is_request =
      part.kind == Part::Kind::kRequest || part.kind == Part::Kind::kMoreOfRequest;
  if (is_request && connection.last_request) extend(exchanges_[*connection.last_request].request);
  if (!is_request && connection.last_response && is_on_stream(*connection.last_response))
    extend(exchanges_[*connection.last_response].response);
}

std::vector<Exchange*> Traffic::on_arrival(const ip::Segment& segment, Time now) {
  using Kind = ip::Segment::Kind;
  if (!segment.from_opener && (segment.kind == Kind::kAccept || segment.kind == Kind::kReset)) {
    const auto open = connects.find(segment.connection);
    if (open != connects.end() && open->second.ended_at == Time::never())
      open->second.ended_at = now, open->second.is_accepted = segment.kind == Kind::kAccept;
  }
  const auto known = connections_.find(segment.connection);
  if (known == connections_.end()) return {};
  Connection& connection = known->second;
  if (segment.kind == Kind::kReset) end_responses(connection, segment, now);
  std::deque<std::size_t>& waiting =
      segment.from_opener ? connection.unarrived : connection.unreceived;
  std::vector<Exchange*> carried;
  std::erase_if(waiting, [&](std::size_t index) {
    Exchange& exchange = exchanges_[index];
    if (segment.kind != Kind::kData ||
        segment.number !=
            (segment.from_opener ? exchange.request_segment : exchange.response_segment))
      return false;
    if (segment.from_opener) exchange.arrived_at = now;
    else exchange.received_at = now;
    return carried.push_back(&exchange), true;
  });
  connection.closes += segment.kind == Kind::kClose && !segment.is_retransmission;
  const bool has_ended = connection.closes == 2 && connection.unreceived.empty();
  if (has_ended || (segment.kind == Kind::kReset && !segment.from_opener))
    connections_.erase(known);
  return carried;
}

std::vector<Connect> Traffic::open_transactions() const {
  std::vector<Connect> open;
  for (const auto& [number, connection] : connections_) {
    const auto connect = connects.find(number);
    if (connection.last_change && connect != connects.end() &&
        connect->second.closed_at == Time::never())
      open.push_back(connect->second);
  }
  return open;
}

ip::Segment Traffic::error_response(const ip::Segment& request, const RequestFault& fault,
                                    Time now) {
  Connection& connection = connections_.at(request.connection);
  ip::Segment response = connection.last_reply;
  const Exchange& failed = exchanges_[connection.last_request.value_or(0)];
  ++response.number;
  response.received = request.number + 1;
  response.bytes = forged_response(failed, fault.status, fault.delay);
  std::vector<Exchange*> carried;
  const std::string status = fault.status.empty() ? usual_error(failed) : fault.status;
  add(connection, {Part::Kind::kResponse, status, "", failed.stream},
      {.sent_at = now, .request_segment = response.number}, carried);
  return response;
}

}  // namespace seedbed::traffic
