// Passes `switch_threads` and `hold_threads` to a node's tracer, and records the holds and a
// server's deadlocks.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/programs/servers/node/server.h"

namespace seedbed::servers {

tracer::SwitchOptions Host::present_holds(Context& ctx) {
  const auto& switched = server_journal(ctx).races.switched;
  const auto own = switched.find(ctx.self());
  return own != switched.end() ? own->second.options : tracer::SwitchOptions{};
}

void Host::on(Context& ctx, const races::SwitchThreads&) {
  if (!is_running()) return;
  run(ctx);  // This brings the clocks up to date.
  ProgramNode(ctx)->switch_threads(present_holds(ctx));
}

void Host::record_holds(Context& ctx, const tracer::Incidents& incidents) {
  if (incidents.calls.all == 0 && incidents.switches.empty()) return;
  races::RaceRecord& record = server_journal(ctx).races;
  record.calls = incidents.calls;
  record.calls_during_holds[ctx.self()].append_range(incidents.calls_during_holds);
  const auto own = record.switched.find(ctx.self());
  if (own == record.switched.end()) return;
  const Time now = ctx.true_now();
  for (const tracer::ThreadSwitch& made : incidents.switches) {
    ++record.strikes[own->second.fault];
    record.switches.push_back({made, own->second.fault, ctx.self(), now});
    record.delays.push_back({now, now + Duration(made.hold)});
  }
}

void Server::record_threads(Context& ctx, const tracer::Incidents& incidents) const {
  ServerJournal& journal = server_journal(ctx);
  races::RaceRecord& record = journal.races;
  journal.of(ctx.self()).has_threads |= incidents.has_threads;
  const Time now = ctx.true_now();
  journal.of(ctx.self()).charged =
      std::max(journal.of(ctx.self()).charged, Duration(incidents.charged));
  if (record.interleaver && races::is_file_operation(incidents.point) &&
      record.interleaver->holds_thread(*journal.shared_traffic, ctx.self(), incidents.point, now))
    ctx.after({}, StallThread{});
  if (!incidents.deadlock) return;
  std::set<std::string> functions;
  std::string threads, stacks;
  for (const tracer::DeadlockedThread& t : *incidents.deadlock) {
    const bool is_native = t.place.contains('+');
    functions.insert(t.place.substr(0, t.place.find(is_native ? '+' : ':')));
    threads += fmt::format("\nthread {} {}waits for {}", t.thread,
                           t.holds.empty() ? "" : "holds " + t.holds + " and ", t.wants);
    stacks += fmt::format("\nstack of thread {}: {}", t.thread, fmt::join(t.stack, " < "));
  }
  const std::string shape = fmt::format("threads deadlock in {}", fmt::join(functions, " and "));
  journal.tests.failures.push_back(
      {std::string(races::kNoDeadlock), shape + ":" + threads + stacks, shape, ctx.self()});
}

}  // namespace seedbed::servers
