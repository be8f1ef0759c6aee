#include "sim/programs/servers/search/experiment_watch.h"

#include <algorithm>
#include <map>

#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/checks/unstruck.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/search/experiments.h"

namespace seedbed::servers {

namespace {

class WatchOfExperiments final : public detail::ExperimentWatch, public Observer {
 public:
  WatchOfExperiments(Run& run, std::span<const std::string> experiments)
      : run_(run), plan_(run.as_written()->chaos) {
    std::uint32_t episode = 0;
    for (const std::string& text : experiments) {
      Watched& watched = all_.emplace_back();
      watched.episodes.min = ++episode;
      for (const ExperimentStep& step : ExperimentStep::parse(text)) {
        if (step.text(kDuringKey) == kDuringOperation) watched.aimed.push_back(watched.faults);
        ++(step.is_audit() ? episode : watched.faults);
        if (step.has(kSlowStartKey)) watched.slow_service = step.node().find(kSlowStartKey)->text;
      }
      watched.episodes.max = episode;
      for (std::size_t i = 0; i < plan_.size(); ++i) {
        if (watched.has(plan_[i].episode)) watched.entries.push_back(i);
      }
    }
    run.observers().add(*this);
  }
  WatchOfExperiments(const WatchOfExperiments&) = delete;
  WatchOfExperiments& operator=(const WatchOfExperiments&) = delete;
  ~WatchOfExperiments() override { run_.observers().remove(*this); }

  void on_event(std::uint64_t, Time at, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    const Duration passed = at - std::exchange(latest_event_, at);
    if (on_audit && reported_ != journal().episodes.passed)
      reported_ = journal().episodes.passed, on_audit(records_until(nullptr));
    // No fault can strike during the set-up or the final reads.
    if (journal().phases.phase < Phase::kFaults || at > run_.scenario().clients_stop()) return;
    load_ += passed;
    if (payload == nullptr || payload->type != &kPayloadType<programs::Reached>) return;
    for (Watched& watched : all_) {
      if (!watched.has(journal().episodes.number)) continue;
      const auto& [call, name] = static_cast<const programs::Reached*>(payload->object())->point;
      note(watched.points, watched, call, event.node);
      if (name != call) note(watched.stacks, watched, name, event.node);
    }
  }

  std::vector<ExperimentRecord> records(const Result& result) const override {
    return records_until(&result);
  }

 private:
  /// Without the result of the run, the experiments after the latest audit are untried.
  std::vector<ExperimentRecord> records_until(const Result* result) const {
    std::vector<ExperimentRecord> records;
    for (const Watched& watched : all_) {
      ExperimentRecord& record = records.emplace_back();
      if (result == nullptr && watched.episodes.max > reported_) continue;
      record = result != nullptr ? outcome_of(watched, *result) : outcome_after_audit(watched);
      record.strikes = record.outcome > Outcome::kNotStruck ? 1 : 0;
      record.misses = record.outcome == Outcome::kNotStruck ? 1 : 0;
      if (record.outcome > Outcome::kPassed) continue;  // Its sequels would only fail again.
      for (const Discovery& point : watched.discoveries())
        record.discoveries.push_back(point.encode());
    }
    return records;
  }

  using Outcome = ExperimentRecord::Outcome;
  using Points = std::map<std::pair<std::string, bool>, Discovery>;
  struct Watched {
    Range<std::uint32_t> episodes;
    std::uint32_t faults = 0;
    std::vector<std::size_t> entries;  // There is one for each fault that the scenario accepts.
    std::vector<std::size_t> aimed;    // The places in it of those that must meet an operation.
    std::string slow_service;
    Points points, stacks;

    bool has(std::uint32_t episode) const {
      return episodes.min <= episode && episode <= episodes.max;
    }
    std::vector<Discovery> discoveries() const {
      std::vector<Discovery> all;
      for (const Points* kind : {&points, &stacks}) {
        for (const auto& [key, point] : *kind) all.push_back(point);
      }
      // The rows of a call mostly strike its commonest stack, so that one must come first.
      std::ranges::stable_sort(std::span(all).subspan(points.size()), std::greater(),
                               &Discovery::count);
      return all;
    }
  };

  const ServerJournal& journal() const { return run_.world().history().shared<ServerJournal>(); }

  bool is_recovering(NodeId node) const {
    if (node.value > journal().servers.size()) return false;
    const ServerRecord& server = journal().of(node);
    if (server.starts <= 1 || server.started_at < journal().phases.resumed_at) return false;
    if (is_application(run_.scenario())) return !is_available(run_.world(), node);
    return server.last_served < server.started_at;
  }

  void note(Points& points, const Watched& watched, const std::string& name, NodeId node) {
    constexpr std::size_t kMostWithLog = 200, kMost = 500;
    // A fault does the same at each of several lines in a row, such as those of a backtrace.
    const bool is_log = PointName(name).call == PointName::Call::kLog;
    if (std::exchange(was_logging_[node], is_log) && is_log) return;
    const std::pair key(name, is_recovering(node));
    if (points.size() >= (is_log ? kMostWithLog : kMost) && !points.contains(key)) return;
    std::size_t faults = 0;
    Time since = latest_event_;
    for (const FaultRecord& fault : run_.chaos().records()) {
      if (fault.on.empty() || !std::ranges::contains(watched.entries, fault.entry)) continue;
      ++faults;
      since = fault.at;
    }
    const auto [entry, is_new] = points.try_emplace(key);
    Discovery& point = entry->second;
    if (is_new) point = {name, node, key.second, faults, 0, {}, load_};
    // Only the first burst counts, because a later one may have another cause.
    if (point.faults != faults || point.node != node || load_ > point.load + 500_ms) return;
    ++point.count;
    point.last = latest_event_ - since;
  }

  ExperimentRecord outcome_of(const Watched& watched, const Result& result) const {
    // A slow start belongs to the first experiment, although it precedes the episodes.
    const std::uint32_t reached =
        std::max(journal().episodes.number, journal().boot.slow_until > Time{} ? 1U : 0U);
    if (watched.entries.empty() || reached < watched.episodes.min) return {};
    const Verdict verdict =
        result.verdict == Verdict::kFail ? result.verdict : verdict_of_audit(result.checks);
    if (watched.has(reached) && verdict != Verdict::kPass) {
      return {
          .outcome = verdict == Verdict::kFail ? Outcome::kFailed : Outcome::kUndecided,
          .reason = result.first_violation
                        ? result.first_violation->check
                        : std::ranges::find(result.checks, verdict, &CheckResult::verdict)->name};
    }
    return outcome_after_audit(watched);
  }

  ExperimentRecord outcome_after_audit(const Watched& watched) const {
    std::string reason = why_not_struck(watched);
    return {.outcome = reason.empty() ? Outcome::kPassed : Outcome::kNotStruck,
            .reason = std::move(reason)};
  }

  std::string why_not_struck(const Watched& watched) const {
    if (watched.entries.size() < watched.faults) return "the scenario rejects one of its faults";
    for (NodeId n{1}; n.value <= run_.scenario().nodes; ++n.value) {
      if (service_at(run_, n) == watched.slow_service && !journal().of(n).is_start_delayed)
        return "another setting of `with.slow_start` overrides it";
    }
    for (std::size_t i = 0; i < plan_.size() && watched.episodes.min == 1; ++i) {
      if (plan_[i].id == kFaultOfWarmup && !run_.chaos().took_effect(i))
        return "its trigger did not occur";
    }
    for (const std::size_t i : watched.entries) {
      if (std::string why = why_entry_missed(run_, i); !why.empty()) return why;
    }
    for (const std::size_t place : watched.aimed) {
      if (!has_met_operation(watched.entries[place])) return "the operation had already ended";
    }
    return "";
  }

  bool has_met_operation(std::size_t entry) const {
    const std::vector<FaultRecord>& all = run_.chaos().records();
    const auto own = std::ranges::find(all, entry, &FaultRecord::entry);
    SEEDBED_ASSERT(own != all.end(), "a step that has struck has a record");
    const auto is_changing = [&](const MemberChange& change) {
      return all[change.record].at <= own->at &&
             (!change.has_succeeded || own->at <= change.ended_at);
    };
    const auto is_upgrading = [&](const FaultRecord& fault) {
      return (fault.info == &kUpgrade || fault.info == &faults::kRollingRestart) &&
             own->at <= fault.until.value_or(Time::never());
    };
    return std::ranges::any_of(journal().cluster.changes, is_changing) ||
           std::any_of(all.begin(), own, is_upgrading);
  }

  Run& run_;
  const ChaosPlan& plan_;
  std::vector<Watched> all_;
  std::map<NodeId, bool> was_logging_;  // Whether its previous point was a line of its log.
  std::uint32_t reported_ = 0;          // The latest episode that `on_audit` knows of.
  Time latest_event_;
  Duration load_;  // How long the clients have been at work.
};

}  // namespace

std::unique_ptr<detail::ExperimentWatch> watch_experiments(
    Run& run, std::span<const std::string> experiments) {
  if (experiments.empty()) return nullptr;
  return std::make_unique<WatchOfExperiments>(run, experiments);
}

}  // namespace seedbed::servers
