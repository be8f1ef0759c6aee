// A cache with one rule broken: a name, the rule, and the check that must notice (protocol.cpp).
#pragma once

#include "protocols/cache/node.h"

namespace seedbed::cache {

/// Takes whatever it is sent, however old.
struct SetsWithoutLease : Mutant<SetsWithoutLease, Node> {
  bool wants_token() const override { return false; }
};

/// Fills entries from a replica that has not heard of the last write.
struct FillsFromAReplica : Mutant<FillsFromAReplica, Node> {
  Version at_least(kv::Key) const override { return 0; }
};

/// Everybody who misses asks the database.
struct AllFill : Mutant<AllFill, Node> {
  bool one_fills() const override { return false; }
};

/// Acknowledges writes that only its memory has.
struct KeepsWritesInMemory : Mutant<KeepsWritesInMemory, Node> {
  bool writes_it_down() const override { return false; }
};

/// Keeps one page of a key, whoever it was made for.
struct OnePageForAll : Mutant<OnePageForAll, Node> {
  Page page_of(const Context&, kv::Key key, NodeId) const override { return {key, {}}; }
};

/// Sends an invalidation once, although the network may lose it.
struct TellsOnce : Mutant<TellsOnce, Node> {
  bool tells_again() const override { return false; }
};

/// A write puts its value into the cache: of two at once, the earlier one may come last.
struct SetsInsteadOfDeleting : Mutant<SetsInsteadOfDeleting, Node> {
  bool deletes_what_changed() const override { return false; }
};

}  // namespace seedbed::cache
