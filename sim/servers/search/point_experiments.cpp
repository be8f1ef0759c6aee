// The experiments at the points of the pilot run.
#include "sim/servers/search/experiment_table.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/traffic/traffic.h"

namespace seedbed::detail {

namespace {

/// Adds the rows of one occurrence, or range of occurrences, of one point.
class PointRows {
 public:
  PointRows(ExperimentTable& table, const Pilot::Point& point, std::uint64_t first,
            std::uint64_t last)
      : t_(table),
        point_(point),
        service_(table.scenario.application ? table.scenario.application->of(point.node) : nullptr),
        has_own_occurrence_(first == last && point.count > 1 && point.context != Context::kLoad),
        first_(first),
        last_(last) {}

  void add() {
    if (is("request ")) {
      if (is_application(t_.scenario) && point_.context != Context::kRecovery) add_request_faults();
    } else if (service_ != nullptr && !service_->like.empty()) {
      // A client that loses the reply to its commit is part of the application.
      if (is("sync ") && point_.context == Context::kLoad) add_reset(Lane::kSidePoint);
      if (is("reply ") && point_.context == Context::kLoad) add_reset(Lane::kPoint);
    } else if (is("send ") || is("reply ")) {
      if (point_.context != Context::kRecovery) add_network_faults();
    } else if (is("log ") || is("assert ")) {
      // The author has marked an assertion as interesting, and an application's log tells its
      // steps.
      const bool is_telling =
          is("assert ") || (is_application(t_.scenario) && point_.context != Context::kRecovery);
      add_kill(is_telling ? Lane::kPoint : Lane::kSidePoint, "terminate");
      if (is("assert ")) add_kill(Lane::kPoint, "crash"), add_stall();
    } else {
      add_disk_faults();
    }
  }

 private:
  using Context = Pilot::Context;
  using Lane = Experiment::Lane;
  using Step = Experiment::Step;
  using Table = ExperimentTable;

  static constexpr std::string_view kReads[] = {"GET",  "HEAD", "SELECT", "BEGIN",
                                                "SHOW", "PING", "INFO"};

  bool is(std::string_view kind) const { return point_.name.starts_with(kind); }

  void add_disk_faults() {
    add_kill(Lane::kPoint, is("after ") || is("write ") ? "crash" : "torn_write");
    if (is("after ")) return;
    add_kill(is("sync ") ? Lane::kSidePoint : Lane::kPoint, "terminate");
    add_kill(Lane::kSidePoint, is("write ") ? "torn_write" : "crash");
    if (point_.context == Context::kRecovery) return;
    if (t_.scenario.nodes > 1 && t_.may_fail_together() && is("sync "))
      add_row(Lane::kSidePoint, "crash of all", t_.total_failure("crash"));
    if (is("sync ") || is("write ")) add_stall();
    // What a server does wrong after an error may show only when its memory is lost.
    const Step later_crash =
        Table::when("at: 100ms..700ms", Table::step("crash", "it", Table::kBlink));
    if (is("sync ")) {
      const Step error = {
          "disk_error",
          R"(disk_error: it, chance: 100%, for: 30ms, ends_after: 'reaches "sync "')"};
      add_row(Lane::kPoint, "failed sync", {error, later_crash}, 400_ms + t_.boot);
    } else if (is("write ") || is("allocate ") || is("mkdir ")) {
      add_row(Lane::kSidePoint, "full disk", {Table::step("disk_full", "it", 100_ms), later_crash},
              400_ms + t_.boot);
    }
    if (is("write ")) add_damage();
  }

  void add_network_faults() {
    const Lane lane = is_application(t_.scenario) ? Lane::kPoint : Lane::kSidePoint;
    add_kill(lane, "terminate");
    add_reset(lane);
    if (is("reply ")) add_kill(Lane::kPoint, "crash");
    if (t_.scenario.nodes == 1) return;
    add_row(Lane::kSidePoint, "pause", {Table::step("pause", "it", t_.failover * 3)},
            t_.failover * 3);
    if (service_ == nullptr || service_->count == 1 || point_.context != Context::kLoad) return;
    add_row(Lane::kLong, "long pause", {{"pause", "pause: it, for: 12s..16s"}}, 14_s);
  }

  /// The point is named "request ROUTE to SERVICE", and its node is the caller.
  void add_request_faults() {
    const std::size_t from = point_.name.find(' ') + 1, to = point_.name.rfind(" to ");
    const std::string route = point_.name.substr(from, to - from),
                      callee = point_.name.substr(to + 4, point_.name.find(' ', to + 4) - to - 4);
    const auto add_fault = [&](Lane lane, std::string_view fault, Duration length = {}) {
      const std::string lasts = length > Duration{} ? fmt::format(", by: {0}ms, for: {0}ms",
                                                                  length.count() / (1_ms).count())
                                                    : "";
      add_row(lane, std::string(fault),
              {{fault, fmt::format("{}: '{}', on: {}{}", fault, route, callee, lasts)}}, length);
    };
    // It hardly matters whether a read has taken effect.
    const bool may_change = std::ranges::none_of(
        kReads, [&](std::string_view read) { return traffic::matches_route(read, route); });
    // Nor is the outcome in doubt within a transaction, which the broken connection rolls back.
    const bool is_in_doubt = may_change && !point_.name.ends_with(" in a transaction");
    add_fault(is_in_doubt ? Lane::kRequest : Lane::kSidePoint, "lose_reply");
    if (!may_change || point_.node.value > t_.scenario.nodes) return;
    add_fault(Lane::kSidePoint, "lose_request");
    add_fault(route.find(" /") != route.npos ? Lane::kRequest : Lane::kSidePoint, "fail_request");
    add_fault(t_.pilot.timeout > 10_s ? Lane::kLong : Lane::kSidePoint, "delay_reply",
              t_.pilot.timeout + 1_s);
    add_kill(Lane::kPoint, "terminate");
  }

  void add_kill(Lane lane, std::string_view fault) {
    add_row(lane, std::string(fault), {Table::step(fault, "it", Table::kBlink)});
  }
  void add_reset(Lane lane) { add_row(lane, "reset", {Table::step("reset", "it")}); }

  /// The other threads act as if the call had been made, and then it never is.
  void add_stall() {
    add_row(Lane::kPoint, "stall and crash",
            {Table::step("stall", "it", 20_ms),
             Table::when("after: over stall", Table::step("crash", "it", Table::kBlink))});
  }

  /// A quorum then depends on the damaged server.
  void add_damage() {
    const Scenario& s = t_.scenario;
    if (!t_.is_cluster() || s.nodes != 3 || s.promise.survives.value_or(0) == 0 ||
        !t_.may_fail_together())
      return;
    if (point_.context != Context::kLoad) return;
    const std::string file = point_.name.substr(point_.name.find(' ') + 1);
    const NodeNames names = s.node_names();
    const Step cut = Table::step("isolate", names({2}), t_.failover * 4);
    const Step crash = Table::when("at: 1s", Table::step("crash", names({3}), t_.failover * 4));
    for (const auto& [fault, size] :
         {std::pair{"truncate_file", "bytes: 100"}, {"corrupt_file", "bits: 8"}}) {
      const Step damage = {
          fault, fmt::format("{}: {}, file: \"{}\", {}, for: 10ms", fault, names({1}), file, size)};
      t_.add(Lane::kDamage, "damaged: " + file, fault, {cut, crash, damage}, t_.failover * 6);
    }
  }

  void add_row(Lane lane, std::string fault, std::vector<Step> steps, Duration outage = {}) {
    const bool is_periodic = point_.context == Context::kLoad;
    const Duration wait = is_periodic ? point_.longest_gap * 2 + 1500_ms : point_.last * 2 + 1_s;
    const std::string occurrence =
        first_ == last_ ? std::to_string(first_) : fmt::format("{}..{}", first_, last_);
    steps[0] =
        Table::when(fmt::format(R"(after: 'reaches "^{}$"', occurrence: {}, wait: {})", point_.name,
                                occurrence, to_text(1_ms * (wait.count() / (1_ms).count()))),
                    std::move(steps[0]));
    std::string trigger =
        has_own_occurrence_ ? fmt::format("{} #{}", point_.name, first_) : point_.name;
    outage += is_periodic ? point_.longest_gap / 2 + 200_ms : point_.last;
    if (point_.context == Context::kFirstUse) {
      trigger = "first use: " + trigger;
      lane = Lane::kFirstUse;
    } else if (point_.context == Context::kAction) {
      trigger = fmt::format("during {}: {}", point_.action, trigger);
      steps.insert(steps.begin(),
                   Table::action(point_.action, service_ != nullptr ? "all" : "random"));
    } else if (point_.context == Context::kRecovery) {
      trigger = "recovering: " + trigger;
      // A server that has been away for a while must also catch up.
      const Duration away = t_.is_cluster() ? t_.failover : Table::kBlink;
      const std::string who = t_.scenario.node_names()(point_.node);
      steps[0] = Table::when("at: " + to_text(away), std::move(steps[0]));
      steps.insert(steps.begin(), {"crash", fmt::format("crash: {}, for: {}", who, to_text(away))});
      // The same point may come on another server, while this one is still down.
      if (t_.scenario.nodes > 1 && (!t_.may_fail_together() || !t_.scenario.promise.repair.empty()))
        return;
      if (fault != "torn_write") lane = Lane::kSidePoint;
      outage += away;
    }
    t_.add(lane, std::move(trigger), std::move(fault), std::move(steps), outage);
  }

  Table& t_;
  const Pilot::Point& point_;
  const ServiceSpec* service_;
  bool has_own_occurrence_;
  std::uint64_t first_, last_;
};

}  // namespace

void add_point_experiments(ExperimentTable& table) {
  constexpr std::uint64_t kFew = 3, kMostInBurst = 30, kMostPerSecond = 8;
  for (const Pilot::Point& point : table.pilot.points) {
    if (point.context == Pilot::Context::kBoot) continue;
    if (point.context == Pilot::Context::kLoad) {
      const auto seconds =
          static_cast<std::uint64_t>(std::max(table.pilot.load, 1_s).count() / (1_s).count());
      PointRows(table, point, 1,
                std::clamp<std::uint64_t>(point.count / seconds, 1, kMostPerSecond))
          .add();
    } else if (point.count > kFew || point.name.starts_with("log ")) {
      PointRows(table, point, 1, std::min(point.count, kMostInBurst)).add();
    } else {
      for (std::uint64_t n = 1; n <= point.count; ++n) PointRows(table, point, n, n).add();
    }
  }
}

}  // namespace seedbed::detail
