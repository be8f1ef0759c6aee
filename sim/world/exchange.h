// The input and output of one handler call. The world records them only for invariants that request
// it (sim/check/invariant.h).
#pragma once

#include <utility>
#include <vector>

#include "sim/base/ids.h"
#include "sim/kernel/payload.h"
#include "sim/kernel/scheduler.h"

namespace seedbed {

struct Exchange {
  struct Sent {
    NodeId to;
    Payload payload;
    bool unsynced = false;  // Sent immediately, without waiting for the node's writes.
  };
  Payload handled;  // The message or the timer's tag; empty at boot.
  NodeId sender;    // kNobody for a timer.
  std::vector<Sent> sent;
};

/// Records the last handler call, and the time at which each timer is due.
class ExchangeRecorder {
 public:
  void note_handled(PayloadPool& pool, NodeId from, Payload payload, PayloadHeader& header) {
    if (exchange_.handled || !exchange_.sent.empty()) forget_stale(pool);
    ++header.references;
    exchange_.handled = payload;
    exchange_.sender = from;
  }
  [[gnu::noinline]] void note_sent(Exchange::Sent sent, PayloadHeader& header) {
    ++header.references;
    exchange_.sent.push_back(sent);
  }
  [[gnu::noinline]] void note_timer(EventId timer, Time due) {
    if (timer.record >= timer_dues_.size()) timer_dues_.resize(timer.record + std::size_t{1});
    timer_dues_[timer.record] = due;
  }
  [[gnu::always_inline]] void forget(PayloadPool& pool) {
    if (exchange_.handled) pool.release(std::exchange(exchange_.handled, {}));
    for (const Exchange::Sent& sent : exchange_.sent) pool.release(sent.payload);
    exchange_.sent.clear();
    exchange_.sender = kNobody;
  }
  const Exchange& last() const { return exchange_; }
  Time due(EventId timer) const { return timer_dues_[timer.record]; }

 private:
  /// A Run forgets each exchange after its event, but other drivers of a world may not.
  [[gnu::cold, gnu::noinline]] void forget_stale(PayloadPool& pool) { forget(pool); }

  Exchange exchange_;
  std::vector<Time> timer_dues_;  // Indexed by the scheduler's record.
};

}  // namespace seedbed
