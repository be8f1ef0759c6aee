#include "sim/run/adversary/driver.h"

#include <algorithm>
#include <utility>

namespace seedbed::adversary {

namespace {

/// Each step of the adversary has an instant of its own, so that `at:` can reproduce their order.
constexpr Duration kTick{7};
constexpr Duration kTimeForLastSteps = kTick * 1000;

}  // namespace

Driver::Driver(Run& run)
    : random_(hash_of(run.scenario().world.seed, hash_text("adversary"))),
      detector_(run),
      round_(run.scenario().adversary->round),
      faults_end_(Time{} + run.scenario().duration - kTimeForLastSteps),
      // A server that forgets everything in a crash counts as failed until it has recovered.
      keeps_majority_(
          std::ranges::count(run.scenario().protocol->roles, kRecovering, &RoleInfo::name) > 0) {
  run.world().record_exchanges();
  if (has_fault_phase()) run.wake_adversary(faults_end_);
}

void Driver::observe(Run& run, const Step& step) {
  const Time now = run.world().now();
  // A fault that is written down precedes the other events of its instant, so it must do so here.
  if (step.kind != Event::Kind::kAction && !tasks_.empty() && now == next_task_at_)
    run.wake_adversary(next_task_at_ = now + Duration{1});
  if (is_closing_ && !ending_) return;
  const EventCues event = detector_.see(run.world(), step, random_);
  if (ending_) {
    if (const auto request = ending_->next_request(run, event)) enqueue(run, *request);
    if (ending_->is_due(now, event)) enqueue(run, EndRun{});
  } else if (now < faults_end_) {
    react(run, step, event);
  }
}

void Driver::begin_fault(Run& run, std::optional<Owner> owner, const ChosenFault& fault) {
  if (owner) {
    owned_.resize(std::max(owned_.size(), *owner + 1));
    ++owned_[*owner].open;
  }
  faults_.push(fault);
  enqueue(run, BeginFault{owner});
}

void Driver::begin_faults(Run& run, std::optional<Owner> owner, const Faults& faults) {
  for (const ChosenFault& fault : faults) begin_fault(run, owner, fault);
}

void Driver::end_faults(Run& run, Owner owner) {
  for (; has_faults(owner); --owned_[owner].open) enqueue(run, EndFault{owner});
}

void Driver::send(Run& run, const Requests& requests) {
  for (const ExtraOperation& request : requests) enqueue(run, request);
}

void Driver::close(Run& run, const std::optional<Faults>& last_move) {
  is_closing_ = true;
  for (Owner owner = 0; owner < owned_.size(); ++owner) end_faults(run, owner);
  if (last_move) begin_faults(run, std::nullopt, *last_move);
  else enqueue(run, LastMove{});
  const Scenario& scenario = run.scenario();
  if (scenario.adversary->ends_early && may_end_early(scenario)) {
    ending_.emplace(faults_end_ + kTimeForLastSteps, round_);
  }
}

void Driver::close_early(Run& run, const std::optional<Faults>& last_move) {
  faults_end_ = std::min(faults_end_, run.world().now());
  close(run, last_move);
  enqueue(run, Shorten{faults_end_ + kTimeForLastSteps});
}

void Driver::enqueue(Run& run, Task task) {
  if (tasks_.empty()) run.wake_adversary(next_task_at_ = run.world().now() + kTick);
  tasks_.push(task);
}

void Driver::act(Run& run) {
  const Time now = run.world().now();
  if (!is_closing_ && now >= faults_end_) close(run);
  if (tasks_.empty() || now < next_task_at_) return;
  const Task task = tasks_.pop();
  if (!tasks_.empty()) run.wake_adversary(next_task_at_ = now + kTick);
  std::visit([&](const auto& each) { carry_out(run, each); }, task);
}

void Driver::carry_out(Run& run, const BeginFault& task) {
  const ChosenFault fault = faults_.pop();
  const Time now = run.world().now();
  if (now >= Time{} + run.scenario().duration) return;
  auto buffer = std::ranges::find(buffers_, fault.info, &Fault::info);
  if (buffer == buffers_.end()) buffer = buffers_.emplace(buffer);
  fault.write_to(*buffer);
  const auto record = run.begin_fault(*buffer, keeps_majority_);
  if (fault.action != nullptr) detector_.expect_action(now);
  if (record && task.owner) owned_[*task.owner].records.push_back(*record);
}

void Driver::carry_out(Run& run, const EndFault& task) {
  auto& records = owned_[task.owner].records;
  if (records.empty()) return;  // The fault has affected no node.
  const std::size_t record = records.back();
  records.pop_back();
  run.end_fault(record);
  if (!is_closing_) on_fault_end(run, task.owner, run.chaos().records()[record]);
}

void Driver::carry_out(Run& run, const ExtraOperation& request) {
  run.start_operation(requests_++ % run.scenario().workload->clients, request);
}

void Driver::carry_out(Run& run, LastMove /*task*/) {
  if (run.world().now() >= Time{} + run.scenario().duration) return;
  begin_faults(run, std::nullopt, moves(run).last_move());
}

}  // namespace seedbed::adversary

namespace seedbed {

std::unique_ptr<detail::Adversary> detail::Adversary::make(Run& run) {
  return run.scenario().adversary->walks ? adversary::make_walk(run) : adversary::make_tactics(run);
}

}  // namespace seedbed
