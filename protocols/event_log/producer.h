// A producer numbers its records, sends them to the partition leaders in batches, and retries until
// they are acknowledged. With `acks: 0` it sends each record once and confirms it immediately.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <vector>

#include "protocols/event_log/peer.h"
#include "sim/interfaces/messages.h"

namespace seedbed::event_log {

class Producer final : public Peer {
 public:
  void start(Context& ctx, const Parameters& parameters, const Recovered& durable) override;
  void tick(Context& ctx);
  void on(Context& ctx, const Envelope& from, const messages::Publish& m);
  void on(Context& ctx, const Produced& m);

  bool has_unacknowledged(std::uint32_t p) const { return !outboxes_[p].records.empty(); }

 private:
  /// A producer's record, with the client request that it came from.
  struct Queued {
    Record record;
    Address client;
    kv::RequestId request;
  };
  struct InFlight {
    std::size_t count = 0;  // The number of unacknowledged records in the request.
    Time since;
  };
  /// A producer's unacknowledged records for one partition. Those in flight come first.
  struct Outbox {
    std::uint64_t next_sequence = 1;
    std::deque<Queued> records;
    std::deque<InFlight> in_flight;
    Time sent_at;
    NodeId leader;  // The receiver of the last request.
    Time connected_at;
    std::uint32_t connection = 0;
    std::uint32_t round = 0;
  };

  void resend(Context& ctx, std::uint32_t partition);
  void flush(Context& ctx, std::uint32_t partition);
  void send_batch(Context& ctx, std::uint32_t partition, std::size_t from, std::size_t count);
  void confirm_first(Context& ctx, Outbox& outbox);

  std::vector<Outbox> outboxes_;    // by partition
  std::set<kv::RequestId> queued_;  // the client requests in the outboxes
};

}  // namespace seedbed::event_log
