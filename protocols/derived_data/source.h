// The source handles the clients' writes. Its database commits transactions in a different order
// than they began. An event-sourced source instead appends events to the log, and updates its state
// when it reads them back.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "protocols/derived_data/ledger.h"
#include "protocols/derived_data/log_reader.h"
#include "protocols/derived_data/parameters.h"

namespace seedbed::derived_data {

class Source {
 public:
  virtual ~Source() = default;
  virtual std::unique_ptr<Source> clone() const { return std::make_unique<Source>(*this); }
  void start(const Parameters& parameters, const Recovered& durable, LogReader reader);
  void tick(Context& ctx);
  void write(Context& ctx, const Envelope& from, const kv::Request& m);
  void read(Context& ctx, const kv::Request& m);
  void on(Context& ctx, const Commit& m);
  void on(Context& ctx, const Fetched& m);
  void on(Context& ctx, const Envelope& from, const Ask& m);
  void on(Context& ctx, const Envelope& from, const Refresh&);
  void on(Context& ctx, const PublishNow& m);
  void on(Context& ctx, const Published& m);

  Position position() const { return state_.position; }
  const Rows& rows() const { return state_.ledger.rows(); }
  /// The journal, which an event-sourced source does not have.
  const SharedLog<Change>& changes() const { return changes_; }
  /// Whether the relay or the job will still publish the change at this journal index.
  bool will_publish(std::uint64_t index) const;
  /// Returns the first of these sorted journal indices whose change it will never publish, or 0.
  std::uint64_t first_abandoned(std::span<const std::uint64_t> indices) const;
  std::size_t unpublished() const { return unpublished_.size(); }
  /// The time since the source's last write.
  Duration idle() const { return parameters_.poll * idle_ticks_; }

 protected:
  /// The source publishes only durable changes.
  virtual bool saves_first() const { return true; }
  /// The relay publishes every unpublished change, including those that committed out of order.
  virtual bool relays(const Change& /*change*/, std::uint64_t /*highest_published*/) const {
    return true;
  }
  /// The relay marks a change only after the log has acknowledged it.
  virtual bool marks_after_publishing() const { return true; }
  /// After a crash, the relay resumes from its slot.
  virtual std::uint64_t resume_after(std::uint64_t slot) const { return slot; }
  /// The relay retries unacknowledged changes.
  virtual bool retries() const { return true; }

 private:
  friend class CaughtUp;
  friend class ChangesFlowInOrder;
  friend class MemoryMatchesDisk;

  /// A write that the source has begun.
  struct Open {
    kv::Request request;
    Address client;
    std::uint64_t number = 0;
    std::optional<Time> sent;  // when its event was last sent
  };
  /// A change that the log may lack, identified by its journal index.
  struct Unpublished {
    std::uint64_t index = 0;
    std::optional<Time> tried;
  };

  bool is_up_to_date() const { return !parameters_.is_event_sourced() || reader_.is_up_to_date(); }
  void append_event(Context& ctx, kv::Key key);
  void append_again(Context& ctx);
  void learn(Context& ctx, const Change& event);

  // publish.cpp
  void start_publishing(const Recovered& durable);
  void publish_later(Context& ctx);
  void publish_again(Context& ctx);
  void relay(Context& ctx);
  void mark(Context& ctx, const std::vector<std::uint64_t>& numbers);

  Parameters parameters_;
  LogReader reader_;
  SharedLog<Change> changes_;
  Snapshot state_;
  std::map<kv::RequestId, Open> open_;
  std::uint64_t last_number_ = 0;
  std::uint32_t idle_ticks_ = 0;
  std::deque<Unpublished> unpublished_;   // in commit order
  std::vector<std::uint64_t> in_flight_;  // the relay's unacknowledged changes
  std::uint64_t highest_published_ = 0;
  Time relayed_at_;
};

}  // namespace seedbed::derived_data
