// What the rule invariants of sagas share.
//
//   const Rules rules(report, n, key);
//   rules.require(is_ready, "ran a step too early");     // "n2 ran a step too early (n4#0.2)"
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "protocols/saga/server.h"
#include "sim/base/text.h"
#include "sim/check/invariant.h"

namespace seedbed::saga {

/// Reports the rules that one node breaks for one step of a saga.
class Rules {
 public:
  Rules(Report& report, NodeId n, const StepKey& key) : report_(report), n_(n), key_(key) {
    report.examined();
  }
  /// `otherwise` is a sentence without its subject, which is the node.
  void require(bool holds, std::string_view otherwise) const {
    if (!holds) fail(otherwise);
  }

 private:
  [[gnu::cold, gnu::noinline]] void fail(std::string_view what) const {
    report_.fail(fmt::format("a node {}", what), {n_},
                 fmt::format("{} {} (saga and step {})", to_text(n_), what, brief_text(key_)));
  }
  Report& report_;
  NodeId n_;
  StepKey key_;
};

/// The settings of a step, or of the home (`kNoStep`): its own, or else the protocol's.
struct RetryPolicy {
  Duration timeout;
  std::uint32_t retries;
  Range<Duration> backoff;

  RetryPolicy(const Server& s, StepNumber step)
      : timeout(s.parameters().step_timeout),
        retries(s.parameters().retries),
        backoff(s.parameters().backoff) {
    if (step == kNoStep) return;
    const workflow::Step& own = s.workflow()[step];
    timeout = own.timeout.value_or(timeout);
    retries = own.retries.value_or(retries);
    backoff = own.backoff.value_or(backoff);
  }
};

/// Whether the last handler sent a message of this type for which `matches` holds.
template <class Message>
bool has_sent(const Servers<Server>& servers, auto matches) {
  return std::ranges::any_of(servers.exchange().sent, [&](const Exchange::Sent& sent) {
    const Message* message = servers.as<Message>(sent.payload);
    return message != nullptr && matches(*message);
  });
}

}  // namespace seedbed::saga
