// The monitor of a chain, which manages its membership. The paper calls it the master.
#pragma once

#include <string_view>
#include <vector>

#include "protocols/replication/messages.h"
#include "protocols/replication/parameters.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::replication {

class ChainMonitor : public Process<ChainMonitor, ChainReply, ConfirmTail, Tick, kv::Request> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const ChainReply& m);
  void on(Context& ctx, const Envelope& from, const ConfirmTail& m);
  void on(Context& ctx, const kv::Request& m);

  std::string_view role() const override { return name_of(Role::kMonitor); }
  Epoch epoch() const override { return chain_.epoch; }
  void describe(auto& d) const {
    const NodeId head = chain_.servers.empty() ? kNobody : chain_.servers.front();
    d("role", Role::kMonitor)("epoch", chain_.epoch)("leader", head)("last", Position{})("commit",
                                                                                         0);
  }
  const Chain& chain() const { return chain_; }

 private:
  Chain next_chain(const Context& ctx) const;

  Parameters parameters_;
  Chain chain_;
  std::vector<Time> heard_;  // The time of each server's last response.
  bool joined_ = false;      // The joining server has caught up.
  SEEDBED_IDENTITY(4);
};

}  // namespace seedbed::replication
