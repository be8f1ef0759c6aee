// Faults that let time pass at once. Unlike `clock_jump`, they leave all clocks in agreement.
#include "sim/base/text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/scenario/yaml/dates.h"
#include "sim/world/clock_jump.h"

namespace seedbed::servers {

namespace {

constexpr Duration kLongestSkip = 3'600_s * 24 * 3'650;

constexpr FaultField kSkipTimeFields[] = {{"skip_time", detail::kOwnOption<&SkipOptions::time>,
                                           true, "time that passes, such as 2h", "", 1,
                                           kLongestSkip.count()}};
constexpr FaultField kSkipToFields[] = {{"skip_to", detail::kOwnOption<&SkipOptions::date>, true,
                                         "date and time, such as 2028-02-28T23:59:55-05:00"}};

/// Returns what an exact clock of a program shows, as the time since 1970.
Duration present_date(World& world) {
  const ServerJournal& journal = world.history().shared<ServerJournal>();
  return 1_s * world.config().clocks.start + (journal.boot.clock(world.now()) - Time{}) -
         journal.calendar.skipped_warmup + journal.calendar.skipped;
}

void skip(World& world, Firing& firing, Duration by) {
  Calendar& calendar = world.history().shared<ServerJournal>().calendar;
  const std::int64_t date = (present_date(world) + by).count() / (1_s).count();
  if (by <= Duration{} || !calendar.allows(date)) return;
  calendar.skipped += by;
  calendar.skipped_to = date;
  for (NodeId n{1}; n.value <= world.nodes(); ++n.value) {
    // A server reads the calendar when it wakes. The timeouts of a test keep their true length.
    const bool is_server = n.value <= world.servers();
    Duration step = is_server ? Duration{} : by;
    // A skewed clock would miss the moment at which the date is aimed.
    if (firing.fault.info == &kSkipTo) {
      const Time exact = world.now() + (is_server ? Duration{} : calendar.skipped);
      step = exact - world.clock(n).wall(world.now());
    }
    step_wall_clock(world, n, step);
    if (is_server) firing.record.on.push_back(n);
  }
}

void begin_skip_time(World& world, Firing& firing) {
  const Duration by = pick(firing.rng.next(), firing.fault.own.get<SkipOptions>().time);
  firing.exact.own.edit(&SkipOptions::time) = {by, by};
  firing.record.detail = calendar_text(by);
  skip(world, firing, by);
}

void begin_skip_to(World& world, Firing& firing) {
  firing.record.detail = firing.fault.own.get<SkipOptions>().date;
  const std::int64_t date = parse_date(firing.record.detail).value.value_or(0);
  skip(world, firing, 1_s * date - present_date(world));
}

}  // namespace

constinit const FaultInfo kSkipTime = {
    .name = "skip_time",
    .about =
        "Time passes at once: the wall and monotonic clocks of all real servers move ahead, and "
        "their timers fire. So do the wall clocks of the clients.",
    .source = "libfaketime",
    .fields = kSkipTimeFields,
    .begin = begin_skip_time,
    .needs_servers = true,
};

constinit const FaultInfo kSkipTo = {
    .name = "skip_to",
    .about =
        "Time passes as with `skip_time`, until a date, which all wall clocks then show without "
        "any skew. A date in the past has no effect.",
    .source = "libfaketime",
    .fields = kSkipToFields,
    .begin = begin_skip_to,
    .needs_servers = true,
};

}  // namespace seedbed::servers
