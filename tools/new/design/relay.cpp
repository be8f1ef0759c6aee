// Optimistic transactions on a shared log. Each gateway replays the log into a table of its own,
// executes a transaction on that, and appends its writes unless another gateway has appended first.
#include "sim/public/design.h"

namespace design {

using namespace seedbed;

using Table = std::map<tx::Key, tx::Numbers>;
using Journal = stock::Log<Table>;  // A record has the writes of one transaction.

constexpr CallOptions kRetried{.timeout = 100_ms, .attempts = 4};

struct Gateway {
  using Message = std::variant<tx::Request>;

  tx::Sessions sessions;
  Table table;
  Journal::Sequence applied = 0;

  Task<> on(Async& ctx, const Envelope& from, const tx::Request& request) {
    if (!sessions.admit(ctx, from, request)) co_return;
    sessions.finish(ctx, from, request, co_await execute(ctx, request));
  }

  /// Other tasks run while this one waits, so they may have applied some of the records already.
  Task<bool> catch_up(Async& ctx) {
    for (;;) {
      const auto batch = co_await ctx.call<Journal>(Journal::Read{applied + 1}, kRetried);
      if (!batch) co_return false;
      for (; applied + 1 < batch->first + batch->records.size(); ++applied) {
        for (const auto& [key, value] : batch->records[applied + 1 - batch->first])
          table[key] = value;
      }
      if (applied >= batch->last) co_return true;
    }
  }

  Task<tx::Reply> execute(Async& ctx, const tx::Request& request) {
    tx::Reply reply{.outcome = tx::Outcome::kAborted};
    if (!co_await catch_up(ctx)) co_return reply;
    Journal::Append append{.if_last = applied};
    for (const tx::Operation& op : request.operations) {
      const auto written = append.record.find(op.key);
      const tx::Numbers value = written != append.record.end() ? written->second : table[op.key];
      if (!tx::is_allowed(op, value)) co_return reply;
      if (op.function == tx::Function::kRead) reply.reads.push_back(value);
      else tx::apply(op, append.record[op.key] = value);
    }
    reply.outcome = tx::Outcome::kCommitted;
    if (append.record.empty()) co_return reply;

    // A call can take effect twice. Without an id, its second response looks like a conflict.
    if (!ctx.is_mutant("no-id")) append.id = fmt::format("{}", request.id);
    const auto appended = co_await ctx.call<Journal>(append, kRetried);
    if (!appended) reply.outcome = tx::Outcome::kUnknown;
    else if (appended->status == stock::AppendStatus::kWrongLast)
      reply.outcome = tx::Outcome::kAborted;
    co_return reply;
  }
};

SEEDBED_PLUGIN(define_design({.name = "relay",
                              .about = "Optimistic transactions on a shared log.",
                              .workload = "txn"})
                   .component<Gateway>("gateway", "runs transactions", {.needs = Needs::kOne})
                   .service<Journal>("journal", "orders their writes")
                   .mutant("no-id", "appends without an id", "serializable"));

}  // namespace design
