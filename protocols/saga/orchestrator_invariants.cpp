// `orchestration_rules`: the home commands exactly the steps that the workflow makes due.
#include "protocols/saga/rule_invariants.h"

namespace seedbed::saga {

namespace {

StepSet due_steps(const Server& s, const Saga& saga) {
  const Workflow& workflow = s.workflow();
  if (saga.stage == Stage::kForward) return workflow.ready(saga.done);
  if (saga.stage == Stage::kCompleted && s.parameters().semantic_locks) {
    return workflow.compensatable() - saga.released;
  }
  StepSet due;
  const StepSet left = saga.stage == Stage::kBackward ? saga.to_undo - saga.undone : StepSet{};
  for (const StepNumber step : left) {
    if ((workflow.descendants(step) & left).empty()) due.insert(step);
  }
  return due;
}

void check_commands(const Server& s, const Saga& saga, const Rules& rules) {
  StepSet commanded;
  for (const Saga::Asked& asked : saga.asked) commanded.insert(asked.step);
  rules.require(commanded == due_steps(s, saga) && commanded.size() == saga.asked.size(),
                "does not send commands for exactly the steps that are due");
  rules.require(!saga.is_open() || !commanded.empty(),
                "did not finish a saga that has no remaining steps");
}

}  // namespace

void OrchestrationRules::after(const Servers<Server>& servers, NodeId n, const Server& s,
                               Report& report) {
  const auto check = [&](const SagaId& id) {
    const auto saga = s.sagas().find(id);
    if (saga != s.sagas().end()) check_commands(s, saga->second, Rules(report, n, {id, kNoStep}));
  };
  if (!servers.exchange().handled) {
    for (const auto& [id, saga] : s.sagas()) check(id);
  }
  if (const auto* m = servers.handled<Answer>()) check(m->key.saga);
  if (const auto* m = servers.handled<Overdue>()) check(m->saga);
  if (const auto* m = servers.handled<workflow::Start>()) check(m->id);
}

}  // namespace seedbed::saga
