// The arguments of an invariant's `after` as one value, for invariants with `kSeesMessages` that
// divide their rules among several functions.
//
//   const HandledEvent<Server> event{servers, n, server, report};
//   if (servers.handled<Ping>()) event.expect_sent<Pong>(servers.sender());
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/text.h"
#include "sim/check/invariant.h"

namespace seedbed {

template <class P>
struct HandledEvent {
  const Servers<P>& servers;
  NodeId n;
  const P& process;
  Report& report;

  const World& world() const { return servers.world(); }
  /// The node's monotonic clock.
  Time now() const { return world().clock(n).monotonic(world().now()); }
  Time wall() const { return world().clock(n).wall(world().now()); }
  bool is_boot() const { return !servers.exchange().handled; }
  /// Whether the node has booted since it was in this incarnation, which is then updated.
  bool is_boot(std::uint32_t& incarnation) const {
    return std::exchange(incarnation, servers.incarnation(n)) != servers.incarnation(n);
  }
  /// Whether any node has taken this fault point so far.
  bool has_taken(std::string_view fault_point) const {
    return std::ranges::any_of(world().fault_points(), [&](const FaultPointCount& point) {
      return point.name == fault_point && point.taken > 0;
    });
  }

  /// Reports a violation. `what` is a sentence without its subject, which is the node.
  void fail(std::string shape, std::string_view what) const {
    report.fail(std::move(shape), {n}, fmt::format("{} {}", to_text(n), what));
  }

  /// The first M that the handler sent, or null.
  template <class M>
  const M* first_sent() const {
    for (const Exchange::Sent& sent : servers.exchange().sent) {
      if (const M* message = servers.template as<M>(sent.payload)) return message;
    }
    return nullptr;
  }
  /// Requires that the handler sent exactly one M, to `to`, or none if `to` is kNobody. Returns the
  /// message if the requirement holds.
  template <class M>
  const M* expect_sent(NodeId to) const {
    const M* found = nullptr;
    for (const Exchange::Sent& sent : servers.exchange().sent) {
      const M* message = servers.template as<M>(sent.payload);
      if (message == nullptr) continue;
      if (sent.to != to || found != nullptr)
        return fail_to_send(kNameOf<M>, sent.to, true), nullptr;
      found = message;
    }
    if (to && found == nullptr) fail_to_send(kNameOf<M>, to, false);
    return found;
  }

  NodeId sender() const { return servers.sender(); }
  template <class M>
  const M* handled() const {
    return servers.template handled<M>();
  }
  /// The first M that the handler sent to this node, or null.
  template <class M>
  const M* sent_to(NodeId to) const {
    for (const Exchange::Sent& sent : servers.exchange().sent) {
      const M* message = sent.to == to ? servers.template as<M>(sent.payload) : nullptr;
      if (message != nullptr) return message;
    }
    return nullptr;
  }
  template <class M>
  const M* reply() const {
    return sent_to<M>(sender());
  }
  bool is_armed(TimerId timer) const { return world().timer_due(n, timer).has_value(); }

  /// `problem` continues a sentence that begins with the node's name. It is the violation's shape.
  void require(bool holds, std::string_view problem) const {
    report.examined();
    if (!holds) [[unlikely]]
      fail_with_state(problem);
  }

 private:
  [[gnu::cold, gnu::noinline]] void fail_with_state(std::string_view problem) const {
    std::string state;
    process.text(state);
    report.fail(fmt::format("a server {}", problem), {n}, fmt::format("{} {}", to_text(n), problem),
                std::move(state));
  }
  [[gnu::cold]] void fail_to_send(std::string_view name, NodeId to, bool sent) const {
    fail(fmt::format("{} is {}", name, sent ? "sent without a reason" : "not sent"),
         fmt::format("{} {} to {}", sent ? "unexpectedly sent" : "should have sent", name,
                     to.value > servers.count() ? "a client" : to_text(to)));
  }
};

}  // namespace seedbed
