// A consumer runs Kafka's poll loop: it takes a batch of fetched records, processes them one by
// one, and polls again. Periodic commits and rebalances happen only in a poll, between two batches.
// Heartbeats and fetches continue in the background.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/event_log/peer.h"
#include "sim/base/shared_log.h"

namespace seedbed::event_log {

class Consumer : public Peer {
 public:
  /// The last record that a consumer failed to decode in this incarnation.
  struct Unreadable {
    std::uint32_t writer = 0;
    std::uint32_t reader = 0;
    std::string error;
  };

  virtual std::unique_ptr<Consumer> clone() const { return std::make_unique<Consumer>(*this); }
  void start(Context& ctx, const Parameters& parameters, const Recovered& durable) override;
  void tick(Context& ctx);
  void on(Context& ctx, const Rejoin& m);
  void on(Context& ctx, const Assignment& m);
  void on(Context& ctx, const Fetched& m);
  void on(Context& ctx, const Worked&);

  std::uint64_t generation() const { return generation_; }
  std::uint64_t buffered() const { return fetched_.size() + batch_.size(); }
  /// The number of committed records in its partitions that it has not processed (measures.cpp).
  std::uint64_t lag(const World& world) const;
  /// The last record that it has processed in the partition, or 0 if that is not assigned to it.
  Offset processed_until(std::uint32_t partition) const;
  /// Whether it has fetched the message and has yet to process it.
  bool has_buffered(MessageId message) const;
  /// The messages that a consumer has processed in all its incarnations.
  const SharedLog<MessageId>& done() const { return done_; }
  std::vector<MessageId> known_messages() const override;
  const std::optional<Unreadable>& unreadable() const { return unreadable_; }

 protected:
  /// A consumer commits its offsets when it revokes its partitions.
  virtual bool commits_on_revocation() const { return true; }
  /// A consumer commits a record after it has processed it.
  virtual bool commits_after_processing() const { return true; }
  /// A consumer polls again after each batch.
  virtual bool keeps_polling() const { return true; }
  /// KIP-62: a consumer leaves its group if it does not poll within `max_poll_interval`.
  virtual bool is_poll_overdue(Duration since_poll) const {
    return since_poll > parameters_.max_poll_interval;
  }

 private:
  friend class AssignmentsAreValid;
  friend class CleanHandover;

  enum class Membership : std::uint8_t {
    kJoining,   // It waits for an assignment.
    kStable,    // It consumes its partitions.
    kRevoking,  // It finishes its batch and then rejoins.
    kLeft,      // It has exceeded `max_poll_interval`, and sends no heartbeats until it rejoins.
  };
  /// A consumer's progress in one partition.
  struct Cursor {
    Position fetched;
    Position done;
    Position committed;
    std::optional<Time> requested_at = {};  // the time of the fetch in flight
  };
  struct ConsumerRecord {
    std::uint32_t partition = 0;
    Position position;
    Record record;
  };

  void join_group(Context& ctx);
  void enforce_poll_interval(Context& ctx);
  void prefetch(Context& ctx);
  void poll(Context& ctx);
  void process_next(Context& ctx);
  void commit(Context& ctx, std::uint32_t partition, Cursor& cursor);

  Membership membership_ = Membership::kJoining;
  std::uint64_t generation_ = 0;
  std::map<std::uint32_t, Cursor> cursors_;  // by assigned partition
  std::deque<ConsumerRecord> fetched_;       // not yet returned by a poll
  std::deque<ConsumerRecord> batch_;         // the rest of the last poll; the first is in progress
  Time joined_at_;
  Time polled_at_;
  Time committed_at_;
  SharedLog<MessageId> done_;
  std::optional<Unreadable> unreadable_;
};

}  // namespace seedbed::event_log
