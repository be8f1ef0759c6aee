#include "sim/protocol/design/sequential_process.h"

#include <algorithm>
#include <utility>

namespace seedbed::detail {

namespace {

struct CallTimeout {
  CallNumber call;
};
struct Sleep {
  std::uint32_t task = 0;
};
struct Synced {
  std::uint32_t task = 0;
};

constexpr std::array kTimersOfTasks = {&kPayloadType<CallTimeout>, &kPayloadType<Sleep>,
                                       &kPayloadType<Synced>};

template <class T>
const T* payload_as(const PayloadHeader& payload) {
  return payload.type == &kPayloadType<T> ? static_cast<const T*>(payload.object()) : nullptr;
}

TaskId id_of_task(const Context& ctx, std::uint32_t task) {
  return {{ctx.self(), ctx.service()}, ctx.incarnation(), task};
}

}  // namespace

SequentialProcess::SequentialProcess(std::unique_ptr<AnyComponent> component,
                                     ComponentInfo::Settings settings)
    : settings_(std::move(settings)), component_(std::move(component)) {}

SequentialProcess::SequentialProcess(const SequentialProcess& other)
    : ProcessBase(other),
      settings_(other.settings_),
      component_(other.component_),
      counters_(other.counters_),
      waits_(other.waits_),
      responders_(other.responders_),
      first_state_(other.first_state_),
      first_counters_(other.first_counters_),
      inputs_(other.inputs_),
      forgotten_(other.forgotten_) {}

// The tasks are the last member, so they end before everything that they refer to.
SequentialProcess::~SequentialProcess() = default;

void SequentialProcess::boot(Context& ctx, const Recovered& durable) {
  component_->recover(durable);
  counters_.rng = Rng(ctx.rng().next());
  forget_inputs();
  activate(ctx, {});
}

void SequentialProcess::handle(Context& ctx, const Envelope& from, const PayloadHeader& payload) {
  if (const auto* response = payload_as<CallResponse>(payload))
    return on_response(ctx, from.from.node, *response);
  if (const auto* timeout = payload_as<CallTimeout>(payload)) return on_timeout(ctx, timeout->call);
  if (const auto* sleep = payload_as<Sleep>(payload)) return end_wait(ctx, sleep->task);
  if (const auto* synced = payload_as<Synced>(payload)) return end_wait(ctx, synced->task);
  for (const AnyComponent::MessageType& message : component_->messages()) {
    if (message.type == payload.type)
      return activate(ctx, {.from = from, .message = message.box(payload.object())});
  }
  const std::span<const OperationType> operations = component_->operations();
  const auto operation = std::ranges::find(operations, payload.type, &OperationType::request);
  SEEDBED_ASSERT(operation != operations.end(), "{} does not list {} in its `Message`",
                 ctx.component().name, payload.type->name);
  AnyCall call = operation->open(from.from, payload.object());
  if (ctx.is_observed()) ctx.note({CallNote::Kind::kWorksFor, call.task(), ctx.component().name});
  activate(ctx, {.call = std::move(call)});
}

// --- The component's code

void SequentialProcess::activate(Context& ctx, Input input, std::uint64_t past) {
  if (tasks_ == nullptr) rebuild_tasks(ctx);
  // The intervals grow, so that copying a growing state takes linear time.
  if (input.task == 0 && waits_.empty() && inputs_.size() > 32 + forgotten_ / 8) forget_inputs();
  input.now = ctx.now();
  input.wall = ctx.wall();
  past_ = 0;
  if (settings_->follows_schedule()) {
    StateHasher h({});
    h(past, input.from, input.message, input.call, input.results, counters_.rng);
    component_->identify(h);
    past_ = h.hash();
  }
  // The handler's references point into the input, so its address must not change any more.
  const auto kept = std::make_shared<Input>(std::move(input));
  inputs_.append(kept);
  tasks_->live_ = &ctx;
  perform(*kept);
  tasks_->live_ = nullptr;
  kept->fault_points = tasks_->fault_points_;
  kept->effects = counters_.effects;
}

void SequentialProcess::perform(const Input& input) {
  Async& ctx = *tasks_;
  ctx.now_ = input.now;
  ctx.wall_ = input.wall;
  ctx.results_ = &input.results;
  ctx.fault_points_ = input.fault_points;
  ctx.fault_points_seen_ = 0;
  if (input.task != 0) return ctx.resume(input.task);
  if (!input.message.empty()) component_->receive(ctx, input.from, input.message);
  else if (!input.call.operation.empty()) component_->serve(ctx, input.call);
  else component_->start(ctx);
  ctx.start_spawned();
}

void SequentialProcess::forget_inputs() {
  first_state_ = component_->clone();
  first_counters_ = counters_;
  forgotten_ += std::exchange(inputs_, {}).size();
}

void SequentialProcess::rebuild_tasks(const Context& ctx) {
  tasks_.reset(new Async(*this, *settings_, counters_, ctx));
  if (waits_.empty()) return;
  component_ = first_state_->clone();
  counters_ = first_counters_;
  for (std::uint64_t i = 1; i <= inputs_.last_index(); ++i) {
    perform(*inputs_[i]);
    if (counters_.effects == inputs_[i]->effects) continue;
    throw CannotRun(fmt::format(
        "there is no verdict, because {} on {} behaves differently when its inputs are replayed.\n"
        "Sequential code must depend only on its component and its context, and not on static "
        "variables, addresses, or state that it shares through a pointer.",
        ctx.component().name, ctx.names()(ctx.self())));
  }
}

// --- Waits

void SequentialProcess::begin_wait(Context& ctx, std::uint32_t task, Wait begun) {
  begun.past = past_ = hash_of(past_);
  Wait& wait = waits_[task] = std::move(begun);
  if (ctx.is_observed()) {
    ctx.note(
        {CallNote::Kind::kWaits, id_of_task(ctx, task), ctx.component().name, brief_text(wait)});
  }
  if (wait.kind == Wait::Kind::kSleep) ctx.after(wait.delay, Sleep{task});
  if (wait.kind == Wait::Kind::kSync) ctx.when_synced(Synced{task});
  for (std::uint32_t number = wait.first_call; OutgoingCall& call : wait.calls)
    attempt(ctx, call, {ctx.incarnation(), task, number++});
}

void SequentialProcess::end_wait(Context& ctx, std::uint32_t task) {
  if (tasks_ == nullptr) rebuild_tasks(ctx);
  const Wait wait = std::move(waits_.extract(task).mapped());
  Input input{.task = task};
  for (const OutgoingCall& call : wait.calls) {
    ctx.cancel(call.timer);
    input.results.push_back(call.result);
  }
  if (ctx.is_observed())
    ctx.note({CallNote::Kind::kWorksFor, id_of_task(ctx, task), ctx.component().name});
  activate(ctx, std::move(input), wait.past);
}

void SequentialProcess::send(Context& ctx, const OutgoingCall& call, CallNumber number) {
  const auto responder = responders_.find(call.to);
  const NodeId only = call.node || responder == responders_.end() ? call.node : responder->second;
  for (const NodeId node : ctx.placement()[call.to].nodes) {
    if (!only || node == only) call.send(ctx, {node, call.to}, number, call.operation);
  }
}

void SequentialProcess::attempt(Context& ctx, OutgoingCall& call, CallNumber number) {
  send(ctx, call, number);
  call.timer = ctx.after(call.timeout, CallTimeout{number});
}

OutgoingCall* SequentialProcess::open_call(const Context& ctx, CallNumber number) {
  const auto wait = waits_.find(number.task);
  if (number.boot != ctx.incarnation() || wait == waits_.end()) return nullptr;
  const std::uint32_t index = number.call - wait->second.first_call;
  std::vector<OutgoingCall>& calls = wait->second.calls;
  return index < calls.size() && calls[index].is_open() ? &calls[index] : nullptr;
}

void SequentialProcess::on_response(Context& ctx, NodeId from, const CallResponse& response) {
  OutgoingCall* const call = open_call(ctx, response.call);
  if (call == nullptr) return;
  call->result = response.result;
  call->attempts_left = 0;
  ctx.cancel(std::exchange(call->timer, {}));
  if (!call->node && ctx.placement()[call->to].nodes.size() > 1) responders_[call->to] = from;
  if (waits_.at(response.call.task).is_over()) end_wait(ctx, response.call.task);
}

void SequentialProcess::on_timeout(Context& ctx, CallNumber number) {
  OutgoingCall* const call = open_call(ctx, number);
  SEEDBED_ASSERT(call != nullptr, "the timer of the call {} has outlived it", brief_text(number));
  responders_.erase(call->to);
  if (--call->attempts_left > 0) return attempt(ctx, *call, number);
  call->timer = {};
  if (ctx.is_observed()) {
    ctx.note(
        {CallNote::Kind::kGivesUp, id_of_task(ctx, number.task), ctx.component().name,
         fmt::format("{} at {}", brief_text(call->operation), ctx.placement()[call->to].name)});
  }
  if (waits_.at(number.task).is_over()) end_wait(ctx, number.task);
}

// --- Descriptions

/// The timers come last.
std::vector<const PayloadType*> SequentialProcess::listed_types() const {
  std::vector<const PayloadType*> types = {&kPayloadType<CallResponse>};
  for (const auto& message : component_->messages()) types.push_back(message.type);
  for (const auto& operation : component_->operations()) types.push_back(operation.request);
  types.insert(types.end(), kTimersOfTasks.begin(), kTimersOfTasks.end());
  return types;
}

bool SequentialProcess::handles(const PayloadType& type) const {
  return std::ranges::count(listed_types(), &type) > 0;
}

std::string_view SequentialProcess::handled(std::size_t i) const {
  const std::vector<const PayloadType*> types = listed_types();
  return i < types.size() ? types[i]->name : std::string_view();
}

bool SequentialProcess::has_sender(std::size_t i) const {
  return i + kTimersOfTasks.size() < listed_types().size();
}

void SequentialProcess::text(std::string& out) const {
  TextOutline unused;
  outlined_text(out, unused);
}

void SequentialProcess::outlined_text(std::string& out, TextOutline& outline) const {
  TextWriter writer(out, &outline);
  component_->describe(writer);
  writer("waiting", waits_);
}

void SequentialProcess::fields(FieldSink& sink) const {
  FieldWriter writer(sink);
  component_->describe(writer);
  writer("waiting", waits_.size());
}

}  // namespace seedbed::detail
