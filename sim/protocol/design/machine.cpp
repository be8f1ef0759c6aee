#include "sim/protocol/design/machine.h"

namespace seedbed::detail {

namespace {

struct ServiceSnapshot {
  Boxed machine;
  Alarms alarms;
};

}  // namespace

ServiceState::Effect ServiceState::apply(const Boxed& command) {
  Boxed operation;
  if (const auto* due = command.get_if<AlarmDue>()) {
    const auto alarm = alarms_.pending.find(due->key);
    if (alarm == alarms_.pending.end() || alarm->second.number != due->number) return {};
    operation = alarm->second.operation;
    alarms_.pending.erase(alarm);
    ++alarms_.changes;
  } else {
    operation = command.get<AnyCall>().operation;
  }
  MachineContext ctx(*settings_, alarms_);
  return {operation, machine_->apply(operation, ctx)};
}

Boxed ServiceState::snapshot() const {
  return Boxed::of(ServiceSnapshot{machine_->snapshot(), alarms_});
}

void ServiceState::restore(const Boxed& snapshot) {
  const auto& image = snapshot.get<ServiceSnapshot>();
  machine_->restore(image.machine);
  alarms_ = image.alarms;
}

}  // namespace seedbed::detail
