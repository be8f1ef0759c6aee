// A client that behaves as Maelstrom's do, for all of its workloads. It begins once all programs
// are initialised, stays with one server, and never retries. Unless the loop is open, it has one
// request open at a time. It exchanges lines of JSON with the programs, so any node may respond to
// it.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "protocols/maelstrom/generator.h"
#include "protocols/maelstrom/wire.h"
#include "sim/workload/client_timers.h"
#include "sim/workload/think_time.h"
#include "sim/world/context.h"

namespace seedbed::maelstrom {

/// The timer on which a client checks whether the programs are initialised.
struct AwaitServers {
  Duration waited;
};

class Client
    : public Process<Client, AwaitServers, NextOperation, GiveUp, ReadBack, detail::Extend, Line> {
 public:
  /// `number` is the client's zero-based index.
  Client(std::shared_ptr<const ClientPlan> plan, std::uint32_t number)
      : plan_(std::move(plan)), number_(number) {}

  void start(Context& ctx, const Recovered&);
  void on(Context& ctx, const AwaitServers& m);
  void on(Context& ctx, const NextOperation&);
  void on(Context& ctx, const GiveUp& m);
  void on(Context& ctx, const ReadBack&);
  void on(Context& ctx, const detail::Extend& extension);
  void on(Context& ctx, const Line& line);

 private:
  /// A final read, or a read that follows a write. Without a server it goes to the client's own.
  struct Queued {
    Call call;
    NodeId server;
  };
  /// An operation in progress. A poll takes two requests, the second of which commits its offsets.
  struct Open {
    std::uint64_t sequence = 0;
    bool is_awaited = true;  // The client continues only when this operation has finished.
    Call call;
    NodeId server;
    OperationId operation = 0;
    Duration timeout;
    std::string_view request;  // The type of the request that awaits its response.
    std::int64_t message_id = 0;
    TimerId give_up;
    std::string polled;  // The messages, as EDN.
    Offsets highest;     // The highest offsets among them.
  };

  // When to do what.
  void schedule(Context& ctx, Duration think);
  void await_turn(Context& ctx);
  void note_finished(Context& ctx) const;
  bool overlaps_operations() const;
  Call generate(Context& ctx) const;
  void queue_final_reads(Context& ctx);
  void queue_probes(Context& ctx, kv::Key key);
  std::optional<Call> next_final_poll(Context& ctx) const;
  Generator::Turn turn(const Context& ctx) const;
  NodeId own_server(const Context& ctx) const;

  // Requests.
  void begin(Context& ctx, Call call, NodeId server, Duration timeout);
  void begin_broadcast(Context& ctx, Open& open);
  void begin_of_log(Context& ctx, Open& open);
  void request(Context& ctx, Open& open, std::string_view type, std::string_view value);

  // Responses.
  void on_response(Context& ctx, Open& open, const Value& body);
  void on_error(Context& ctx, Open& open, std::int64_t code);
  void on_result(Context& ctx, Open& open, const Value& result);
  void on_log_result(Context& ctx, Open& open, const Value& result);
  void assign(Context& ctx, Open& open);
  void forget_positions();
  void finish_unknown(Context& ctx, Open& open);
  void finish(Context& ctx, Open& open, Completion completion, std::string value = "",
              kv::Value read = kv::kNil);

  bool is(const Workload& workload) const { return plan_->config.kind == &workload; }

  std::shared_ptr<const ClientPlan> plan_;
  std::uint32_t number_;
  std::uint64_t sequence_ = 0;          // The number of operations begun.
  std::map<std::uint64_t, Open> open_;  // By sequence number.
  std::deque<Queued> queued_;
  detail::ThinkTime think_time_;
  Time due_;      // When the next generated operation begins, unless the clients stop earlier.
  TimerId idle_;  // The wait for that operation, or for the final reads.
  std::uint32_t final_rounds_ = 0;  // The number of rounds of final reads begun.
  Offsets positions_;               // The next offset to poll in each assigned partition.
};

}  // namespace seedbed::maelstrom
