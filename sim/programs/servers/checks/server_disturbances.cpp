#include "sim/programs/servers/checks/server_disturbances.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <ranges>

#include "sim/base/text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::servers {

namespace {

using Reach = verdict::Disturbance::Reach;

void aim(verdict::Disturbance& fault, std::string_view subject, bool has_struck, Reach reach) {
  fault.subject = subject;
  fault.has_struck = has_struck;
  fault.reach = has_struck ? reach : Reach::kNothing;
}

void add_request_fault(const ServerJournal& journal, const traffic::RequestFault& armed,
                       verdict::Disturbance& fault) {
  const bool repeats = fault.kind == &kRepeatRequest;
  aim(fault, armed.pattern, armed.strikes > 0, repeats ? Reach::kOrder : Reach::kService);
  Time end = repeats ? journal.request_struck_at : armed.struck_at;
  if (fault.kind != &kDelayReply) fault.aftermath = armed.delay;
  else end = std::min(end + armed.delay, fault.is_open ? Time::never() : fault.until);
  fault.until = std::max(fault.from, end);
  fault.is_open = false;
}

void add_race(const FaultRecord& race, bool has_struck, verdict::Disturbance& fault) {
  if (race.info != &kHoldThreads) return aim(fault, race.detail, has_struck, Reach::kOrder);
  // These holds can slow a server down as a stall does. Only listed ones are bound to happen.
  const std::string& list = race.exact->own.get<SwitchOptions>().switches;
  aim(fault, list.empty() || list == "none" ? std::string_view() : race.detail, has_struck,
      fault.reach);
  fault.only_delays = true;
}

bool is_slight(const FaultRecord& fault) {
  if (fault.info == &kSkipTime)
    return fault.exact->own.get<SkipOptions>().time.max <= verdict::kSlightDelay;
  return fault.info == &faults::kStall && fault.until &&
         *fault.until - fault.at <= verdict::kSlightDelay;
}

/// Without any error of a call, the fault may still have kept a machine from booting.
Time first_disk_error(const ServerJournal& journal, const verdict::Disturbance& fault) {
  Time first = Time::never();
  for (const NodeId n : fault.nodes) {
    if (n.value > journal.servers.size()) continue;
    const std::vector<Time>& errors = journal.of(n).disk_errors;
    const auto error = std::ranges::lower_bound(errors, fault.from);
    if (error != errors.end()) first = std::min(first, *error);
  }
  return first == Time::never() ? fault.from : first;
}

}  // namespace

void add_server_disturbances(const Run& run, verdict::Disturbances& record) {
  const ServerJournal journal = server_journal(run.world());
  for (const traffic::RequestFault& armed : journal.shared_traffic->faults)
    add_request_fault(journal, armed, record.faults.at(armed.record));
  for (const auto& [i, strikes] : journal.races.strikes)
    add_race(run.chaos().records()[i], strikes > 0, record.faults.at(i));
  for (const races::Switch& made : journal.races.switches) {
    // A fault lasts until the last thread that it has held runs again.
    verdict::Disturbance& fault = record.faults.at(made.fault);
    if (!fault.is_open) fault.until = std::max(fault.until, made.at + Duration(made.hold));
  }
  for (std::size_t i = 0; i < record.faults.size(); ++i) {
    verdict::Disturbance& fault = record.faults[i];
    if (fault.kind == &faults::kDiskError || fault.kind == &faults::kDiskFull)
      fault.first_effect = first_disk_error(journal, fault);
    // A member that stays away is lost, so the recovery time counts from the onset.
    if (fault.kind == &kTakeAway && std::exchange(fault.persists, false)) fault.is_open = false;
    fault.only_delays |= fault.kind == &faults::kStall;
    if (is_slight(run.chaos().records()[i])) fault.reach = std::min(fault.reach, Reach::kOrder);
  }
  record.holds = journal.races.delays;
  record.misuses = journal.races.misuses;
  record.added_servers = journal.cluster.added;
  for (const MemberChange& change : journal.cluster.changes) {
    if (!change.has_succeeded) continue;
    if (change.adds) record.removed_servers.erase(change.member);
    else record.removed_servers.insert(change.member);
  }

  for (NodeId n{1}; n.value <= journal.servers.size(); ++n.value) {
    const ServerRecord& server = journal.of(n);
    if (!server.exits.empty() &&
        (server.has_exited() || server.last_response < server.exits.back().at))
      record.stopped.emplace_back(n, server.exits.back().at);
    // A server may take its grace period after the end of the fault that stops it.
    const auto stop =
        std::find_if(record.faults.rbegin(), record.faults.rend(),
                     [&](const auto& f) { return f.from <= server.stopped_at && f.hits(n); });
    if (stop != record.faults.rend()) stop->until = std::max(stop->until, server.stopped_at);
  }

  // Nodes affect each other only through packets and shared volumes.
  if (journal.links.empty() || !journal.shared_volumes.empty()) return;
  auto& components = record.components;
  for (const auto& [from, to] : journal.links) {
    const std::uint32_t kept = components.try_emplace(from, from.value).first->second;
    const std::uint32_t merged = components.try_emplace(to, to.value).first->second;
    if (kept != merged) {
      for (auto& [node, number] : components) number = number == merged ? kept : number;
    }
  }
  for (verdict::Disturbance& fault : record.faults) {
    if (std::ranges::none_of(fault.nodes, [&](NodeId n) { return components.contains(n); }))
      fault.reach = std::min(fault.reach, Reach::kOwnNodes);
  }
}

std::vector<Impairment> impairments_of(const Run& run, const verdict::Disturbances& record) {
  const ChaosPlan& plan = run.scenario().chaos;
  const Duration recovery = recovery_time(run).value_or(Duration{});
  std::vector<Impairment> all;
  std::uint32_t episode = 0;
  for (const auto& [fault, made] : std::views::zip(record.faults, run.chaos().records())) {
    // An episode begins only once the cluster has recovered from the earlier ones.
    if (fault.entry < plan.size() && plan[fault.entry].episode > episode) {
      episode = plan[fault.entry].episode;
      for (Impairment& earlier : all) {
        if (earlier.until != Time::never()) earlier.until = std::min(earlier.until, fault.from);
      }
    }
    if (fault.reach != verdict::Disturbance::Reach::kService) continue;
    const bool lasts = !made.until && (fault.is_open || fault.kind == &kTakeAway);
    const bool is_lost =
        std::ranges::any_of(fault.nodes, [&](NodeId n) { return record.has_lost(fault, n); });
    const std::vector<NodeId> nodes = detail::impaired_by(made);
    all.push_back(
        {fault.from, lasts || is_lost ? Time::never() : fault.until + fault.aftermath + recovery,
         nodes,
         fault.kind == &kRunAction || fault.kind == &kAddMember || fault.kind == &kRemoveMember,
         fmt::format("`{}` of {} at {}", fault.name,
                     fmt::join(nodes | std::views::transform(run.world().names()), ", "),
                     to_text(fault.from))});
  }
  return all;
}

}  // namespace seedbed::servers
