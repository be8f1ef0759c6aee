// The experiments at the points that the pilot run, or an earlier experiment, has reached.
#include <fmt/format.h>

#include <map>
#include <sstream>
#include <tuple>

#include "sim/scenario/forms/aliases.h"
#include "sim/servers/search/experiment_table.h"
#include "sim/servers/search/point.h"
#include "sim/servers/traffic/forgery.h"

namespace seedbed::detail {

namespace {

/// How a run gets to a point.
struct Approach {
  Experiment::Family family = Experiment::Family::kLoad;
  std::string label = {};                  // It precedes the point's name.
  std::vector<ExperimentStep> steps = {};  // They precede the wait for the point.
  std::optional<Duration> delay = {};      // From the last of them to that wait.
  Duration wait = {};
  Duration length = {};  // An estimate of the time until the point.
  bool is_recovery = false;
  Range<std::uint64_t> occurrence = {1, 1};
  std::string suffix = {};  // It tells the rows of single occurrences apart.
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
      if (is_application(t_.scenario) && !approach_.is_recovery) add_request_faults();
    } else if (service_ != nullptr && t_.is_dependency(*service_)) {
      if (!point_.caller.empty()) return;
      // A client that loses the reply to its commit is part of the application.
      if (is(Call::kSync) && is_under_load()) add_reset(Rank::kOther);
      if (is(Call::kReply) && is_under_load()) add_reset(Rank::kPromising);
      if (is(Call::kReply)) add_drop();
    } else if (is(Call::kSend) || is(Call::kReply)) {
      if (!approach_.is_recovery) add_network_faults();
    } else if (is(Call::kLog)) {
      // An application's log tells its steps.
      const bool is_telling = is_application(t_.scenario) && approach_.steps.empty();
      add_kill(is_telling ? Rank::kPromising : Rank::kLeast, "terminate");
    } else if (is(Call::kTruncated)) {
      add_kill(Rank::kPromising, "terminate");  // A power failure would mostly undo it.
    } else if (is(Call::kAssert)) {
      add_kill(Rank::kPromising, "terminate");
      add_kill(Rank::kPromising, "crash");
      add_stall();
    } else {
      add_disk_faults();
    }
  }

 private:
  using Call = PointName::Call;
  using Family = Experiment::Family;
  using Rank = Experiment::Rank;
  using Step = ExperimentStep;
  using Table = ExperimentTable;

  static constexpr std::string_view kReads[] = {"GET",  "HEAD", "SELECT", "BEGIN",
                                                "SHOW", "PING", "INFO"};

  bool is(Call call) const { return point_.call == call; }
  bool is_under_load() const { return approach_.family == Family::kLoad; }
  static Rank promising_if(bool holds) { return holds ? Rank::kPromising : Rank::kOther; }
  static std::string trigger_at(const PointName& point) {
    return fmt::format(R"(reaches "{}")", point.pattern());
  }
  static Step kill(std::string_view fault) { return Table::step(fault, "it", Table::kBlink); }

  void add_disk_faults() {
    add_kill(Rank::kPromising, is(Call::kReturn) || is(Call::kWrite) ? "crash" : "torn_write");
    if (is(Call::kReturn)) return;
    add_kill(promising_if(!is(Call::kSync)), "terminate");
    add_kill(Rank::kOther, is(Call::kWrite) ? "torn_write" : "crash");
    if (approach_.is_recovery) return;
    if (t_.scenario.nodes > 1 && t_.may_fail_together() && is(Call::kSync))
      add_row(Rank::kOther, "crash of all", t_.total_failure("crash"));
    if (is(Call::kSync) || is(Call::kWrite)) add_stall();
    if (is(Call::kSync)) add_failed_sync();
    if (is(Call::kWrite) || is(Call::kAllocate)) add_full_disk();
    if (is(Call::kWrite) && approach_.steps.empty() && point_.caller.empty() &&
        t_.may_damage_files())
      add_damage();
  }

  /// What a server does wrong after an error may show only if its memory is lost soon.
  static Step later_crash() { return kill("crash").at(Range<Duration>{100_ms, 700_ms}); }

  void add_failed_sync() {
    const Step error = Step("disk_error", "it")
                           .with("chance", "100%")
                           .with("for", 30_ms)
                           .with("ends_after", R"(reaches "sync ")");
    add_row(Rank::kPromising, "failed sync", {error, later_crash()}).second_restart = {
        kill("crash")};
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
    add_row(Rank::kPromising, "failed last sync", {error, crash});
  }

  /// Small appends still fit into their block, so it takes many of them until one fails.
  void add_full_disk() {
    const Duration length = is_under_load() ? 3_s : 100_ms;
    const Step crash =
        is_under_load() ? kill("crash").at(Table::around(length + 1_s)) : later_crash();
    add_row(promising_if(is(Call::kWrite)), "full disk",
            {Table::step("disk_full", "it", length), crash}, length)
        .second_restart = {kill("crash")};
  }

  void add_network_faults() {
    add_kill(promising_if(is_application(t_.scenario)), "terminate");
    add_reset(promising_if(is_application(t_.scenario)));
    add_drop();
    if (is(Call::kReply)) add_kill(Rank::kPromising, "crash");
    if (t_.scenario.nodes == 1) return;
    add_row(Rank::kPromising, "pause", {Table::step("pause", "it", t_.failover * 3)},
            t_.failover * 3);
    if (service_ == nullptr || service_->count == 1 || !is_under_load()) return;
    add_row(Rank::kPromising, "long pause",
            {Step("pause", "it").with("for", Range<Duration>{12_s, 16_s})}, 14_s);
  }

  Step on_request(std::string_view fault) const {
    return Step(fault, point_.subject).with("on", point_.callee);
  }
  void add_request_row(Rank rank, std::string_view name, const Step& step, Duration length = {}) {
    Experiment& row = add_row(rank, name, {step}, length);
    if (!is_under_load()) return;
    row.family = Family::kRequest;
    if (rank == Rank::kPromising) row.rank = Rank::kBasic;
  }

  /// The node of such a point is the caller.
  void add_request_faults() {
    const std::string& route = point_.subject;
    const auto add_fault = [&](Rank rank, std::string_view fault) {
      add_request_row(rank, fault, on_request(fault));
    };
    // It hardly matters whether a read has taken effect.
    const bool may_change = std::ranges::none_of(
        kReads, [&](std::string_view read) { return traffic::matches_route(read, route); });
    // Nor is the outcome in doubt within a transaction, which the broken connection rolls back.
    add_fault(promising_if(may_change && !point_.is_in_transaction), "lose_reply");
    if (node_.value > t_.scenario.nodes) return;
    // The clients of databases rely on the server's timeouts, and on the framing of its protocol.
    if (is_http_or_grpc()) {
      add_fault(Rank::kPromising, "hang_request");
      add_fault(promising_if(!may_change), "truncate_reply");
    }
    if (route == "MAIL") add_fault(Rank::kPromising, "hang_request");
    add_errors(may_change);
    if (!may_change) return;
    add_fault(Rank::kOther, "lose_request");
    add_fault(promising_if(route.find(" /") != route.npos), "fail_request");
    const Duration delay = t_.pilot.timeout + 1_s;
    add_request_row(Rank::kOther, "delay_reply",
                    on_request("delay_reply").with("by", delay).with("for", delay), delay);
    add_kill(Rank::kPromising, "terminate");
  }

  bool is_http_or_grpc() const { return point_.subject.find('/') != std::string::npos; }

  /// Each kind of error takes its own path through the caller, and that path may leak.
  void add_errors(bool may_change) {
    const auto add_many = [&](Rank rank, const std::string& name, const Step& step) {
      if (!is_under_load()) return;  // The request is too rare.
      add_request_row(rank, "repeated " + name, step.with("times", "20").with("confirm", "160"),
                      2_s);
    };
    const auto error = [&](const std::string& status) {
      return on_request("fail_request").with("status", status);
    };
    add_many(promising_if(!point_.is_in_transaction), "lose_request", on_request("lose_request"));
    if (is_http_or_grpc()) {
      add_request_row(Rank::kOther, "429", error("429"));
      add_many(Rank::kPromising, "503", error("503"));
      add_many(Rank::kLeast, "hang_request", on_request("hang_request"));
    }
    const auto seen = std::ranges::find(t_.pilot.points, point_.text, &Pilot::Point::name);
    if (seen == t_.pilot.points.end() || seen->error.empty()) return;
    if (is_http_or_grpc()) return add_request_row(Rank::kOther, seen->error, error(seen->error));
    if (!may_change || !traffic::can_be_refused(point_.subject)) return;
    add_request_row(Rank::kPromising, seen->error, error(seen->error));
    add_many(Rank::kOther, seen->error, error(seen->error));
  }

  void add_kill(Rank rank, std::string_view fault) {
    Experiment& row = add_row(rank, fault, {kill(fault)});
    if (point_.is_on_disk()) row.second_restart = {kill(fault == "terminate" ? fault : "crash")};
  }
  void add_reset(Rank rank) { add_row(rank, "reset", {Step("reset", "it")}); }
  void add_drop() {
    if (service_ == nullptr || !is_under_load() || !point_.caller.empty()) return;
    add_row(Rank::kPromising, "drop", {Table::step("drop", "it", t_.failover)}, t_.failover);
  }

  /// The other threads act as if the call had been made, and then it never is.
  void add_stall() {
    Experiment& row =
        add_row(Rank::kPromising, "stall and crash",
                {Table::step("stall", "it", 20_ms), kill("crash").led_by("after", "over stall")});
    if (point_.is_on_disk()) row.second_restart = {kill("crash")};
  }

  /// A quorum then depends on the damaged server.
  void add_damage() {
    const NodeNames names = t_.scenario.node_names();
    const Step cut = Table::step("isolate", names({2}), t_.failover * 4);
    const Step crash = Table::step("crash", names({3}), t_.failover * 4).at(1_s);
    const auto add = [&](const char* fault, std::string_view unit, std::string_view size) {
      const Step damage = Step(fault, names({1})).with("file", point_.subject).with(unit, size);
      t_.rows.push_back({Family::kDamage,
                         Rank::kPromising,
                         "damaged: " + point_.subject,
                         fault,
                         {cut, crash, damage.with("for", Table::kBlink)},
                         t_.failover * 6});
    };
    add("truncate_file", "bytes", "100");
    add("corrupt_file", "bits", "8");
  }

  Experiment& add_row(Rank rank, std::string_view fault, std::vector<Step> steps,
                      Duration length = {}) {
    Step& first = steps[0] = steps[0].led_by("wait", approach_.wait);
    if (approach_.occurrence.max > 1) first = first.led_by("occurrence", approach_.occurrence);
    first = first.led_by("after", trigger_at(point_));
    if (approach_.delay) first = first.at(*approach_.delay);
    steps.insert(steps.begin(), approach_.steps.begin(), approach_.steps.end());
    return t_.rows.emplace_back(
        Experiment{approach_.family, rank, approach_.label + point_.text + approach_.suffix,
                   std::string(fault), std::move(steps), approach_.length + length,
                   is(Call::kLog) ? "the log" : point_.subject});
  }

  Table& t_;
  PointName point_;
  NodeId node_;
  const ServiceSpec* service_;
  Approach approach_;
};

constexpr std::uint64_t kMostInBurst = 30, kFew = 3;

/// A large program reaches one call along many paths, and each further one is less likely to
/// matter.
void demote_further_stacks(std::span<Experiment> rows, const KnownPoints::Novelty& novelty) {
  using enum Experiment::Rank;
  if (novelty.earlier_stacks <= kFew) return;
  for (Experiment& row : rows) row.rank = row.rank < kOther ? kOther : kLeast;
}

/// Each of a few occurrences gets its own rows. The rows of many draw one of them.
void add_occurrences(ExperimentTable& table, std::string_view name, NodeId node,
                     std::uint64_t count, Approach approach) {
  if (count == 1 || count > kFew || PointName(name).call == PointName::Call::kLog) {
    approach.occurrence = {1, std::min(count, kMostInBurst)};
    return PointRows(table, name, node, std::move(approach)).add();
  }
  for (std::uint64_t n = 1; n <= count; ++n) {
    approach.occurrence = {n, n};
    approach.suffix = fmt::format(" #{}", n);
    PointRows(table, name, node, approach).add();
  }
}

void add_periodic_point(ExperimentTable& t, const Pilot::Point& point) {
  constexpr std::uint64_t kMostPerSecond = 8;
  const auto seconds =
      static_cast<std::uint64_t>(std::max(t.pilot.load, 1_s).count() / (1_s).count());
  // A seed may have fewer clients than the pilot run.
  PointRows(
      t, point.name, point.node,
      {.wait = point.longest_gap * 3 + 4_s,
       .length = point.longest_gap / 2,
       .occurrence = {1, std::clamp<std::uint64_t>(point.count / seconds, 1, kMostPerSecond)}})
      .add();
}

Approach approach_to(const ExperimentTable& t, const Pilot::Point& point) {
  using enum Experiment::Family;
  Approach approach = {kFirstUse, "first use: ", {}, Duration{}};
  if (point.context == Pilot::Context::kAction) {
    // As in the pilot run, because the command may have an effect on only one of the servers.
    approach = {kAction,
                fmt::format("during {}: ", point.action),
                {ExperimentTable::action(point.action, "all")}};
  } else if (point.context == Pilot::Context::kRecovery) {
    // A server that has been away for a while must also catch up.
    const Duration away = t.is_cluster() ? t.failover : ExperimentTable::kBlink;
    const ExperimentStep crash("crash", t.scenario.node_names()(point.node));
    approach = {kRecovery, "recovering: ", {crash.with("for", away)}, away};
    approach.is_recovery = true;
  }
  approach.wait = point.last * 2 + 2_s;
  approach.length = approach.delay.value_or(Duration{}) + point.last;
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
  std::map<std::tuple<Pilot::Context, std::string, std::string>, std::uint64_t> covered_stacks;
  for (Pilot::Point& point : points) {
    if (point.context == kBoot || (point.context == kRecovery && !table.may_overlap_faults()))
      continue;
    std::optional<KnownPoints::Novelty> novelty =
        known.novelty_of(point.name, point.context == kRecovery);
    known.add(point);
    const std::string call(split_at_caller(point.name).first);
    std::uint64_t& covered = covered_stacks[{point.context, point.action, call}];
    if (call == point.name) {
      covered = point.count <= kFew && point.context != kLoad ? kFew : 1;
      novelty = {call};
    } else if (covered > 0) {
      --covered;
      continue;
    }
    if (!novelty || novelty->name.empty()) continue;
    point.name = novelty->name;
    const std::size_t first = table.rows.size();
    if (point.context == kLoad) add_periodic_point(table, point);
    else add_occurrences(table, point.name, point.node, point.count, approach_to(table, point));
    demote_further_stacks(std::span(table.rows).subspan(first), *novelty);
    // A power failure then keeps the later change without the earlier one, and no replica hides it.
    if (!point.overtakes_write || point.context == kRecovery || table.is_cluster()) continue;
    for (Experiment& row : std::span(table.rows).subspan(first))
      row.rank = Experiment::Rank::kBasic;
  }
}

/// Either the context's faults or the amount of load may have led to the point. Its rows repeat
/// those faults, and wait for that much load if they turn out not to suffice.
std::vector<Experiment> experiments_at(const Scenario& scenario, const Pilot& pilot,
                                       const Experiment& context, const Discovery& found,
                                       const KnownPoints::Novelty& novelty) {
  constexpr int kMostDepth = 2;
  ExperimentTable t(scenario, pilot);
  if (scenario.promise.faults == PromisedFaults::kDeployments) return {};
  if (context.family == Experiment::Family::kDamage || context.depth == kMostDepth) return {};
  if (context.looks_for_race()) return {};  // A step that followed it would meet another order.
  // A run reaches a date only once, and a skip by a length leads to most of the same points.
  if (context.date && context.date != Experiment::kAfterAllDates) return {};
  if (!found.node || found.node.value > scenario.servers() + 1) return {};
  const PointName point(novelty.name);
  const bool is_log = point.call == PointName::Call::kLog;
  const Duration patience = is_log ? Duration{} : std::min(found.load * 3 / 2 + 2_s, 60_s);
  Approach approach = {.family = Experiment::Family::kDiscovered,
                       .wait = found.last * 3 / 2 + 2_s,
                       .length = found.last,
                       .is_recovery = found.is_recovering};
  if (found.faults > 0 && t.may_overlap_faults()) {
    approach.label =
        fmt::format("after {} ({}): ", standard_fault_name(context.fault), context.trigger);
    for (std::size_t i = 0, faults = 0; faults < found.faults && i < context.steps.size(); ++i)
      faults += approach.steps.emplace_back(context.steps[i]).is_audit() ? 0U : 1U;
    if (context.family == Experiment::Family::kFirstUse) approach.family = context.family;
    // A new file is most often due to the load, so its first wait already allows for some.
    if (point.is_on_disk() && !found.is_recovering)
      approach.wait = std::max(approach.wait, std::min(patience, 20_s));
    if (point.call == PointName::Call::kRequest) approach.wait = std::max(approach.wait, patience);
  } else if (found.is_recovering || is_log) {
    return {};
  } else if (found.load < pilot.load / 2) {  // The pilot run has had more load than that.
    approach = {Experiment::Family::kFirstUse, "first use: ", {}, Duration{}, patience};
  } else {
    approach.label = "after more load: ";
    approach.wait = patience;
  }
  add_occurrences(t, novelty.name, found.node, is_log ? 1 : found.count, approach);
  demote_further_stacks(t.rows, novelty);
  for (Experiment& row : t.rows) {
    row.depth = context.depth + 1;
    if (!approach.steps.empty()) row.date = context.date;
    if (!found.is_recovering || point.is_on_disk()) row.patience = patience * 2;
  }
  return std::move(t.rows);
}

std::string Discovery::encode() const {
  return fmt::format("{} {:d} {} {} {} {} {}{} {}", node.value, is_recovering, faults, count,
                     last.count(), load.count(), build, like ? fmt::format("@{}", *like) : "",
                     name);
}

std::optional<Discovery> Discovery::decode(const std::string& text) {
  Discovery d;
  std::int64_t last = 0, load = 0;
  std::istringstream in(text);
  in >> d.node.value >> d.is_recovering >> d.faults >> d.count >> last >> load >> d.build;
  if (in.peek() == '@') in.ignore() >> d.like.emplace();
  d.last = std::clamp(Duration(last), 0_s, 3600_s);
  d.load = std::clamp(Duration(load), 0_s, 3600_s);
  return std::getline(in.ignore(), d.name) ? std::optional(d) : std::nullopt;
}

}  // namespace seedbed::detail
