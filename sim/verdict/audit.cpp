#include "sim/verdict/audit.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "sim/workload/metrics/outcome.h"

namespace seedbed::verdict {

namespace {

bool has_duties(const Promise& promise, Subject subject) {
  if (subject == Subject::kService || promise.serving == PromisedServers::kAll) return true;
  if (promise.sheds_load) return false;
  if (promise.serving == PromisedServers::kAny) {
    return subject != Subject::kServer && promise.clients_fail_over;
  }
  return subject != Subject::kServer || !promise.clients_fail_over || !promise.has_roles;
}

[[gnu::always_inline]] inline void note_attempt(const Evidence& evidence, const Operation& op,
                                                bool worked, Duty& duty) {
  duty.has_worked |= worked;
  duty.failed_last = !worked;
  if (op.returned_at < evidence.faults.first.value_or(Time::never())) {
    duty.worked_at_first = duty.has_worked;
  }
  if (op.invoked_at < evidence.faults.end) return;
  if (worked) {
    duty.is_met = true;
    duty.failures.clear();
  } else if (op.returned_at <= evidence.clients_stop()) {  // Otherwise no retry could follow.
    if (op.invoked_at < evidence.conditions.audit_begins) duty.is_met = false;
    duty.failures.push_back(&op);
  }
}

/// Clients that fail over do not need a server that responds to nothing, such as a standby. But a
/// system whose servers all served before the faults has no standby.
void excuse_passive_servers(std::size_t servers, std::vector<Duty>& duties) {
  const auto is_ignored = [](const Operation* op) { return op->failed_over || op->timed_out; };
  std::set<std::uint32_t> active, active_at_first;
  for (const Duty& duty : duties) {
    if (duty.subject != Subject::kServer) continue;
    const bool responds = duty.failures.empty() ? duty.is_met : !is_ignored(duty.failures.back());
    if (responds) active.insert(duty.id);
    if (duty.worked_at_first == true) active_at_first.insert(duty.id);
  }
  std::erase_if(duties, [&](const Duty& duty) {
    if (duty.subject != Subject::kServer || !duty.is_failing()) return false;
    const bool is_standby = !active.contains(duty.id) && active_at_first.size() < servers;
    return is_standby || (!duty.has_worked && is_ignored(duty.failures.back()));
  });
}

/// A map that remembers its recent entries, because a history asks for the same few ones.
template <class Key, class Entry>
struct CachedEntries {
  /// Equal keys must have equal hints. `make` returns a new entry.
  [[gnu::always_inline]] Entry& at(const Key& key, std::size_t hint, const auto& make) {
    auto*& slot = recent[hint % recent.size()];
    if (slot == nullptr || slot->first != key) [[unlikely]] {
      const auto known = all.find(key);
      slot = &*(known != all.end() ? known : all.emplace(key, make()).first);
    }
    return slot->second;
  }

  std::map<Key, Entry> all;
  std::array<std::pair<const Key, Entry>*, 16> recent{};
};

}  // namespace

bool has_worked(const Promise& promise, const Operation& op) {
  if (metrics::outcome_of(op) != metrics::Outcome::kRejected) return metrics::succeeded(op);
  const Workload& workload = *promise.workload;
  return op.asked.empty() || op.function == workload.may_be_rejected ||
         (workload.asks_for_rejection != nullptr && workload.asks_for_rejection(op));
}

bool is_owed(const Promise& promise, const Evidence& evidence, const Operation& op) {
  const Workload& workload = *promise.workload;
  if (op.function == workload.of_one_server) return false;
  const NodeId addressee = workload.addressee != nullptr ? workload.addressee(op) : kNobody;
  if (std::max(op.server, addressee).value > evidence.servers.size()) return false;
  if (addressee) return evidence.server(addressee).is_up;
  if (!op.server || promise.retry_after || metrics::succeeded(op)) return true;
  if (evidence.server(op.server).is_redundant) return false;
  return evidence.server(op.server).is_up || !evidence.server(op.server).is_harmed;
}

static std::vector<Duty> duties_from(const Promise& promise, const Evidence& evidence,
                                     std::span<const Operation> operations) {
  const Workload& workload = *promise.workload;
  using BySubject = std::array<CachedEntries<std::uint32_t, Duty>, 4>;
  CachedEntries<std::pair<std::string_view, bool>, BySubject> kinds;
  for (const Operation& op : operations) {
    if (std::ranges::count(promise.unsupported, op.function) > 0) continue;
    if (!is_owed(promise, evidence, op)) continue;
    // A rejection on request says nothing about the operations that are meant to succeed.
    const bool worked = has_worked(promise, op);
    if (worked && workload.asks_for_rejection != nullptr && !metrics::succeeded(op)) continue;
    const bool writes = workload.only_reads != nullptr && !workload.only_reads(op);
    BySubject& of_kind = kinds.at({op.function, writes}, 2 * op.function.size() + writes,
                                  [] { return BySubject(); });
    const auto note = [&](Subject subject, std::uint32_t id,
                          bool is_success) __attribute__((always_inline)) {
      if (!has_duties(promise, subject)) return;
      const auto make = [&] { return Duty{subject, id, op.function, writes}; };
      note_attempt(evidence, op, is_success,
                   of_kind[static_cast<std::size_t>(subject)].at(id, id, make));
    };
    note(Subject::kService, 0, worked);
    if (op.asked.empty()) note(Subject::kKey, op.command.key, worked);
    const bool is_served = worked || (promise.may_starve_clients && metrics::is_served(op));
    const Server* const server = op.server ? &evidence.server(op.server) : nullptr;
    const bool is_harmed = server != nullptr && server->is_harmed;
    if (!is_harmed || promise.retry_after) note(Subject::kClient, op.client.value, is_served);
    if (server == nullptr || is_harmed || !server->is_up) continue;
    const bool was_silent = op.failed_over && metrics::latency_of(op) >= promise.retry_after;
    note(Subject::kServer, op.server.value, is_served && !was_silent);
  }
  std::vector<Duty> duties;
  for (auto& kind : kinds.all) {
    for (auto& of_subject : kind.second) {
      for (auto& entry : of_subject.all) duties.push_back(std::move(entry.second));
    }
  }
  return duties;
}

/// Only single requests show what each server has done.
static void use_requests(const Promise& promise, const Evidence& evidence,
                         std::vector<Duty>& duties) {
  const auto is_of_server = [](const Duty& duty) { return duty.subject == Subject::kServer; };
  std::erase_if(duties, is_of_server);
  std::ranges::copy_if(duties_from(promise, evidence, evidence.requests),
                       std::back_inserter(duties), is_of_server);
  for (NodeId n{1}; n.value <= evidence.servers.size(); ++n.value) {
    const Server& server = evidence.server(n);
    if (!server.is_addressed || server.is_harmed || !has_duties(promise, Subject::kServer))
      continue;
    if (std::ranges::count(evidence.requests, n, &Operation::server) > 0) continue;
    duties.push_back(
        {Subject::kServer, n.value, "", false, /*has_worked=*/true});  // It is untried.
  }
}

std::vector<Duty> audit(const Promise& promise, const Evidence& evidence) {
  std::vector<Duty> duties = duties_from(promise, evidence, evidence.operations);
  if (!evidence.requests.empty()) use_requests(promise, evidence, duties);
  std::ranges::stable_sort(duties, {}, [](const Duty& d) { return std::pair(d.subject, d.id); });
  if (promise.clients_fail_over && promise.serving != PromisedServers::kAll) {
    const auto members = std::ranges::count(evidence.servers, false, &Server::is_spare);
    excuse_passive_servers(static_cast<std::size_t>(members), duties);
  }
  return duties;
}

}  // namespace seedbed::verdict
