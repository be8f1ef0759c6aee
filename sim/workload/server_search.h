// Chooses the server for each attempt of an operation. The first is the client's preferred server.
// After a timeout or a useless hint, it tries the remaining servers in random order (Ongaro and
// Ousterhout 2014, section 8), and starts over when it has tried them all.
//
//   ServerSearch search(plan->search_draws(client, sequence));
//   search.ask(preferred);                          // times out
//   search.ask(search.next(ctx, preferred));
//   if (search.follow(reply.hint)) search.ask(reply.hint);
#pragma once

#include <cstdint>

#include "sim/base/flat_map.h"
#include "sim/base/identity.h"
#include "sim/base/ids.h"
#include "sim/base/rng.h"
#include "sim/world/context.h"

namespace seedbed {

class ServerSearch {  // NOLINT(bugprone-exception-escape): a move may allocate
 public:
  ServerSearch() = default;
  explicit ServerSearch(Rng draws) : draws_(draws) {}

  /// Returns the server of the latest attempt.
  NodeId asked() const { return asked_; }
  void ask(NodeId server) {
    asked_ = server;
    tried_[server.value];
  }
  /// Whether to follow a hint. Each is followed only once, because it may be stale. A first hint to
  /// a server that was already tried still counts, because the earlier request may have been lost.
  bool follow(NodeId hint) {
    if (hint == kNobody || hint == asked_ || tried_[hint.value]) return false;
    return tried_[hint.value] = true;
  }
  /// Returns the next server to try: the client's current preference if untried, or else another
  /// one.
  NodeId next(const Context& ctx, NodeId preferred) {
    return tried_.contains(preferred.value) ? another(ctx) : preferred;
  }

 private:
  /// Returns a random server that has joined and has not been tried yet.
  NodeId another(const Context& ctx) {
    for (;;) {
      if (tried_.size() >= ctx.most_servers()) tried_ = {};
      auto server =
          static_cast<std::uint32_t>(draws_.below(ctx.most_servers() - tried_.size())) + 1;
      for (const auto& [tried, hinted] : tried_) server += tried <= server ? 1 : 0;
      if (ctx.has_joined({server})) return {server};
      tried_[server];
    }
  }

  Rng draws_;
  NodeId asked_;
  FlatMap<std::uint32_t, bool, 4> tried_;  // Per server, whether a hint to it was followed.
  SEEDBED_IDENTITY(3);
};

}  // namespace seedbed
