// The experiments at the points that the pilot run, or an earlier experiment, has reached.
#include <fmt/format.h>

#include <sstream>
#include <tuple>

#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/traffic/forgery.h"

namespace seedbed::servers {

namespace {

/// How a run gets to a point.
struct Approach {
  enum class Way : std::uint8_t { kLoad, kFirstUse, kSteps, kRecovery };
  Way way = Way::kLoad;
  std::string label = {};                  // It precedes the point's name.
  std::vector<ExperimentStep> steps = {};  // They precede the wait for the point.
  std::optional<Duration> delay = {};      // From the last of them to that wait.
  Duration wait = {};
  std::uint64_t occurrences = 1;  // Each try takes one of them.
  bool is_main_path = false;
  std::set<std::string_view> redundant = {};  // Faults that leave the same disk as another row.
};

/// Adds the rows of one approach to one point.
class PointRows {
 public:
  PointRows(ExperimentTable& table, std::string_view name, NodeId node, Approach approach)
      : t_(table),
        point_(name),
        node_(node),
        service_(table.scenario.application ? table.scenario.application->of(node) : nullptr),
        approach_(std::move(approach)) {}

  void add() {
    if (is(Call::kRequest)) {
      if (is_application(t_.scenario) && (!is_recovery() || approach_.is_main_path))
        add_request_faults();
    } else if (t_.is_dependency(node_)) {
      if (!point_.caller.empty() || !is_under_load()) return;
      // A client that loses the reply to its commit is part of the application.
      if (is(Call::kSync) || is(Call::kReply)) add_reset();
      if (is(Call::kReply)) add_drop();
    } else if (is(Call::kSend) || is(Call::kReply)) {
      if (!is_recovery()) add_network_faults();
    } else if (is(Call::kLog) || is(Call::kTruncated)) {
      add_kill("sigkill");  // A power failure would mostly undo a truncation.
    } else if (is(Call::kAssert)) {
      for (const char* fault : {"sigkill", "crash"}) add_kill(fault);
      add_stall();
    } else {
      add_disk_faults();
    }
    // These points mark the steps of an election, or of the transfer of a snapshot.
    const bool is_rare =
        !is_under_load() || is(Call::kLog) || is(Call::kAssert) || is(Call::kChange);
    if (t_.is_cluster() && is_rare && !is(Call::kRequest) && !is(Call::kReturn) &&
        !is(Call::kReply) && point_.caller.empty() && approach_.way != Approach::Way::kFirstUse)
      add_row("isolate", {Table::step("isolate", "it", t_.failover * 3)});
  }

 private:
  using Call = PointName::Call;
  using Step = ExperimentStep;
  using Table = ExperimentTable;

  static constexpr std::string_view kReads[] = {"GET",  "HEAD", "SELECT", "BEGIN",
                                                "SHOW", "PING", "INFO"};

  bool is(Call call) const { return point_.call == call; }
  bool is_under_load() const { return approach_.way == Approach::Way::kLoad; }
  bool is_recovery() const { return approach_.way == Approach::Way::kRecovery; }
  static std::string trigger_at(const PointName& point) {
    return fmt::format(R"(reaches "{}")", point.pattern());
  }
  static Step kill(std::string_view fault) { return Table::step(fault, "it", Table::kBlink); }

  void add_disk_faults() {
    add_kill("crash");
    if (is(Call::kReturn)) return;
    for (const char* fault : {"sigkill", "torn_write"}) add_kill(fault);
    if (is_recovery()) return;
    if (t_.scenario.nodes > 1 && is(Call::kSync))
      add_row("crash of all", t_.total_failure("crash"));
    if (is(Call::kSync) || is(Call::kWrite)) add_stall();
    if (is(Call::kSync)) add_failed_sync();
    if (is(Call::kWrite) || is(Call::kAllocate)) add_full_disk();
    if (is(Call::kWrite) && approach_.steps.empty() && point_.caller.empty() && t_.is_cluster())
      add_damage();
  }

  /// What a server does wrong after an error may show only if its memory is lost soon.
  static Step later_crash() { return kill("crash").at(Range<Duration>{100_ms, 700_ms}); }

  void add_failed_sync() {
    const Step error = Step("disk_error", "it")
                           .with("chance", "100%")
                           .with("for", 30_ms)
                           .with("ends_after", R"(reaches "sync ")");
    add_row("failed sync", {error, later_crash()}).second_restart = second_restart("crash");
    // The next write to the same page would take the lost data to the disk after all.
    const PointName write("write " + point_.subject);
    const auto is_that_write = [&](const Pilot::Point& p) {
      return p.context == Pilot::Context::kLoad && p.name == write.text;
    };
    if (!is_under_load() || t_.scenario.nodes > 1 ||
        std::ranges::none_of(t_.pilot.points, is_that_write))
      return;
    const Step crash =
        kill("crash").led_by("wait", approach_.wait + t_.boot).led_by("after", trigger_at(write));
    add_row("failed last sync", {error, crash});
  }

  /// A small append may still fit into its block, so it can take a few until one fails.
  void add_full_disk() {
    const Duration length = is_under_load() ? 3_s : 100_ms;
    const Step crash =
        is_under_load() ? kill("crash").at(Table::around(length + 1_s)) : later_crash();
    add_row("full disk", {Table::step("disk_full", "it", length), crash}).second_restart =
        second_restart("crash");
  }

  /// What an interrupted action has left behind may do harm only when that action runs again.
  std::vector<Step> second_restart(std::string_view fault) const {
    if (approach_.steps.empty() || !approach_.steps.back().has("action")) return {kill(fault)};
    for (const auto& [name, length] : t_.actions()) {
      if (name == approach_.steps.back().text("action"))
        return {Table::action(name, "it"), kill(fault).at(length)};
    }
    return {kill(fault)};
  }

  void add_network_faults() {
    add_kill("sigkill");
    add_reset();
    add_drop();
    if (is(Call::kReply)) add_kill("crash");
    if (t_.scenario.nodes == 1) return;
    add_row("pause", {Table::step("pause", "it", t_.failover * 3)});
    if (service_ == nullptr || service_->count == 1 || !is_under_load()) return;
    add_row("long pause", {Step("pause", "it").with("for", Range<Duration>{12_s, 16_s})});
  }

  Step on_request(std::string_view fault) const {
    return Step(fault, point_.subject).with("on", point_.callee);
  }
  void add_request_row(bool is_likely, std::string_view name, const Step& step) {
    Experiment& row = add_row(name, {step});
    if (!is_likely) row.list = Table::List::kOthers;
    if (is_recovery()) row.patience = 20_s;  // It may depend on a timer, and not on the restart.
    if (row.is_series()) row.place = Experiment::Place::kLate;
  }

  /// The node of such a point is the caller.
  void add_request_faults() {
    const std::string& route = point_.subject;
    const auto add_fault = [&](bool is_likely, std::string_view fault) {
      add_request_row(is_likely, fault, on_request(fault));
    };
    // It hardly matters whether a read has taken effect.
    const bool may_change = std::ranges::none_of(
        kReads, [&](std::string_view read) { return traffic::matches_route(read, route); });
    // Nor is the outcome in doubt within a transaction, which the broken connection rolls back.
    add_fault(may_change && !point_.is_in_transaction, "lose_reply");
    if (node_.value > t_.scenario.nodes) return;
    // The clients of databases rely on the server's timeouts, and on the framing of its protocol.
    if (is_http_or_grpc()) {
      add_fault(true, "hang_request");
      add_fault(!may_change, "truncate_reply");
    }
    if (route == "MAIL") add_fault(true, "hang_request");
    add_errors(may_change);
    if (may_change || !is_under_load()) add_fault(!is_under_load(), "lose_request");
    if (!may_change) return;
    add_fault(route.contains(" /"), "fail_request");
    const Duration delay = t_.pilot.timeout + 1_s;
    add_request_row(false, "delay_reply",
                    on_request("delay_reply").with("by", delay).with("for", delay));
    add_request_row(false, "sigkill", kill("sigkill"));
  }

  bool is_http_or_grpc() const { return point_.subject.contains('/'); }

  /// Each kind of error takes its own path through the caller, and that path may leak.
  void add_errors(bool may_change) {
    const auto add_many = [&](bool is_likely, const std::string& name, const Step& step) {
      if (!is_under_load()) return;  // The request is too rare.
      add_request_row(is_likely, "repeated " + name,
                      step.with("times", "20").with("confirm", "160"));
    };
    const auto error = [&](const std::string& status) {
      return on_request("fail_request").with("status", status);
    };
    add_many(!point_.is_in_transaction, "lose_request", on_request("lose_request"));
    if (is_http_or_grpc()) {
      add_request_row(false, "429", error("429"));
      add_many(true, "503", error("503"));
      add_many(false, "hang_request", on_request("hang_request"));
    }
    const auto seen = std::ranges::find(t_.pilot.points, point_.text, &Pilot::Point::name);
    if (seen == t_.pilot.points.end() || seen->error.empty()) return;
    if (is_http_or_grpc()) return add_request_row(false, seen->error, error(seen->error));
    if (!may_change || !traffic::can_be_refused(point_.subject)) return;
    add_request_row(true, seen->error, error(seen->error));
    add_many(false, seen->error, error(seen->error));
  }

  void add_kill(std::string_view fault) {
    if (approach_.redundant.contains(fault)) return;
    Experiment& row = add_row(fault, {kill(fault)});
    if (point_.is_on_disk())
      row.second_restart = second_restart(fault == "sigkill" ? fault : "crash");
  }
  void add_reset() { add_row("reset", {Step("reset", "it")}); }
  void add_drop() {
    if (service_ == nullptr || !is_under_load() || !point_.caller.empty()) return;
    add_row("drop", {Table::step("drop", "it", t_.failover)});
  }

  /// The other threads act as if the call had been made, and then it never is.
  void add_stall() {
    Experiment& row = add_row("stall and crash", {Table::step("stall", "it", 20_ms),
                                                  kill("crash").led_by("after", "over stall")});
    if (point_.is_on_disk()) row.second_restart = second_restart("crash");
  }

  /// If the server goes on working, the audit makes the quorum depend on it.
  void add_damage() {
    if (t_.scenario.promise.survives.value_or(0) == 0)
      return void(t_.omissions.insert("damaged files (they need `promise.survives: 1`)"));
    // n2 lags and n3 is down, so only the damaged server has the latest writes. The audit cannot
    // arrange that, because the others have repaired it by then.
    const NodeNames names = t_.scenario.node_names();
    std::vector<Step> before = {Table::step("isolate", names({2}), t_.failover * 4),
                                Table::step("crash", names({3}), t_.failover * 4).at(1_s)};
    if (t_.scenario.nodes != 3 || t_.scenario.promise.faults != detail::PromisedFaults::kAll)
      before.clear();
    const auto add = [&](const char* fault, std::string_view unit, std::string_view size) {
      std::vector<Step> steps = before;
      steps.push_back(Step(fault, before.empty() ? "random" : names({1}))
                          .with("file", point_.subject)
                          .with(unit, size)
                          .with("for", Table::kBlink));
      t_.rows.push_back({Table::List::kOthers, "damaged: " + point_.subject, fault,
                         std::move(steps), Experiment::Place::kLast});
    };
    add("truncate_file", "bytes", "100");
    add("corrupt_file", "bits", "8");
  }

  Experiment& add_row(std::string_view fault, std::vector<Step> steps) {
    Step& first = steps[0] = steps[0].led_by("wait", approach_.wait);
    if (approach_.occurrences > 1)
      first = first.led_by("occurrence", Range<std::uint64_t>{1, approach_.occurrences});
    first = first.led_by("after", trigger_at(point_));
    if (approach_.delay) first = first.at(*approach_.delay);
    steps.insert(steps.begin(), approach_.steps.begin(), approach_.steps.end());
    if (is_recovery() && !t_.is_promised(steps)) confine_to(node_, t_.scenario, steps);
    Experiment row = {Table::main_path_if(approach_.is_main_path), approach_.label + point_.text,
                      std::string(fault), std::move(steps)};
    if (approach_.way == Approach::Way::kFirstUse) row.place = Experiment::Place::kFirst;
    row.occurrences = is_under_load() ? 0 : approach_.occurrences;
    return t_.rows.emplace_back(std::move(row));
  }

  Table& t_;
  PointName point_;
  NodeId node_;
  const ServiceSpec* service_;
  Approach approach_;
};

/// That includes the calls of the load, those that a service makes on first use after each start,
/// and the files that the load changes at least a quarter as often as any other.
bool is_on_main_path(const ExperimentTable& t, const Pilot::Point& point) {
  using enum Pilot::Context;
  const PointName name(point.name);
  if (name.call == PointName::Call::kRequest && point.context == kRecovery) {
    return std::ranges::none_of(t.pilot.points, [&](const Pilot::Point& p) {
      return p.name == point.name && (p.context == kBoot || p.context == kLoad);
    });
  }
  if (name.call == PointName::Call::kRequest) return point.context <= kLoad;
  if (point.context != kLoad || !name.caller.empty() || !name.is_on_disk()) return false;
  std::uint64_t own = 0, most = 1;
  for (const Pilot::Point& p : t.pilot.points) {
    if (p.context != kLoad || !PointName(p.name).is_on_disk() || t.is_dependency(p.node)) continue;
    most = std::max(most, p.count);
    if (PointName(p.name).subject == name.subject) own = std::max(own, p.count);
  }
  return own * 4 >= most;
}

/// A kill leaves the same files until the next change, and a power failure until the next sync. Of
/// such points, the last one gets the row. Only unsynced data can be torn.
std::set<std::string_view> redundant_faults(const Pilot& pilot, const Pilot::Point& point) {
  using enum PointName::Call;
  const PointName name(split_at_caller(point.name).first);
  const std::string wanted = (name.call == kSync ? "after " : "") + name.text;
  std::set<std::string_view> faults;
  for (const Pilot::Point& p : pilot.points) {
    if (p.name != wanted || p.context != point.context || p.action != point.action) continue;
    if (p.has_successor && (name.call == kSync || name.call == kTruncated))
      faults.insert("sigkill");
    if (p.has_successor && (name.call == kWrite || name.call == kReturn)) faults.insert("crash");
    if (p.is_synced && name.call != kSync) faults.insert("torn_write");
  }
  return faults;
}

Approach approach_to(const ExperimentTable& t, const Pilot::Point& point) {
  using enum Approach::Way;
  Approach approach = {kFirstUse, "first use: ", {}, Duration{}};
  if (point.context == Pilot::Context::kLoad) {
    constexpr std::uint64_t kMostPerSecond = 8;
    const auto seconds =
        static_cast<std::uint64_t>(std::max(t.pilot.load, 1_s).count() / (1_s).count());
    // A seed may have fewer clients than the pilot run.
    return {.wait = point.longest_gap * 3 + 4_s,
            .occurrences = std::min(point.count / seconds, kMostPerSecond)};
  }
  if (point.context == Pilot::Context::kAction) {
    // As in the pilot run, because the command may have an effect on only one of the servers.
    approach = {
        kSteps, "during " + point.action + ": ", {ExperimentTable::action(point.action, "all")}};
  } else if (point.context == Pilot::Context::kRecovery) {
    // A server that has been away for a while must also catch up.
    const Duration away = t.is_cluster() ? t.failover : ExperimentTable::kBlink;
    const ExperimentStep crash("crash", t.scenario.node_names()(point.node));
    approach = {kRecovery, "recovering: ", {crash.with("for", away)}, away};
  }
  approach.wait = point.last * 2 + 2_s;
  approach.occurrences = point.count;
  return approach;
}

}  // namespace

void add_point_experiments(ExperimentTable& table) {
  using enum Pilot::Context;
  // A call precedes its stacks, of which its rows mostly strike the commonest one.
  std::vector<Pilot::Point> points = table.pilot.points;
  std::ranges::stable_sort(points, {}, [](const Pilot::Point& p) {
    const bool has_stack = !PointName(p.name).caller.empty();
    return std::tuple(p.context != kLoad, p.context, has_stack, has_stack ? ~p.count : 0);
  });
  KnownPoints known;
  std::set<std::tuple<Pilot::Context, std::string, std::string>> calls_with_stack;
  for (const Pilot::Point& point : points) {
    if (point.context == kBoot) continue;
    std::optional<std::string> name = known.novelty_of(point.name, point.context == kRecovery);
    known.add(point);
    const std::string call(split_at_caller(point.name).first);
    if (call == point.name) name = call;
    else if (calls_with_stack.emplace(point.context, point.action, call).second) continue;
    if (!name || name->empty()) continue;
    Approach approach = approach_to(table, point);
    approach.is_main_path = is_on_main_path(table, point);
    approach.redundant = redundant_faults(table.pilot, point);
    PointRows(table, *name, point.node, std::move(approach)).add();
  }
}

/// Either the context's faults or the amount of load may have led to the point. Its rows repeat
/// those faults, and wait for that much load if they turn out not to suffice.
std::vector<Experiment> experiments_at(const Scenario& scenario, const Pilot& pilot,
                                       const Experiment& context, const Discovery& found,
                                       const std::string& name) {
  constexpr int kMostDepth = 2;
  ExperimentTable t(scenario, pilot);
  using Place = Experiment::Place;
  // A step that followed a race would meet another order.
  if (context.place == Place::kEarly || context.place == Place::kLast ||
      context.depth == kMostDepth)
    return {};
  // A run reaches a date only once, and a skip by a length leads to most of the same points.
  if (context.date && context.date != Experiment::kAfterAllDates) return {};
  if (!found.node || found.node.value > scenario.servers() + 1) return {};
  const PointName point(name);
  const bool is_log = point.call == PointName::Call::kLog;
  const Duration patience = is_log ? Duration{} : std::min(found.load * 3 / 2 + 2_s, 60_s);
  Approach approach = {
      .way = found.is_recovering ? Approach::Way::kRecovery : Approach::Way::kSteps,
      .wait = found.last * 3 / 2 + 2_s};
  if (found.faults > 0) {
    approach.label = fmt::format("after {} ({}): ", context.fault, context.trigger);
    for (std::size_t i = 0, faults = 0; faults < found.faults && i < context.steps.size(); ++i)
      faults += approach.steps.emplace_back(context.steps[i]).is_audit() ? 0U : 1U;
    // A new file is most often due to the load, so its first wait already allows for some.
    if (point.is_on_disk() && !found.is_recovering)
      approach.wait = std::max(approach.wait, std::min(patience, 20_s));
    if (point.call == PointName::Call::kRequest) approach.wait = std::max(approach.wait, patience);
  } else if (found.is_recovering || is_log) {
    return {};
  } else {
    approach.label = "after more load: ";
    approach.wait = patience;
  }
  approach.occurrences = is_log ? 1 : found.count;
  PointRows(t, name, found.node, approach).add();
  for (Experiment& row : t.rows) {
    row.depth = context.depth + 1;
    if (!approach.steps.empty() && context.place == Place::kFirst) row.place = context.place;
    if (!approach.steps.empty()) row.date = context.date;
    if (!found.is_recovering || point.is_on_disk()) row.patience = patience * 2;
  }
  return std::move(t.rows);
}

std::string Discovery::encode() const {
  return fmt::format("{} {:d} {} {} {} {} {}{}#{} {}", node.value, is_recovering, faults, count,
                     last.count(), load.count(), build, like ? fmt::format("@{}", *like) : "",
                     conditions, name);
}

std::optional<Discovery> Discovery::decode(const std::string& text) {
  Discovery d;
  std::int64_t last = 0, load = 0;
  std::istringstream in(text);
  in >> d.node.value >> d.is_recovering >> d.faults >> d.count >> last >> load >> d.build;
  if (in.peek() == '@') in.ignore() >> d.like.emplace();
  if (in.peek() == '#') in.ignore() >> d.conditions;
  d.last = std::clamp(Duration(last), 0_s, 3600_s);
  d.load = std::clamp(Duration(load), 0_s, 3600_s);
  return std::getline(in.ignore(), d.name) ? std::optional(d) : std::nullopt;
}

}  // namespace seedbed::servers
