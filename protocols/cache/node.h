// A database (n1), a cache (from n2 on), or an application, which clients ask.
//
// An application that looks aside asks the cache, then the database, and fills the cache; after a
// write it tells all caches to delete the key (application.cpp). Where the cache reads and writes
// through, or behind, it alone asks the database (cache.cpp, write_behind.cpp). A CDN is the same
// with two layers: edges, which clients ask, have entries of their own and ask a shield.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/cache/contents.h"
#include "sim/base/shared_log.h"
#include "sim/hashing/hash_ring.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/context.h"
#include "sim/world/latency.h"
#include "sim/world/pending.h"
#include "sim/world/process.h"

namespace seedbed::cache {

constexpr NodeId kDatabaseId{1};

enum class Place : std::uint8_t { kDatabase, kCache, kApplication };

/// In a log: not a compare-and-set that found another value.
constexpr bool is_write(const kv::Request& decided) {
  return decided.command.function != kv::Function::kRead;
}

/// What a client was given.
struct Answer {
  NodeId client;
  kv::Key key = 0;
  Copy copy;
};

class Node
    : public Process<Node, kv::Request, Get, Got, Set, Changed, Known, Load, Loaded, Write, Written,
                     AskAgain, TellAgain, Flush, Purge, LoadDone, WriteDone, Synced>,
      public Contents {
 public:
  void configure(const Parameters& parameters);
  void start(Context& ctx, const Recovered& durable);

  // application.cpp
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  void on(Context& ctx, const Envelope& from, const Got& m);
  void on(Context& ctx, const AskAgain& m);
  void on(Context& ctx, const Written& m);
  void on(Context& ctx, const Envelope& from, const Known& m);
  void on(Context& ctx, const TellAgain&);

  // cache.cpp
  void on(Context& ctx, const Envelope& from, const Get& m);
  void on(Context& ctx, const Set& m);
  void on(Context& ctx, const Envelope& from, const Changed& m);
  void on(Context& ctx, const Envelope& from, const Load& m);
  void on(Context& ctx, const Envelope& from, const Loaded& m);
  void on(Context& ctx, const Envelope& from, const Write& m);
  void on(Context& ctx, const Purge&) { purge(ctx); }

  // write_behind.cpp
  void on(Context& ctx, const Flush&);
  void on(Context&, const Synced& m) { synced_ = std::max(synced_, m.index); }

  // database.cpp
  void on(Context& ctx, const LoadDone& m);
  void on(Context& ctx, const WriteDone& m);

  std::string_view role() const override;
  void describe(auto& d) const {
    d("role", role())("entries", entries())("loading", readings_.size() + readers_.size())(
        "unwritten", unwritten_.size());
  }

  // For checks and measures.

  Place place() const { return place_; }
  const SharedLog<Answer>& answers() const { return answers_; }
  /// The writes that it has acknowledged, and up to where its disk has them: the database's own, or
  /// a cache's that writes behind.
  const SharedLog<kv::Request>& log() const { return log_; }
  std::uint64_t synced() const { return synced_; }
  /// Of the database: the last write of the key that came from a cache behind.
  std::uint64_t last_flushed(kv::Key key) const {
    const auto found = flushed_.find(key);
    return found == flushed_.end() ? 0 : found->second;
  }
  /// Of the database: how often it was read.
  std::uint64_t loads() const { return loads_; }

 protected:
  // The rules; those about entries are theirs (contents.h).

  /// What is private has an entry for each user.
  virtual Page page_of(const Context& ctx, kv::Key key, NodeId user) const;
  /// A write deletes what caches have: what they are told may come in any order.
  virtual bool deletes_what_changed() const { return true; }
  /// An invalidation is repeated until the cache confirms it.
  virtual bool tells_again() const { return true; }
  /// What a cache acknowledges is on its disk.
  virtual bool writes_it_down() const { return true; }

  bool is_private(const Context& ctx, kv::Key key) const;

 private:
  friend class NothingPending;

  static constexpr Duration kPause = 10_ms;  // while somebody else fills the entry
  static constexpr std::uint32_t kMostTries = 100;
  static constexpr std::uint32_t kSilences = 3;  // and a cache is left out, ...
  static constexpr std::int64_t kLeftOut = 10;   // ... for so many timeouts

  /// What a client wants to read, and how far we are.
  struct Reading {
    Page page;
    NodeId cache;         // that answers for it
    bool silent = false;  // it has not yet
    Token token = 0;      // to fill its entry
    Version at_least = 0;
    Time since;  // the database is asked
    bool answered = false;
    std::uint32_t tries = 0;
    TimerId again;
  };
  /// A read that waits for an entry: `home` is whom the client has asked.
  struct Reader {
    NodeId home;
    kv::RequestId id;
    Token token = 0;  // to fill its own entry
    constexpr bool operator==(const Reader&) const = default;
  };
  struct Silence {
    std::uint32_t count = 0;
    Time until;
  };
  struct Found {
    std::optional<Copy> copy;
    bool is_due = false;  // to be filled
  };

  bool serves_clients() const { return place_ == Place::kApplication; }
  bool is_edge() const { return serves_clients() && parameters_.strategy == Strategy::kCdn; }
  bool writes_through() const {
    return place_ == Place::kCache && parameters_.strategy == Strategy::kThrough;
  }
  bool writes_behind() const {
    return place_ == Place::kCache && parameters_.strategy == Strategy::kBehind;
  }

  // application.cpp
  void read(Context& ctx, const kv::Request& m);
  void drop_abandoned(Context& ctx, const kv::Request& m);
  void ask(Context& ctx, const kv::RequestId& id, Reading& reading);
  void answer(Context& ctx, const kv::RequestId& id, kv::Key key, const Copy& copy);
  void take(Context& ctx, const Loaded& m);
  void finish(Context& ctx, const kv::RequestId& id);
  NodeId cache_of(const Context& ctx, kv::Key key) const;
  void tell_caches(Context& ctx, const Written& m);

  // cache.cpp
  Found look(Context& ctx, const Page& page);
  bool is_due(Context& ctx, const Entry& entry);
  void serve(Context& ctx, const Page& page, const Reader& reader);
  void give(Context& ctx, const Page& page, const Reader& reader, const Copy& copy);
  void fetch(Context& ctx, const Page& page, const kv::RequestId& id);
  void renew(Context& ctx, const Written& m);
  NodeId upstream(const Context& ctx) const;

  // write_behind.cpp
  void accept(Context& ctx, const Write& m);
  void accept_waiting(Context& ctx, const Page& page);
  void write_down(Context& ctx, const kv::Request& decided);
  void remember(std::uint64_t index);
  void flushed(Context& ctx, const Written& m);
  std::optional<kv::Value> held(Context& ctx, const kv::Request& request);

  void recover(Context& ctx, const Recovered& durable);

  // database.cpp
  /// A question that is repeated while it waits for its turn is the same one.
  bool begins(NodeId from, const kv::RequestId& id) { return at_work_.emplace(from, id).second; }
  void commit(Context& ctx, const kv::Request& request, const kv::Reply& reply);
  Copy look_up(Context& ctx, const Load& m) const;

  Place place_ = Place::kApplication;
  std::uint32_t caches_ = 0;

  // An application.
  std::map<kv::RequestId, Reading> readings_;
  std::map<std::pair<NodeId, kv::Key>, Copy> untold_;  // caches, and what they have not heard of
  bool tells_ = false;
  hashing::HashRing ring_{{.points = 100}};
  FlatMap<std::uint32_t, Silence> silences_;  // of caches
  SharedLog<Answer> answers_;

  // A cache that reads for others.
  std::map<Page, std::vector<Reader>> readers_;
  std::uint64_t life_ = 0;  // drawn at each start of a cache that writes through
  Latency earliness_;       // of a fill before its time, in units of a second

  // The database, or a cache that writes behind.
  SharedLog<kv::Request> log_;
  std::uint64_t synced_ = 0;
  std::map<kv::Key, std::uint64_t> unwritten_;  // writes that the database has not, by number
  std::map<kv::RequestId, kv::Reply> accepted_;
  std::map<Page, std::map<kv::RequestId, Write>> waiting_;  // For the entry that they compare with.

  // The database.
  kv::Store store_;
  struct Recent {
    Time at;
    kv::Key key = 0;
    kv::Value before = kv::kNil;
    Version version = 0;
  };
  std::vector<Recent> recent_;  // writes that the replica has not
  FlatMap<kv::Key, std::uint64_t> flushed_;
  std::set<std::pair<NodeId, kv::RequestId>> at_work_;  // who asks, and for what
  std::uint64_t loads_ = 0;
};

}  // namespace seedbed::cache
