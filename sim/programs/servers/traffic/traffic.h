// The requests that the nodes of a run send each other. Each direction is read where it leaves its
// node, so its segments are in order. Reading causes no event.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/list_text.h"
#include "sim/base/time.h"
#include "sim/interfaces/packets.h"
#include "sim/programs/servers/traffic/decoder.h"
#include "sim/programs/servers/traffic/mysql.h"

namespace seedbed::traffic {

using Decoder = std::variant<HttpDecoder, Http2Decoder, PostgresDecoder, RedisDecoder, MysqlDecoder,
                             SmtpDecoder>;

/// A request with its response.
struct Exchange {
  bool is_http() const { return protocol.starts_with(HttpDecoder::kName); }
  bool is_sql() const {
    return protocol == PostgresDecoder::kName || protocol == MysqlDecoder::kName;
  }
  bool is_deadlock() const { return status == "40P01" || status == MysqlDecoder::kDeadlock; }
  /// For HTTP, that means a status below 500.
  bool is_served() const {
    return received_at && (status == "ok" || (is_http() && status < "500"));
  }
  /// Whether a status of HTTP or gRPC blames the server.
  bool is_server_error() const {
    if (protocol != Http2Decoder::kGrpc) return is_http() && status >= "500";
    return status.starts_with('5') ||
           list_contains("UNKNOWN, INTERNAL, UNAVAILABLE, DATA_LOSS, DEADLINE_EXCEEDED", status);
  }

  NodeId caller = {}, callee = {};
  std::string_view protocol = {};
  std::string route = {}, status = {};
  std::string request = {}, response = {};  // Their beginnings, as they were sent.
  /// " in a transaction", or for a COMMIT " after " and the route of its last change, or "".
  std::string circumstance = {};
  Time sent_at, arrived_at = Time::never();
  std::optional<Time> answered_at = {}, received_at = {};
  std::uint32_t request_segment = 0, response_segment = 0, stream = 0;
  std::optional<std::size_t> fault = {};  // The record of the fault that has struck it.
  Time broken_at = {};                    // If the status is kBrokenOff.
  std::uint16_t port = 0;                 // The callee's.
  bool is_point = true;                   // Only a server's first routes are.
  std::uint64_t connection = 0;           // Its key in Traffic::connects.
  bool has_credentials = false;           // It has the header Authorization or Cookie.
  bool is_queued = false;                 // It follows a MULTI of Redis.
  std::size_t index = 0;                  // Its place in Traffic::exchanges.
};

/// An attempt to open a connection.
struct Connect {
  NodeId caller, callee;
  std::uint16_t port = 0;
  Time sent_at, ended_at = Time::never();
  bool is_accepted = false;        // It stays false if the caller had stopped waiting.
  Time closed_at = Time::never();  // When either side first closed or reset it.
  bool is_closed_by_callee = false;
};

/// One request of a round of the workload `http`, as its client saw it. See round_report.h.
struct Attempt {
  std::uint64_t round = 0;  // The id of its operation.
  std::size_t request = 0;
  NodeId server;
  unsigned status = 0;
  Time began_at, ended_at;
  bool is_accepted = false;
};

/// A fault that waits for the next requests of a route.
struct RequestFault {
  enum class Kind : std::uint8_t {
    kRepeatRequest,
    kAbandonRequest,
    kLoseRequest,
    kFailRequest,
    kHangRequest,
    kLoseReply,
    kTruncateReply,
    kDelayReply
  };
  /// Whether the client of the workload `http` carries it out.
  bool is_of_client() const { return kind <= Kind::kAbandonRequest; }
  bool is_on_reply() const { return kind >= Kind::kLoseReply; }

  Kind kind = Kind::kLoseRequest;
  std::string pattern;
  std::vector<NodeId> callees;
  std::size_t record = 0;
  Duration delay;          // That of a reply or a repetition, or the value of Retry-After.
  std::string status;      // It is empty for the protocol's usual error.
  std::uint64_t left = 1;  // How many more requests it strikes.
  std::uint64_t strikes = 0;
  Time struck_at = {};  // The latest time.
};

/// A pattern is a route, or its first words: "POST" and "INSERT" match those of any path or table.
/// A last identifier may be omitted, and the path may be a URL with placeholders.
bool matches_route(std::string_view pattern, std::string_view route);
/// Returns a request or a response as one line of text, without the values of passwords and tokens.
std::string masked_text(std::string_view text);

class Traffic {
 public:
  /// Later requests are not recorded, and no fault can strike them.
  static constexpr std::size_t kMostExchanges = 200'000;

  /// Both return the exchanges whose request or response the segment carries.
  std::vector<Exchange*> on_departure(const ip::Segment& segment, NodeId from, NodeId to, Time now);
  std::vector<Exchange*> on_arrival(const ip::Segment& segment, Time now);
  /// Returns the requests that the caller has sent in full since the last call.
  std::vector<const Exchange*> take_sent_requests(std::uint64_t connection);
  /// Returns the callee's next segment, with an error of the connection's protocol, and records
  /// that as the response to its oldest request.
  ip::Segment error_response(const ip::Segment& request, const RequestFault& fault, Time now);
  /// No statement of MySQL both rolls back and fails. So this returns one with the effect of the
  /// error, and `forge_reply` then turns its success into that error. It returns nothing unless the
  /// segment is one whole request, and the only one in progress.
  std::optional<std::string> failing_statement(const ip::Segment& request, const Exchange& exchange,
                                               std::string_view status);
  /// Call this for each segment before its departure.
  void forge_reply(ip::Segment& segment);
  /// Returns the connections to databases that are within a transaction.
  std::vector<Connect> open_transactions() const;

  const std::deque<Exchange>& exchanges() const { return exchanges_; }
  /// The bytes that were not decoded, by callee, port and the reason.
  std::map<std::tuple<NodeId, std::uint16_t, std::string_view>, std::uint64_t> undecoded;
  std::vector<RequestFault> faults;
  std::vector<Attempt> attempts;
  std::map<std::uint64_t, Connect> connects;  // By connection, up to kMostExchanges.
  std::span<const std::string> declared_routes;

 private:
  struct ForgedReply {
    std::string unsent;
    std::size_t real_bytes = 0;  // Those of the real reply that are yet to come.
    std::map<std::uint32_t, std::string> sent = {};  // By segment, for retransmissions.
  };
  struct Connection {
    ForgedReply forged;
    std::optional<Decoder> decoder;
    std::string first_bytes;  // They are too few to tell the protocol.
    std::string_view why_undecoded;
    std::optional<std::string> last_change;  // It is set during a transaction.
    std::string greeting;  // What the callee has sent before the caller, as HTTP/2 allows.
    std::deque<std::size_t> unarrived, unanswered, unreceived;  // Exchanges, by what they wait for.
    std::deque<std::size_t> unsent;
    std::optional<std::size_t> last_request, last_response;
    ip::Segment last_reply;  // The callee's latest numbered segment, without its bytes.
    bool is_queueing = false;
    int closes = 0;
    std::map<std::uint32_t, std::size_t>
        unfinished;  // By stream, the responses that lack their end.
  };

  void end_responses(Connection& connection, const ip::Segment& end, Time now);
  void amend(Connection& connection, const Part& part, Time now);
  void name_route(Exchange& exchange, std::string name, std::string_view request);
  void add(Connection& connection, Part part, const Exchange& blank,
           std::vector<Exchange*>& carried);

  std::map<std::uint64_t, Connection> connections_;
  std::deque<Exchange> exchanges_;
  std::map<NodeId, std::set<std::string>> point_routes_;
};

}  // namespace seedbed::traffic
