// What an adversary, or a test, can do to a run between two events.
#include "sim/run/evidence.h"
#include "sim/run/recovery.h"
#include "sim/run/run.h"
#include "sim/verdict/next_step.h"

namespace seedbed {

std::optional<std::size_t> Run::begin_fault(const Fault& fault, bool keeps_majority) {
  const auto record = chaos_.begin_fault(world_, fault, keeps_majority);
  tell_faults();
  return record;
}

void Run::start_operation(std::uint32_t client, const ExtraOperation& operation) {
  const NodeId node{world_.servers() + 1 + client};
  if (!world_.is_up(node) || world_.is_paused(node)) return;
  if (!world_.prototype(node).handles(kPayloadType<ExtraOperation>)) return;
  const OperationId id = world_.history().invocations();
  world_.tell(node, operation);
  if (operation.server && world_.history().invocations() > id) directed_[id] = operation.server;
}

void Run::shorten_fault_phase(Time end) {
  const Duration by = Time{} + scenario_->duration - end;
  if (by <= Duration{}) return;
  const auto shorter = std::make_shared<Scenario>(*scenario_);
  shorter->duration = end - Time{};
  scenario_ = shorter;
  extension_.shortened += by;
  for (NodeId client{world_.servers() + 1};
       client.value <= world_.servers() + shorter->workload->clients; ++client.value) {
    if (!world_.is_up(client)) continue;
    world_.tell(client, detail::Extend{-by});
    // Its next operation was planned for the rate of a phase that is now over.
    if (!shorter->workload->rates.empty()) world_.inject(client, {}, NextOperation{});
  }
  world_.schedule_action(end, kHeal);
  world_.schedule_action(scenario_->end(), kEnd);
  if (scenario_->calm > Duration{}) world_.schedule_action(scenario_->clients_stop(), kClientsStop);
}

bool Run::end_if_recovered() {
  const bool has_bound = why_no_recovery(*this).empty();
  // Once the bound has passed, only the complete recovery phase can tell whether it was kept.
  const verdict::Promise promise = promise_of(*this);
  if (has_bound && world_.now() > end_of_faults(*this) + promise.recovery_time) return false;
  if (extension_.calm > Duration{}) return false;
  const std::vector<Operation> operations = world_.history().operations();
  const verdict::Evidence evidence = evidence_of(*this, operations);
  const verdict::Case c(promise, evidence);
  const bool has_recovered =
      works_again(c, verdict::kEnough) && !silent_server(c) && !open_action(c);
  if (!has_recovered && (has_bound || recovery_time_if_relieved(*this))) return false;
  // The liveness invariants are not due yet, but one that does not hold deserves the full wait.
  Report report;
  for (Cloned<WatchBase> trial : watches_) {
    trial->end(world_, report);
    if (has_recovered && evidence.faults.persistent.empty()) trial->settled(world_, report);
  }
  if (!report.empty()) return false;
  extension_.recovered_early = has_recovered;
  end_at(world_.now());
  return true;
}

}  // namespace seedbed
