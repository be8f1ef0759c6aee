// One event at one server, for invariants that have `kSeesMessages` and check many small rules.
//
//   void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
//     const ObservedEvent<Server> event{servers, n, s, report};
//     if (event.handled<Ping>() == nullptr) return;
//     event.require(event.reply<Pong>() != nullptr, "did not answer a Ping");
//   }
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "sim/base/text.h"
#include "sim/check/invariant.h"

namespace seedbed {

template <class P>
struct ObservedEvent {
  const Servers<P>& servers;
  NodeId node;
  const P& process;  // as the event left it
  Report& report;

  const World& world() const { return servers.world(); }
  bool is_boot() const { return !servers.exchange().handled; }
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
  bool is_armed(TimerId timer) const { return world().timer_due(node, timer).has_value(); }

  /// `problem` continues a sentence that begins with the node's name. It is the violation's shape.
  void require(bool holds, std::string_view problem) const {
    report.examined();
    if (!holds) [[unlikely]]
      fail(problem);
  }

 private:
  [[gnu::cold, gnu::noinline]] void fail(std::string_view problem) const {
    std::string state;
    process.text(state);
    report.fail(fmt::format("a server {}", problem), {node},
                fmt::format("{} {} (its state: {})", to_text(node), problem, state));
  }
};

}  // namespace seedbed
