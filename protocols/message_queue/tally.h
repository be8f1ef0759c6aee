// What became of the messages of a run, found by comparing the brokers' log with the work that the
// consumers have done. Unlike a counter in a node, it is not distorted by restarts and failovers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "protocols/message_queue/queues.h"
#include "sim/workload/metrics/write_counts.h"
#include "sim/workload/metrics/write_fates.h"
#include "sim/world/world.h"

namespace seedbed::message_queue {

/// A message counts once for each queue that it was routed to.
struct Tally {
  std::uint64_t processed = 0;   // Distinct messages that a consumer has processed.
  std::uint64_t duplicates = 0;  // Times that a message was processed again, by any consumer.
  std::uint64_t backlog = 0;     // Unprocessed messages that the brokers still have.
  std::uint64_t lost = 0;        // Messages that are not processed, dead-lettered or queued.
  std::map<Ended::Why, std::uint64_t> dead_by_reason;
  std::optional<MessageId> first_lost;
  std::map<MessageId, metrics::WriteFate> fates;  // It omits messages that are present once.

  std::uint64_t dead_letters() const;
};

/// Returns nothing if no broker is up.
std::optional<Tally> tally_of(const World& world);

/// "700 processed, 5400 dead-lettered (5400 maxlen), 0 still queued"
std::string summary_of(const Tally& tally);

/// Whether the exchange should route a message with this key to this queue. Checks use this
/// definition, which is independent of `Queues::publish`.
bool is_routed_to(std::uint32_t queue, kv::Key key, const Parameters& p);

/// Counts the confirmed messages that any of their queues lost, or that were processed twice.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::message_queue
