// The measures by which caching strategies are compared.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "protocols/cache/application.h"
#include "protocols/cache/cache.h"
#include "protocols/cache/database.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::cache {

/// Counts the reads of clients, and the database reads that they caused.
class Reads {
 public:
  void between(Time from, Time until) { from_ = from, until_ = until; }
  void look(const World& world, NodeId touched);

  std::int64_t answered = 0;
  std::int64_t loads = 0;
  std::set<kv::Key> keys;  // The keys that were read.
  Duration ttl;

  /// The length of the measurement window so far.
  Duration time(const World& world) const;

 private:
  bool counts(const World& world) const { return from_ <= world.now() && world.now() < until_; }

  Time from_;
  Time until_ = Time::never();
  PerNode<std::uint64_t> seen_;
};

/// A measure that `find` computes from the reads at the end of a run, in billionths.
template <auto find>
class OfReads : public Measure<OfReads<find>> {
 public:
  void between(Time from, Time until) override { reads_.between(from, until); }
  void look(const World& world, NodeId touched) override { reads_.look(world, touched); }
  void end(const World& world) override { this->value_ = find(reads_, world); }

 private:
  Reads reads_;
};

/// The number of acknowledged writes that a write-behind cache lost before they, or a later write
/// to the same key, reached the database. The client history cannot show all of these, because a
/// later write hides the loss. Other strategies have no value.
class LostBeforeFlush : public Measure<LostBeforeFlush> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;

 private:
  using Log = std::vector<kv::Request>;
  PerNode<Log> logs_;            // Each cache's log, as last seen.
  std::vector<Log> lost_tails_;  // The entries that each restart has lost.
  bool writes_behind_ = false;
};

/// The mean latency of acknowledged writes.
std::optional<std::int64_t> write_time(const World& world);
/// The fraction of reads that return an older value than a write acknowledged before they began.
std::optional<std::int64_t> stale_fraction(const World& world);

/// The fraction of reads that did not reach the database.
std::optional<std::int64_t> hit_ratio(const Reads& reads, const World& world);
/// The number of database reads per key and ttl.
std::optional<std::int64_t> loads_per_life(const Reads& reads, const World& world);

/// Counts the acknowledged writes that neither the database nor a live write-behind cache has.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::cache
