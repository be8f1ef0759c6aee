// The experiments with the clocks and the calendar of an application. A row spells out its date, so
// its replay does not depend on this machine's rules for time zones.
#include <fmt/format.h>

#include <chrono>
#include <set>

#include "sim/programs/os/time_zones.h"
#include "sim/programs/servers/node/calendar.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/spec/commands.h"

namespace seedbed::servers {

namespace {

class TimeRows {
 public:
  explicit TimeRows(ExperimentTable& table)
      : t_(table),
        with_(bind_parameters<Parameters>(table.scenario.parameters)),
        start_(table.scenario.world.clocks.start) {
    calendar_.limit_to(with_.latest_date);
  }

  void add() {
    // Only the scenario can say that nothing is meant to expire.
    if (!with_.latest_date) {
      t_.omissions.insert("changes of the time (they need `with.latest_date`)");
      return;
    }
    add_skip(List::kOthers, 2 * kHour);
    add_skip(List::kMainPath, 2 * kDay);
    add_skip(List::kOthers, 400 * kDay);
    std::set<std::string> zones;
    if (const auto& application = t_.scenario.application) {
      for (const ServiceSpec& service : application->services) {
        if (t_.is_dependency(service)) continue;
        zones.insert(zone_in(service.env));
        add_steps_back(service.name, ExperimentTable::one_of(service.name, service.count));
      }
    } else {
      add_steps_back("any server", "random");
    }
    if (zones.empty()) zones.insert(zone_in({}));
    for (const std::string& zone : zones) {
      if (!os::is_known_zone(zone))
        t_.omissions.insert(
            fmt::format("the local dates of TZ={} (this machine does not know that zone)", zone));
      add_changes_of_offset(zone);
      add_days(zone);
    }
  }

 private:
  using List = Experiment::List;
  using Step = ExperimentStep;
  using Day = std::chrono::year_month_day;
  static constexpr std::int64_t kHour = Calendar::kHour, kDay = Calendar::kDay;
  /// The boot and the earlier experiments of a run may take this long.
  static constexpr std::int64_t kLeastDistance = kHour;

  std::string zone_in(TextMap own) const {
    std::string zone = "UTC";
    for (const TextMap variables : {with_.env, own}) {
      for (const auto& [name, value] : variables.entries()) zone = name == "TZ" ? value : zone;
    }
    return zone;
  }

  bool is_allowed(std::int64_t date) {
    if (!calendar_.allows(date)) t_.omissions.insert("the dates after `with.latest_date`");
    return calendar_.allows(date);
  }

  Experiment& add_row(List list, std::string trigger, std::string fault, std::vector<Step> steps) {
    return t_.rows.emplace_back(
        Experiment{list, std::move(trigger), std::move(fault), std::move(steps)});
  }

  /// Services that would catch up on their timers are down during the skip.
  void add_long_skip(List list, std::string trigger, std::string fault, std::vector<Step> steps,
                     std::int64_t date) {
    if (t_.pilot.catches_up) {
      t_.omissions.insert("long skips while the services run (one catches up on its timers)");
      const auto& application = t_.scenario.application;
      std::vector<std::string> servers;
      for (NodeId n{1}; n.value <= t_.scenario.nodes; ++n.value) {
        if (!application || application->of(n)->like.empty())
          servers.push_back(t_.scenario.node_names()(n));
      }
      if (servers.empty()) return;
      steps[0] = steps[0].at(1_ms);
      steps.insert(steps.begin(), Step("sigkill", servers).with("for", ExperimentTable::kBlink));
    }
    add_row(list, std::move(trigger), std::move(fault), std::move(steps)).date = date;
  }

  void add_skip(List list, std::int64_t seconds) {
    if (!is_allowed(start_ + seconds)) return;
    const Step skip("skip_time", fmt::format("{}h", seconds / kHour));
    const std::string name = "ahead by " + calendar_text(1_s * seconds);
    if (seconds < kDay) add_row(list, "all clocks", name, {skip}).date = Experiment::kAfterAllDates;
    else add_long_skip(list, "all clocks", name, {skip}, Experiment::kAfterAllDates);
  }

  /// A time daemon corrects a clock that is fast. No service could work with one that stays wrong.
  void add_steps_back(const std::string& target, const std::string& who) {
    if (!is_allowed(start_)) return;
    const Step ahead = Step("clock_jump", who).with("by", "1h");
    const Step back = Step("clock_jump", "it").with("by", "-1h");
    const Step end = ExperimentTable::end_of_load(3_s);
    add_row(List::kMainPath, target, "clock set back", {ahead, back.at(3_s), end});
    const Step restart = Step("sigkill", "it").with("for", ExperimentTable::kBlink);
    add_row(List::kOthers, target, "clock set back to before its start",
            {ahead, restart, back.at(t_.boot + 3_s), end});
  }

  static std::string local_text(const std::string& zone, std::int64_t date) {
    const std::int64_t offset = os::utc_offset(zone, date) / 60 * 60, local = date + offset;
    const auto clock = [](std::int64_t s) {
      return fmt::format("{:02}:{:02}", s / kHour, s / 60 % 60);
    };
    return fmt::format("{}T{}:{:02}{}", date_text(local), clock(local % kDay), local % 60,
                       offset == 0 ? "Z" : (offset < 0 ? "-" : "+") + clock(std::abs(offset)));
  }

  void add_crossing(List list, std::string_view name, const std::string& zone, std::int64_t date) {
    if (!is_allowed(date) || !dates_.insert(date).second) return;
    const auto add = [&](List its_list, const char* fault, Duration lead) {
      if (t_.pilot.catches_up) lead += t_.boot;
      const Step skip("skip_to", local_text(zone, date - lead.count() / (1_s).count()));
      add_long_skip(its_list, fmt::format("{} in {}", name, zone), fault,
                    {skip, ExperimentTable::end_of_load(lead + 10_s)}, date);
    };
    add(list, "crossing", 3_s);
    // The skip no longer excuses an error by then.
    const Duration recovery = t_.scenario.promise.recovery_time.value_or(
        std::max(with_.recovery, t_.scenario.workload->suite->patience.value_or(Duration{})));
    add(List::kOthers, "undisturbed crossing", std::min(recovery, 600_s) + 3_s);
  }

  void add_days(const std::string& zone) {
    using namespace std::chrono;
    const auto add = [&](List list, std::string_view name, bool (*is_wanted)(Day)) {
      const std::int64_t earliest = start_ + kLeastDistance;
      std::int64_t number = (earliest + os::utc_offset(zone, earliest)) / kDay + 1;
      while (!is_wanted(sys_days(days(number)))) ++number;
      const std::int64_t guess = number * kDay - os::utc_offset(zone, number * kDay);
      add_crossing(list, name, zone, number * kDay - os::utc_offset(zone, guess - 1));
    };
    add(List::kMainPath, "a leap day", [](Day d) { return d.month() / d.day() == February / 29; });
    add(List::kOthers, "a new year", [](Day d) { return d.month() / d.day() == January / 1; });
    add(List::kOthers, "the 366th day of a year",
        [](Day d) { return d.month() / d.day() == December / 31 && d.year().is_leap(); });
    add(List::kOthers, "week 53 of a year", [](Day d) {
      const Day thursday = sys_days(d) + days(3);  // It decides to which year a week belongs.
      return weekday(d) == Monday &&
             sys_days(thursday) - sys_days(thursday.year() / January / 1) >= weeks(52);
    });
    add(List::kOthers, "a day that the next month lacks",
        [](Day d) { return d.day() == day(31) && !(d + months(1)).ok(); });
    add(List::kOthers, "the end of a month", [](Day d) { return d.day() == day(1); });
    add(List::kOthers, "midnight", [](Day) { return true; });
  }

  /// No zone changes its offset twice within a week.
  void add_changes_of_offset(const std::string& zone) {
    constexpr std::int64_t kWeek = 7 * kDay;
    for (std::int64_t from = start_ + kLeastDistance; from < start_ + 53 * kWeek; from += kWeek) {
      std::int64_t before = from, after = from + kWeek;
      const std::int64_t offset = os::utc_offset(zone, before);
      const std::int64_t change = os::utc_offset(zone, after) - offset;
      if (change == 0) continue;
      while (after - before > 1) {
        const std::int64_t middle = (before + after) / 2;
        (os::utc_offset(zone, middle) == offset ? before : after) = middle;
      }
      add_crossing(List::kMainPath,
                   change > 0 ? "the start of daylight saving" : "the end of daylight saving", zone,
                   after);
      if (change > 0) continue;
      const std::int64_t midnight = ((after + offset + change) / kDay + 1) * kDay - offset - change;
      add_crossing(List::kOthers, "the 25th hour of a day", zone, midnight + change);
    }
  }

  ExperimentTable& t_;
  Parameters with_;
  std::int64_t start_;
  Calendar calendar_;
  std::set<std::int64_t> dates_;  // Those that have rows.
};

}  // namespace

void add_time_experiments(ExperimentTable& table) {
  if (runs_commands(table.scenario.workload)) TimeRows(table).add();
}

}  // namespace seedbed::servers
