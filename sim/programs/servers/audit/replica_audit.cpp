#include "sim/programs/servers/audit/replica_audit.h"

#include <algorithm>
#include <set>

#include "sim/audit/auditor.h"
#include "sim/interfaces/adapter.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/extension.h"

namespace seedbed::servers {

namespace {

std::string why_members_are_not_asked(const Run& run) {
  const Scenario& s = run.scenario();
  if (s.workload && (!s.workload->listed.empty() || s.workload->operations))
    return "the clients have a script, or a fixed number of operations";
  if (detail::disturbances_of(run).persistent.exist()) return "a fault persists";
  const bool recovers =
      runs_commands(s.workload) ? s.workload->suite->must_recover : s.promise.recovers;
  return recovers ? why_no_recovery(run) : "`promise: { recovery: none }` is set";
}

/// Under the weaker models, two servers may order concurrent writes differently for ever.
bool promises_convergence(const Scenario& s) {
  return s.workload->kind != &kKvWorkload || s.names(verdict::kReplicas) ||
         judges_clients_by(s, "linearizable") || judges_clients_by(s, "eventual");
}

class MemberInquiry {
 public:
  MemberInquiry(Run& run, ServerJournal& journal)
      : run_(run),
        scenario_(run.scenario()),
        world_(run.world()),
        journal_(journal),
        audit_(journal.cluster.audit),
        now_(world_.now()) {}

  void advance() {
    constexpr Duration kMargin = 50_ms;  // It allows for the clocks of the clients.
    if (audit_.stage == Stage::kNotBegun && !has_replicas(scenario_) && !has_view(scenario_))
      return enter(Stage::kOver);
    const bool have_read = are_clients_idle() && now_ >= scenario_.final_reads_at() + kMargin;
    if (audit_.stage == Stage::kNotBegun && (have_read || now_ >= scenario_.end()))
      ask(Stage::kAsking);
    if (audit_.stage == Stage::kPausing && now_ >= next_round()) ask(Stage::kAsking);
    if (audit_.stage == Stage::kAsking && has_all_answers()) end_round();
    if (audit_.stage == Stage::kRereading && now_ >= audit_.since + kMargin &&
        (are_clients_idle() || now_ >= audit_.since + kLongestRead))
      reread();
    if (audit_.stage != Stage::kOver && now_ >= audit_.wakes_at)
      run_.wake_at(audit_.wakes_at = now_ + kMargin);
  }

  std::optional<bool> compare_early() {
    if (audit_.stage == Stage::kNotBegun) ask(Stage::kAskingEarly);
    if (audit_.stage == Stage::kOver) return true;
    if (!has_all_answers()) return std::nullopt;
    audit_.stage = Stage::kOver;
    return collect_answers();
  }

 private:
  using Stage = ReplicaAudit::Stage;
  using Question = ReplicaAudit::Question;
  static constexpr Duration kLongestRead = 120_s;
  /// A stale connection, or a write whose outcome was unknown, can each spoil one round.
  static constexpr std::uint32_t kLeastRounds = 3;
  static constexpr std::size_t kMostKeys = 64;

  bool are_clients_idle() const {
    return runs_commands(scenario_.workload) ||
           world_.history().completions() == world_.history().invocations();
  }
  Time deadline() const {
    return std::max(scenario_.clients_stop(), end_of_faults(run_)) +
           recovery_time(run_).value_or(Duration{});
  }
  /// The pauses grow with the wait, but one round falls on the deadline.
  Time next_round() const {
    const Duration pause = std::clamp((audit_.since - scenario_.final_reads_at()) / 4, 200_ms, 5_s);
    return audit_.deadline > audit_.since ? std::min(audit_.since + pause, audit_.deadline)
                                          : audit_.since + pause;
  }
  void enter(Stage stage) { audit_.stage = stage, audit_.since = now_; }

  void ask(Stage stage) {
    const bool asks_for_views = has_view(scenario_);
    if (!asks_for_views && !has_replicas(scenario_)) return enter(Stage::kOver);
    audit_.views = audit_.replicas = {why_members_are_not_asked(run_)};
    if (!audit_.views.why_not_read.empty()) return enter(Stage::kOver);
    const bool reads = has_replicas(scenario_) && promises_convergence(scenario_);
    if (!reads) audit_.replicas.why_not_read = "no model under `check:` promises convergence";
    audit_.deadline = deadline();
    audit_.questions.clear();
    const verdict::Evidence evidence = evidence_of(run_, {});
    for (NodeId n{1}; n.value <= world_.servers(); ++n.value) {
      if (!world_.is_up(n) || !is_compared(n)) continue;
      const bool is_whole = !evidence.server(n).is_harmed;
      if (asks_for_views) ask_for_view(n, is_whole);
      if (reads && may_call(n)) ask_for_data(n, is_whole);
    }
    ++audit_.rounds;
    enter(stage);
  }

  /// The fault `join` only boots a spare, so the scenario must say that it has become a member.
  bool is_compared(NodeId n) const {
    if (!world_.is_member(n)) return false;
    if (n.value <= scenario_.nodes || journal_.cluster.added.contains(n)) return true;
    const bool is_named =
        scenario_.workload && std::ranges::count(scenario_.workload->servers, n) > 0;
    return !detail::has_drawn_faults(scenario_) && (is_named || must_all_serve());
  }
  bool may_call(NodeId n) const {
    const std::vector<NodeId>& named = scenario_.workload->servers;
    return named.empty() || std::ranges::count(named, n) > 0;
  }
  bool must_all_serve() const { return scenario_.promise.serving == PromisedServers::kAll; }

  void ask_for_view(NodeId n, bool is_whole) {
    const Ticket ticket = ++journal_.cluster.last_ticket;
    audit_.questions.push_back({ticket, n, true, is_whole, is_whole});
    world_.inject(n, ServiceId{}, RunClusterCommand{ticket});
  }

  /// A server's own client has a connection to it.
  void ask_for_data(NodeId n, bool is_whole) {
    const std::uint32_t clients = scenario_.workload->clients;
    NodeId client;
    for (std::uint32_t i = 0; i < clients && !client; ++i) {
      const NodeId candidate{world_.servers() + 1 + (n.value - 1 + i) % clients};
      if (world_.is_up(candidate)) client = candidate;
    }
    ReadReplica read = {++journal_.cluster.last_ticket, n, {}, scenario_.workload->timeout};
    if (scenario_.workload->kind == &kKvWorkload) {
      read.keys = world_.history().used_keys();
      read.keys.resize(std::clamp<std::size_t>(read.keys.size(), 1, kMostKeys));
    }
    if (!client) return;
    // Whether a server that has served must go on doing so is for the check `serving` to decide.
    const bool may_be_passive =
        scenario_.promise.serving == PromisedServers::kAny || journal_.of(n).served == 0;
    const bool must_answer = is_whole && must_all_serve();
    audit_.questions.push_back(
        {read.ticket, n, false, must_answer || (is_whole && !may_be_passive), must_answer});
    world_.inject(client, kAdapterService, std::move(read));
  }

  bool has_all_answers() const {
    return std::ranges::all_of(audit_.questions, [&](const Question& q) {
      const Duration limit = q.is_view ? RunClusterCommand::kTimeout + 1_s : kLongestRead;
      return journal_.cluster.answers.contains(q.ticket) || now_ >= audit_.since + limit;
    });
  }

  /// Returns whether all awaited members have answered, and all answers agree.
  bool collect_answers() {
    bool is_complete = true;
    for (const Question& q : std::exchange(audit_.questions, {})) {
      MemberAnswer answer =
          journal_.cluster.collect(q.ticket).value_or(MemberAnswer{.error = "it did not respond"});
      is_complete &= answer.facts || !q.is_awaited;
      (q.is_view ? audit_.views : audit_.replicas)
          .members.push_back({q.member, q.must_answer, std::move(answer.facts), answer.error});
    }
    const bool have_same_data = agree(audit_.replicas), have_same_views = agree(audit_.views);
    return is_complete && have_same_data && have_same_views;
  }

  /// The journal is copied often, so it keeps only facts that differ.
  bool agree(verdict::MemberReadings& readings) const {
    readings.waited = audit_.since - scenario_.clients_stop();
    const verdict::MemberReading::Facts* first = nullptr;
    for (const verdict::MemberReading& reading : readings.members) {
      if (!reading.facts) continue;
      if (first == nullptr) first = &*reading.facts;
      if (*first != *reading.facts) return false;
    }
    for (verdict::MemberReading& reading : readings.members) {
      if (reading.facts) reading.facts->clear();
    }
    return true;
  }

  void end_round() {
    const bool is_last = audit_.rounds >= kLeastRounds && audit_.since >= audit_.deadline;
    const bool have_agreed = collect_answers();
    if (!have_agreed && !is_last) return enter(Stage::kPausing);
    if (has_replicas(scenario_) && (audit_.rounds > 1 || did_final_reads_differ())) reread();
    else enter(Stage::kOver);
  }

  bool did_final_reads_differ() const {
    if (!is_set_or_counter(scenario_)) return false;
    std::set<std::string_view> results;
    for (const Operation& op : world_.history().operations()) {
      const bool is_final = op.invoked_at + scenario_.settle / 4 > scenario_.final_reads_at();
      if (is_final && op.completion == Completion::kOk) results.insert(op.answered);
    }
    return results.size() > 1;
  }

  /// The checks of the history take the last two rounds of reads for the final ones.
  void reread() {
    const bool can_reread =
        world_.prototype({world_.servers() + 1}).handles(kPayloadType<ReadBack>);
    if (audit_.rereads++ == 2 || !can_reread) return enter(Stage::kOver);
    detail::Auditor::of(run_).repeat_final_reads(run_);
    enter(Stage::kRereading);
  }

  Run& run_;
  const Scenario& scenario_;
  World& world_;
  ServerJournal& journal_;
  ReplicaAudit& audit_;
  Time now_;
};

}  // namespace

void advance_replica_audit(Run& run, ServerJournal& journal) {
  if (run.world().now() < run.scenario().final_reads_at() ||
      journal.cluster.audit.stage == ReplicaAudit::Stage::kOver)
    return;
  MemberInquiry(run, journal).advance();
}

std::optional<bool> compare_members_early(Run& run, ServerJournal& journal) {
  return MemberInquiry(run, journal).compare_early();
}

}  // namespace seedbed::servers
