// Orders two activities by holding their segments where those arrive, as a slow network could. An
// activity is a request of a test, or the background work of a service.
//
//   gather  The two requests wait in front of their servers, and all others pass.
//   drain   Now all others wait too, so that each call of a server belongs to one of the two.
//   first   The first activity runs up to the chosen call, which is held.
//   second  The second one runs until it has finished or is blocked.
//   finish  The call is released, and both run to their end.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/servers/traffic/traffic.h"

namespace seedbed::races {

/// One order that was tried. Its numbers are the indexes of exchanges.
struct Interleaving {
  struct Step {
    std::size_t side = 0;  // It is 0 for the activity that is held.
    std::size_t exchange = 0;
  };
  std::size_t fault = 0;
  std::array<std::optional<std::size_t>, 2> requests = {};  // Background work has none.
  std::vector<Step> steps = {};                             // The requests and their calls.
  std::size_t held = 0;
  bool holds_reply = false;
  std::string file_operation = {};  // If a thread was held before one, `held` is its request.
  Time held_at = {}, released_at = {};
};

/// Whether this call is a point on the disk, such as "write /data/log", and not a route.
bool is_file_operation(std::string_view call);

struct HeldSegment {
  NodeId receiver;
  ip::Segment segment;
  std::size_t exchange = 0;
};

class Interleaver {
 public:
  struct Activity {
    std::string route;          // The pattern of a request, unless there are nodes.
    std::vector<NodeId> nodes;  // Those whose background work it is.

    bool is_request() const { return nodes.empty(); }
  };
  struct Plan {
    std::size_t fault = 0;
    std::array<Activity, 2> sides;
    std::string call;  // The pattern of the call that is held,
    std::vector<NodeId> callees;
    std::uint64_t nth = 1;  // and which of the calls that match is meant.
    Duration within;
    NodeId tester;
  };

  Interleaver(Plan plan, const traffic::Traffic& traffic, Time now);

  /// Sees a segment arrive with these requests or responses, and returns whether it keeps it.
  bool holds(const traffic::Traffic& traffic, HeldSegment arrival,
             std::span<traffic::Exchange* const> carried, Time now);
  /// Sees a thread of the server reach a point, and returns whether that thread must stall.
  bool holds_thread(const traffic::Traffic& traffic, NodeId server, const std::string& point,
                    Time now);
  /// Returns the server whose stall must end, if there is one.
  NodeId take_released_thread() {
    return stage_ == Stage::kSecond ? kNobody : std::exchange(stalled_, kNobody);
  }
  /// The receiver must get this before the segment that `holds` has just let pass.
  std::optional<ip::Segment> take_order_for_gate() { return std::exchange(order_for_gate_, {}); }
  /// Returns an interleaving once both of its activities have ended.
  std::optional<Interleaving> advance(const traffic::Traffic& traffic, Time now);
  /// Releases everything. Returns the present interleaving, if it has held a call.
  std::optional<Interleaving> stop(Time now);
  std::vector<HeldSegment> take_released() { return std::exchange(released_, {}); }
  /// From now on, it gathers requests only after `expect_pair`.
  void await_announced_pairs() { awaits_announced_pairs_ = true; }
  bool awaits_announced_pairs() const { return awaits_announced_pairs_; }
  void expect_pair() { expects_pair_ = true; }

  const Plan& plan() const { return plan_; }
  /// Whether it waits for something that only more load can bring about.
  bool needs_load() const;
  std::uint64_t attempts() const { return attempts_; }
  /// Whether the latest interleaving has shown that a reply must be held in place of the call.
  bool needs_another_try() const { return needs_another_try_; }
  /// Whether a call of gRPC could have overtaken the chosen one, but no hold achieves that.
  bool misses_orders() const { return has_gate_failed_ && reply_; }

 private:
  enum class Stage : std::uint8_t { kGather, kDrain, kFirst, kSecond, kFinish };
  using Exchanges = std::deque<traffic::Exchange>;

  void begin(Stage stage, Time now);
  void release(std::optional<std::size_t> exchange);
  void attribute_calls(const Exchanges& all);
  bool may_have_made(const Exchanges& all, std::size_t side, const traffic::Exchange& call) const;
  void add_earlier_calls(const Exchanges& all, const traffic::Exchange& held);
  bool gathers(const Exchanges& all, const traffic::Exchange& request, Time now);
  bool is_related(const traffic::Exchange& a, const traffic::Exchange& b);
  bool is_chosen(const Exchanges& all, const traffic::Exchange& call, bool is_reply);
  bool has_finished(const Exchanges& all, std::size_t side, Time now) const;
  bool is_second_blocked(const Exchanges& all, Time now);

  Plan plan_;
  Stage stage_ = Stage::kGather;
  Time since_;
  Interleaving order_;
  std::vector<HeldSegment> held_, released_;
  std::optional<ip::Segment> order_for_gate_;
  NodeId stalled_;
  bool has_gate_failed_ = false;
  std::size_t seen_ = 0;                  // The exchanges that it has attributed.
  std::set<std::size_t> other_requests_;  // Those that the servers may still be working on.
  std::uint64_t attempts_ = 0, matches_ = 0, candidates_ = 0;
  bool awaits_announced_pairs_ = false, expects_pair_ = false, needs_another_try_ = false;
  bool is_call_exact_ = false;  // `SELECT` may be a whole route, and not only the start of others.
  bool may_share_identifiers_ = true, has_shared_identifier_ = false;
  /// If both activities use one connection, no call can overtake another. The second one can then
  /// only run ahead while this reply is held, which the first one needs for the chosen call.
  struct EarlierReply {
    std::string route;
    std::uint64_t nth = 0;
  };
  std::optional<EarlierReply> reply_;
};

}  // namespace seedbed::races
