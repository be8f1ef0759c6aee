#include "sim/programs/servers/checks/cluster_checks.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/checks/outage_log.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/implied.h"

namespace seedbed::servers {

namespace {

constexpr const char* kDutyToAdd = "added a member";
constexpr const char* kDutyToRemove = "removed a member";

bool is_check_of_final_reads(const CheckOutcome& outcome) {
  return std::visit(
      [](const auto& o) {
        return o.kind == "history" && (o.name == "elements" || o.name == "sum");
      },
      outcome);
}

/// The checks of the final reads call an element lost even if only one member lacks it, so a
/// divergence replaces their failure. It follows the other checks of the history.
void add_replicas(const Scenario& s, CheckOutcome replicas, std::vector<CheckOutcome>& outcomes) {
  const auto is_expected = [&](const CheckResult& other) {
    return s.expects_violation_of(other.name);
  };
  const std::vector own = {unless_implied(s, std::move(replicas), outcomes, is_expected)};
  auto place = std::ranges::find_if(outcomes, is_check_of_final_reads);
  if (place != outcomes.end())
    *place = unless_implied(s, *place, own, [](const CheckResult&) { return true; });
  outcomes.insert(place, own.front());
}

std::string_view advice_on(const ClusterRecord& record, const MemberChange& change) {
  if (change.stuck) return "it is stuck";
  if (!change.is_owed)
    return "it may be refused with a lost member, a persistent fault or `recovery: none`";
  const auto usual = record.usual_lengths.find(change.adds);
  if (usual != record.usual_lengths.end() && !usual->second)
    return "it fails without faults too, so the command may be wrong";
  return "its recovery time was not over, so raise `duration`, or end the other faults sooner";
}

}  // namespace

void add_cluster_evidence(const Run& run, const ServerJournal& journal,
                          verdict::ApplicationEvidence& evidence) {
  const ClusterRecord& record = journal.cluster;
  evidence.replicas = record.audit.replicas, evidence.views = record.audit.views;
  if (record.audit.stage != ReplicaAudit::Stage::kOver || run.stopped_early())
    evidence.replicas = evidence.views = {std::string(verdict::kStoppedEarly)};
  for (const MemberChange& change : record.changes) {
    verdict::DeclaredDuty& duty = evidence.member_changes.emplace_back();
    duty.what = change.adds ? kDutyToAdd : kDutyToRemove;
    if (change.has_succeeded) continue;
    if (!evidence.stuck_change) evidence.stuck_change = change.stuck;
    const verdict::Disturbance fault = detail::disturbances_of(run).faults.at(change.record);
    duty.why_unmet =
        fmt::format("`{}` of {} at {} did not succeed in time{}{}\n{}{}", fault.name,
                    run.world().names()(change.member), verdict::rounded_text(fault.from - Time{}),
                    change.error.empty() ? "" : "; in the last attempt, ", change.error,
                    advice_on(record, change), log_of_member(run.world(), change.member));
  }
}

void add_cluster_outcomes(const Run& run, const ApplicationCase& application,
                          std::vector<CheckOutcome>& outcomes) {
  const Scenario& s = run.scenario();
  // A check that the scenario lists is unknown if it has nothing to examine.
  const auto omit = [&](std::string_view check, const char* reason) {
    if (s.names(check)) outcomes.emplace_back(NotChecked{std::string(check), "run", reason});
  };
  if (has_replicas(s)) add_replicas(s, application.outcome_of(verdict::kReplicas), outcomes);
  else omit(verdict::kReplicas, "it needs several servers, and a workload that can read them");
  if (has_view(s)) outcomes.push_back(application.outcome_of(verdict::kViews));
  else omit(verdict::kViews, "it needs `with.view`");
  if (application_of(application.evidence()).member_changes.empty())
    omit(verdict::kMemberChanges, "no member was added or removed");
  else outcomes.push_back(application.outcome_of(verdict::kMemberChanges));
  const std::string absence = note_on_absent_members(run);
  for (CheckOutcome& outcome : outcomes) {
    auto* const check = std::get_if<CheckResult>(&outcome);
    if (check == nullptr || absence.empty() || check->verdict == Verdict::kPass) continue;
    (check->violations.empty() ? check->note : check->violations.front().message) += '\n' + absence;
  }
  quote_log_of_outage(run, outcomes);
}

std::vector<verdict::DeclaredDuty> cluster_duties(const Run& run) {
  const Scenario& s = run.scenario();
  const ServerJournal journal = server_journal(run.world());
  const auto with = bind_parameters<Parameters>(s.parameters);
  std::vector<verdict::DeclaredDuty> duties;
  const auto add = [&](const FaultInfo& fault, const char* what, bool is_met) {
    const auto excludes = [&](const SwarmItem& item) {
      return std::ranges::count(item.without, fault.name) +
                 std::ranges::count(item.without, "faults") >
             0;
    };
    if (std::ranges::none_of(s.swarm, excludes))
      duties.push_back({what, is_met ? "" : fmt::format("no `{}` has been completed", fault.name)});
  };
  const auto has_changed = [&](bool adds) {
    return std::ranges::any_of(journal.cluster.changes, [&](const MemberChange& change) {
      return change.adds == adds && change.has_succeeded;
    });
  };
  const auto is_upgraded = [](const ServerRecord& server) {
    return std::ranges::any_of(server.upgrades, &Upgrade::is_next_version);
  };
  const bool can_remove = with.remove_member && s.nodes > 1;
  if (with.add_member && (s.spares > 0 || can_remove))
    add(kAddMember, kDutyToAdd, has_changed(true));
  if (can_remove) add(kRemoveMember, kDutyToRemove, has_changed(false));
  if (with.upgrade) {
    add(kUpgrade, "upgraded all members",
        std::ranges::count_if(journal.servers, is_upgraded) >= s.nodes);
  }
  return duties;
}

}  // namespace seedbed::servers
