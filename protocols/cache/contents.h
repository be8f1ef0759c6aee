// What a cache has in memory: entries, of which the least recently used makes room; who may fill
// those that it has not; and which writes it has heard of.
//
// A read that misses gets a token, and whoever has it fills the entry. A write voids the token:
// what was read before it does not come in after it (Nishtala et al. 2013, Scaling Memcache at
// Facebook).
#pragma once

#include <cstdint>
#include <map>

#include "protocols/cache/parameters.h"
#include "protocols/cache/wire.h"
#include "sim/base/flat_map.h"
#include "sim/base/lru.h"
#include "sim/base/shared_log.h"
#include "sim/world/context.h"

namespace seedbed::cache {

class Contents {
 public:
  struct Entry {
    Copy copy;
    Time since;
    Time expires;
    Duration took;  // to fill it
  };

  /// What has happened to entries, for the checks.
  struct Change {
    enum class Kind : std::uint8_t { kLease, kSet, kDeletion, kPurge };
    Kind kind = Kind::kPurge;
    Page page;
    Version version = 0;
    Time at;  // by its own clock
  };
  const SharedLog<Change>& changes() const { return changes_; }
  const Parameters& parameters() const { return parameters_; }
  /// After so long without a result another reader may fill an entry, too. A cache that fetches it
  /// itself needs not wait for somebody who may have crashed: it only lacks an answer.
  Duration patience() const {
    return looks_aside(parameters_) ? parameters_.lease : parameters_.timeout;
  }
  /// The last write of a key that it has heard of.
  Version last_write(kv::Key key) const {
    const auto found = last_writes_.find(key);
    return found == last_writes_.end() ? 0 : found->second;
  }
  std::size_t entries() const { return entries_.size(); }
  /// Null if there is none. This does not count as a use.
  const Entry* peek(const Page& page) const { return entries_.find(page); }

 protected:
  Contents() = default;
  Contents(const Contents&) = default;
  Contents& operator=(const Contents&) = default;
  ~Contents() = default;

  // The rules; a mutant breaks one.

  /// While somebody fills an entry nobody else does.
  virtual bool one_fills() const { return parameters_.leases; }
  /// What a write has voided is not taken.
  virtual bool wants_token() const { return parameters_.leases; }
  /// An entry comes from a database that has seen the last write that we have heard of.
  virtual Version at_least(kv::Key key) const { return last_write(key); }

  void configure(const Parameters& parameters);
  /// Null where there is none. It may have expired.
  const Entry* use(const Page& page) { return entries_.use(page); }
  /// The token, if whoever asks now may fill the entry.
  Token lease(Context& ctx, const Page& page, const kv::RequestId& reader);
  /// False where the token does not count any more.
  bool fill(Context& ctx, const Page& page, const Copy& copy, Token token, Duration took);
  void put(Context& ctx, const Page& page, const Copy& copy, Duration took = {});
  /// The database has had a write. False if it is an old story.
  bool learn(Context& ctx, kv::Key key, Version version);
  /// All pages of a key, and who may fill them.
  void erase(kv::Key key);
  void purge(Context& ctx);

  Parameters parameters_;

 private:
  struct Lease {
    Token token = 0;
    Time since;
    kv::RequestId reader;  // gets it again if it asks again
  };
  void note(const Context& ctx, Change::Kind kind, const Page& page, Version version = 0);

  Lru<Page, Entry> entries_{1};
  std::map<Page, Lease> leases_;
  FlatMap<kv::Key, Version> last_writes_;  // that we have heard of
  SharedLog<Change> changes_;
};

}  // namespace seedbed::cache
