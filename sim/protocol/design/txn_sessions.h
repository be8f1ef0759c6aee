// The bookkeeping that lets a component execute each request of the workloads `txn` and `bank` at
// most once (sim/interfaces/txn.h).
//
//   Task<> on(Async& ctx, const Envelope& from, const tx::Request& m) {
//     if (sessions.admit(ctx, from, m)) sessions.finish(ctx, from, m, co_await execute(ctx, m));
//   }
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "sim/interfaces/txn.h"
#include "sim/protocol/design/async.h"

namespace seedbed::tx {

class Sessions {
 public:
  /// Returns whether the request is new. Otherwise it replies, unless the request is under way.
  bool admit(Async& ctx, const Envelope& from, const Request& m) {
    if (m.session != ctx.incarnation()) {
      ctx.reply(from, Reply{m.id, Outcome::kExpired, ctx.incarnation()});
      return false;
    }
    Client& client = clients_[m.id.client];
    client.lowest_open = std::max(client.lowest_open, m.lowest_open);
    client.replies.erase(client.replies.begin(), client.replies.lower_bound(client.lowest_open));
    if (m.id.sequence < client.lowest_open) return false;
    const auto [known, is_new] = client.replies.try_emplace(m.id.sequence);
    if (known->second) ctx.reply(from, *known->second);
    return is_new;
  }
  /// Sends the outcome and the reads of `reply`, and keeps them for retries.
  void finish(Async& ctx, const Envelope& from, const Request& m, Reply reply) {
    reply.id = m.id;
    reply.session = m.session;
    if (reply.outcome != Outcome::kCommitted) reply.reads.clear();
    auto& replies = clients_[m.id.client].replies;
    if (const auto open = replies.find(m.id.sequence); open != replies.end()) open->second = reply;
    ctx.reply(from, std::move(reply));
  }

  void describe(auto& d) const { d("clients", clients_.size()); }

 private:
  struct Client {
    std::uint64_t lowest_open = 0;
    std::map<std::uint64_t, std::optional<Reply>> replies;  // None while a request is under way.
  };
  std::map<NodeId, Client> clients_;
  SEEDBED_IDENTITY(1);
};

}  // namespace seedbed::tx
