#include "sim/protocol/design/service_process.h"

#include <algorithm>
#include <utility>

#include "sim/world/node_view.h"

namespace seedbed::detail {

namespace {

struct LateCall {
  Boxed call;
};

/// None of these crosses the network.
constexpr std::array kLocalInputs = {&kPayloadType<AlarmDue>, &kPayloadType<LateCall>,
                                     &kPayloadType<WatchLeader>};

/// Each order of magnitude is about as likely as another.
void submit_later(Context& ctx, const Boxed& call) {
  const Duration most = 2_s / (std::int64_t{1} << ctx.rng().below(10));
  ctx.after(ctx.rng().between({most / 2, most}), LateCall{call});
}

}  // namespace

ServiceProcess::ServiceProcess(const ComponentInfo& kind, const ComponentInfo::Settings& settings,
                               std::unique_ptr<Replication> form)
    : kind_(&kind), state_(kind.make_machine(), settings), form_(std::move(form)) {}

void ServiceProcess::boot(Context& ctx, const Recovered& durable) {
  id_ = ctx.service();
  just_applied_.clear();
  timers_.clear();  // Those of an ideal service have ended with the crash.
  form_->attach(*this);
  form_->join(ctx.component().nodes);
  form_->process().boot(ctx, durable);
  time_alarms(ctx);
}

/// Callers send to every replica until one responds, so a follower just ignores a call.
void ServiceProcess::handle(Context& ctx, const Envelope& from, const PayloadHeader& payload) {
  just_applied_.clear();
  form_->attach(*this);
  if (const OperationType* type = operation_of(*payload.type)) {
    if (form_->leadership() != 0) receive(ctx, Boxed::of(type->open(from.from, payload.object())));
  } else if (payload.type == &kPayloadType<LateCall>) {
    if (form_->leadership() != 0)
      form_->submit(ctx, static_cast<const LateCall*>(payload.object())->call);
  } else if (payload.type == &kPayloadType<AlarmDue>) {
    if (form_->leadership() != 0)
      form_->submit(ctx, Boxed::of(*static_cast<const AlarmDue*>(payload.object())));
  } else if (payload.type == &kPayloadType<WatchLeader>) {
    SEEDBED_ASSERT(from.from.node == ctx.self(), "only a replica's own server can watch it");
    watchers_[from.from.service].reset();
  } else {
    form_->process().handle(ctx, from, payload);
  }
  time_alarms(ctx);
  notify_watchers(ctx);
}

void ServiceProcess::notify_watchers(Context& ctx) {
  for (auto& [component, known] : watchers_) {
    const LeaderChange now{form_->known_leader(), epoch()};
    if (std::exchange(known, now) != now) ctx.send_unsynced(Address{ctx.self(), component}, now);
  }
}

void ServiceProcess::receive(Context& ctx, const Boxed& call) {
  const auto& [lost, late, repeated, unanswered] = kCallFaultPoints;
  if (ctx.maybe(lost.name)) return;
  if (ctx.maybe(late.name)) return submit_later(ctx, call);
  if (ctx.maybe(repeated.name)) submit_later(ctx, call);
  form_->submit(ctx, call);
}

void ServiceProcess::apply(Context& ctx, std::uint64_t index, const Boxed& command, bool responds) {
  const ServiceState::Effect effect = state_.apply(command);
  just_applied_.push_back({index, command, effect});
  if (effect.operation.empty() || !responds) return;
  AnyCall call{{ctx.self(), id_}, {}, effect.operation};  // An alarm has no caller.
  if (const auto* made = command.get_if<AnyCall>()) call = *made;
  if (call.call.boot != 0 && ctx.maybe(kCallFaultPoints.back().name)) call.call.boot = 0;
  respond(ctx, call, effect.result, /*waits_for_disk=*/false);
}

/// The proposal of an alarm is lost only with its leader, whose successor times it again.
void ServiceProcess::time_alarms(Context& ctx) {
  const Alarms& alarms = state_.alarms();
  const std::uint64_t leadership = form_->leadership();
  const bool is_same_leader = std::exchange(timed_.leadership, leadership) == leadership;
  if (std::exchange(timed_.changes, alarms.changes) == alarms.changes && is_same_leader) return;
  std::erase_if(timers_, [&](const auto& armed) {
    const auto alarm = alarms.pending.find(armed.first);
    const bool stays = is_same_leader && alarm != alarms.pending.end() &&
                       alarm->second.number == armed.second.number;
    if (!stays) ctx.cancel(armed.second.timer);
    return !stays;
  });
  if (leadership == 0) return;
  for (const auto& [key, alarm] : alarms.pending) {
    if (!timers_.contains(key))
      timers_[key] = {alarm.number, ctx.after(alarm.delay, AlarmDue{key, alarm.number})};
  }
}

const OperationType* ServiceProcess::operation_of(const PayloadType& type) const {
  const std::span<const OperationType> all = state_.machine().operations();
  const auto found = std::ranges::find(all, &type, &OperationType::request);
  return found == all.end() ? nullptr : &*found;
}

bool ServiceProcess::handles(const PayloadType& type) const {
  return operation_of(type) != nullptr || std::ranges::count(kLocalInputs, &type) > 0 ||
         form_->process().handles(type);
}

// The list has the operations, then the local inputs, and then the types of the form.
std::string_view ServiceProcess::handled(std::size_t i) const {
  const std::span<const OperationType> all = state_.machine().operations();
  if (i < all.size()) return all[i].request->name;
  i -= all.size();
  return i < kLocalInputs.size() ? kLocalInputs[i]->name
                                 : form_->process().handled(i - kLocalInputs.size());
}

bool ServiceProcess::has_sender(std::size_t i) const {
  const std::size_t operations = state_.machine().operations().size();
  const std::size_t own = operations + kLocalInputs.size();
  return i < operations || (i >= own && form_->process().has_sender(i - own));
}

void ServiceProcess::text(std::string& out) const {
  TextOutline unused;
  outlined_text(out, unused);
}

void ServiceProcess::outlined_text(std::string& out, TextOutline& outline) const {
  TextWriter writer(out, &outline);
  state_.machine().describe(writer);
}

void ServiceProcess::fields(FieldSink& sink) const {
  FieldWriter writer(sink);
  state_.machine().describe(writer);
  component_fields("replica", form_->process(), sink);
}

}  // namespace seedbed::detail
