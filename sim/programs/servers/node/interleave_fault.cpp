// The fault `interleave`. It gives the journal an Interleaver, which the hosts consult, and it
// drives that until enough orders have been tried.
#include <fmt/format.h>

#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

constexpr FaultField kInterleaveFields[] = {
    {"interleave", detail::kOwnOption<&InterleaveOptions::held>, true,
     "route of the request that is held, or the service whose background work is"},
    {"with", detail::kOwnOption<&InterleaveOptions::with>, false,
     "route or service that runs in the meantime (default: the same one)"},
    {"before", detail::kOwnOption<&InterleaveOptions::before>, true,
     "call or file operation that is held, such as `UPDATE accounts` or `write /data/log`"},
    {"on", &Fault::who, false, "servers that receive that call, or have that file (default: all)"},
    {"nth", detail::kOwnOption<&InterleaveOptions::nth>, false,
     "which of the request's calls of that route is meant (default: 1)", "", 1, 1'000},
    {"times", detail::kOwnOption<&InterleaveOptions::times>, false,
     "number of pairs that it orders (default: 1)", "", 1, 1'000},
    {"within", detail::kOwnOption<&InterleaveOptions::within>, false,
     "longest time for which the call is held (default: 1s)"}};

NodeId tester_of(const World& world) { return {world.servers() + 1}; }

void begin_interleaving(World& world, Firing& firing) {
  const auto& options = firing.fault.own.get<InterleaveOptions>();
  ServerJournal& journal = world.history().shared<ServerJournal>();
  races::RaceRecord& record = journal.races;
  if (record.interleaver || !world.is_up(tester_of(world))) return;
  const std::string &first = options.held, &second = options.with.empty() ? first : options.with;
  firing.record.on = resolve(firing.fault.who, world, firing.rng);
  firing.record.detail = fmt::format("{} with {}, before {}", first, second, options.before);
  if (options.nth > 1) firing.record.detail += fmt::format(" #{}", options.nth);
  if (firing.record.on.empty()) return;
  // The scenario reader has resolved the names of services.
  races::Interleaver::Plan plan = {
      .fault = firing.under_way.record,
      .sides = {{{first, options.nodes_of_held}, {second, options.nodes_of_other}}},
      .call = options.before,
      .callees = firing.record.on,
      .nth = std::max<std::uint64_t>(options.nth, 1),
      .within = options.within > Duration{} ? options.within : 1_s,
      .tester = tester_of(world)};
  record.strikes[plan.fault] = 0;
  record.held_calls[plan.fault] = plan.call;
  record.orders_left = std::max<std::uint64_t>(options.times, 1);
  record.interleaver.emplace(std::move(plan), *journal.shared_traffic, world.now());
  world.tell(tester_of(world), races::SendPairs{});
}

void carry_out(World& world, races::RaceRecord& record, std::optional<races::Interleaving> order) {
  for (races::HeldSegment& held : record.interleaver.value().take_released()) {
    if (world.is_up(held.receiver))
      world.inject(held.receiver, ServiceId{}, std::move(held.segment));
  }
  if (const NodeId n = record.interleaver.value().take_released_thread(); n && world.is_up(n))
    world.inject(n, ServiceId{}, EndOfStall{});
  if (!order) return;
  record.delays.push_back({order->held_at, order->released_at});
  // Background work may never have come.
  if (std::ranges::count(order->steps, 1U, &races::Interleaving::Step::side) == 0) return;
  ++record.strikes[order->fault];
  record.interleavings.push_back(std::move(*order));
  if (record.orders_left > 0 && !record.interleaver.value().needs_another_try())
    --record.orders_left;
}

std::optional<Duration> advance_interleaving(World& world, UnderWay& under_way) {
  constexpr Duration kInterval = 2_ms, kTimeBetweenDrivers = 150_ms;
  constexpr std::uint64_t kMostMisses = 8;
  ServerJournal& journal = world.history().shared<ServerJournal>();
  races::RaceRecord& record = journal.races;
  races::Interleaver& interleaver = record.interleaver.value();
  carry_out(world, record, interleaver.advance(*journal.shared_traffic, world.now()));
  const bool is_futile =
      interleaver.attempts() >= kMostMisses + record.strikes[under_way.record] * 2;
  const bool is_done = interleaver.awaits_announced_pairs() ? !record.sends_pairs
                                                            : record.orders_left == 0 || is_futile;
  if (is_done || !world.is_up(tester_of(world))) return std::nullopt;
  if (interleaver.needs_load() && world.now() >= record.next_driver_at) {
    record.next_driver_at = world.now() + kTimeBetweenDrivers;
    world.inject(tester_of(world), ServiceId{}, races::StartDriver{});
  }
  return kInterval;
}

void end_interleaving(World& world, const UnderWay&) {
  races::RaceRecord& record = world.history().shared<ServerJournal>().races;
  carry_out(world, record, record.interleaver.value().stop(world.now()));
  record.interleaver.reset();
  if (world.is_up(tester_of(world))) world.tell(tester_of(world), races::SendPairs{});
}

}  // namespace

constinit const FaultInfo kInterleave = {
    .name = "interleave",
    .about =
        "A request of the tests is held before one of its calls to a database, a cache or a "
        "service, or before a change of a file, until another request has finished or is blocked. "
        "Either may also be the "
        "background work of a service.",
    .source = "Warszawski and Bailis, SIGMOD 2017, ACIDRain",
    .fields = kInterleaveFields,
    .begin = begin_interleaving,
    .end = end_interleaving,
    .move = advance_interleaving,
    .needs_servers = true,
    .ends_itself = true,
};

}  // namespace seedbed::servers
