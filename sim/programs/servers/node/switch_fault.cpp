// The faults `hold_threads` and `switch_threads`. The tracer makes the holds, and the second one
// adds load at each of them.
#include <algorithm>
#include <sstream>

#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/interfaces/adapter.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/hold_list.h"
#include "sim/programs/servers/node/host.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/scenario/yaml/units.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

constexpr FaultField kSwitchThreadsFields[] = {
    {"switch_threads", &Fault::who, true, "servers or clients whose threads are switched"},
    {"for", &Fault::lasts, false, "time for which that goes on (default: until `duration` ends)"},
    {"by", detail::kOwnOption<&SwitchOptions::hold>, false,
     "time for which a thread waits at a switch (default: 20ms)", "", 0, (10_s).count()},
    {"switches", detail::kOwnOption<&SwitchOptions::switches>, false,
     "the only switches to make, with commas between them, or `none` (default: random ones)"}};

constexpr FaultField kHoldThreadsFields[] = {
    {"hold_threads", &Fault::who, true, "servers or clients whose threads are held"},
    {"for", &Fault::lasts, false, "time for which that goes on (default: until `duration` ends)"},
    {"by", detail::kOwnOption<&SwitchOptions::hold>, false,
     "longest hold (default: of each 32 seeds, the last has none, and in the others it grows from "
     "125us to 128ms)",
     "", 0, (10_s).count()},
    {"odds", detail::kOwnOption<&SwitchOptions::odds>, false,
     "at first, one in this many stops is a hold (default: a random number from 2 to 256)", "", 1,
     1'000'000},
    {"steps", detail::kOwnOption<&SwitchOptions::steps>, false,
     "most instructions that a seed executes singly, to preempt threads (default: 10000)", "", 1},
    {"calls", detail::kOwnOption<&SwitchOptions::calls>, false,
     "system calls of a run without holds; most seeds then hold only during a part of them"},
    {"boot_calls", detail::kOwnOption<&SwitchOptions::boot_calls>, false,
     "those of `calls` that only start a runtime, and that most seeds skip"},
    {"holds", detail::kOwnOption<&SwitchOptions::switches>, false,
     "the only holds to make, with commas between them, or `none` (default: random ones)"}};

void notify_program(World& world, NodeId n) {
  if (!world.is_up(n)) return;
  const bool is_first = dynamic_cast<const Host*>(world.process(n)) != nullptr;
  world.inject(n, is_first ? ServiceId{} : kAdapterService, races::SwitchThreads{});
}

/// `anywhere` describes the holds if they are not listed.
void start_holds(World& world, Firing& firing, tracer::SwitchOptions options,
                 const char* anywhere) {
  races::RaceRecord& record = world.history().shared<ServerJournal>().races;
  std::erase_if(firing.record.on, [&](NodeId n) { return record.switched.contains(n); });
  if (firing.record.on.empty()) return;
  firing.exact.own.edit(&SwitchOptions::hold) = {Duration(options.hold), Duration(options.hold)};
  const std::string& list = firing.exact.own.get<SwitchOptions>().switches;
  read_hold_list(list, options);
  constexpr std::size_t kLongestDetail = 200;
  firing.record.detail = list.empty()                   ? anywhere
                         : list.size() > kLongestDetail ? list.substr(0, kLongestDetail) + "..."
                                                        : list;
  record.strikes[firing.under_way.record] = list == "none" && !options.is_everywhere ? 1 : 0;
  for (const NodeId n : firing.record.on) {
    options.includes_jobs = n.value > world.servers();
    record.switched[n] = {firing.under_way.record, options};
    notify_program(world, n);
  }
}

void begin_switches(World& world, Firing& firing) {
  hit_living(world, firing);
  std::erase_if(firing.record.on, [&](NodeId n) { return world.process(n)->role() == kDown; });
  const Duration hold = pick(firing.rng.next(), firing.fault.own.get<SwitchOptions>().hold);
  start_holds(world, firing, {(hold == Duration{} ? 20_ms : hold).count()}, "at any lock");
}

/// A sweep counts its seeds upwards, so it tries the short holds first.
void begin_holds(World& world, Firing& firing) {
  constexpr std::uint64_t kCycle = 32, kOctaves = 10, kPowersOfOdds = 8, kSteps = 10'000;
  firing.record.on = resolve(firing.fault.who, world, firing.rng);  // Some may start later.
  const std::uint64_t place = (world.config().seed - 1) % kCycle;
  Duration longest = pick(firing.rng.next(), firing.fault.own.get<SwitchOptions>().hold);
  std::string& list = firing.exact.own.edit(&SwitchOptions::switches);
  if (longest == Duration{} && place == kCycle - 1 && list.empty()) list = "none";
  if (longest == Duration{})
    longest = 125_us * (std::int64_t{1} << place * kOctaves / (kCycle - 3));
  std::uint64_t& odds = firing.exact.own.edit(&SwitchOptions::odds);
  // The lower of two draws favours frequent holds, which short tests need.
  if (odds == 0) {
    const std::uint64_t first = firing.rng.below(kPowersOfOdds);
    odds = std::uint64_t{2} << std::min(first, firing.rng.below(kPowersOfOdds));
  }
  const SwitchOptions& given = firing.fault.own.get<SwitchOptions>();
  start_holds(world, firing,
              {.hold = longest.count(),
               .odds = odds,
               .is_everywhere = true,
               .at_inversion = 0,
               .steps = given.steps == 0 ? kSteps : given.steps,
               .calls = {given.boot_calls, given.calls}},
              "at any stop");
}

/// A race needs a second request while the thread waits.
std::optional<Duration> add_load_at_switches(World& world, UnderWay& under_way) {
  ServerJournal& journal = world.history().shared<ServerJournal>();
  const auto switches = static_cast<std::uint32_t>(journal.races.strikes[under_way.record]);
  const NodeId tester{world.servers() + 1};
  const bool has_commands = !journal.tests.commands.empty();
  if (std::exchange(under_way.id, switches) != switches && has_commands && world.is_up(tester))
    world.inject(tester, ServiceId{}, races::StartDriver{});
  return has_commands ? std::optional(2_ms) : std::nullopt;
}

void end_switches(World& world, const UnderWay& under_way) {
  std::erase_if(world.history().shared<ServerJournal>().races.switched, [&](const auto& entry) {
    if (entry.second.fault != under_way.record) return false;
    notify_program(world, entry.first);
    return true;
  });
}

}  // namespace

constinit const FaultInfo kHoldThreads = {
    .name = "hold_threads",
    .about =
        "A thread of a real server may be late at any system call, at a lock, or between any two "
        "instructions. So may a packet between two of the server's own sockets.",
    .source = "the chaos mode of rr",
    .fields = kHoldThreadsFields,
    .begin = begin_holds,
    .end = end_switches,
    .needs_servers = true,
};

constinit const FaultInfo kSwitchThreads = {
    .name = "switch_threads",
    .about =
        "A thread of a real server may lose the processor before it takes a lock of the C library "
        "or "
        "after it has released one, even if that lock is free, and at Go's locks and channels.",
    .source = "Burckhardt et al., ASPLOS 2010, PCT; the chaos mode of rr",
    .fields = kSwitchThreadsFields,
    .begin = begin_switches,
    .end = end_switches,
    .move = add_load_at_switches,
    .needs_servers = true,
};

}  // namespace seedbed::servers
