#include "sim/explore/exhaust/probe.h"

#include <cxxabi.h>
#include <fmt/format.h>

#include <cstdlib>
#include <memory>
#include <string>

#include "sim/run/result.h"

namespace seedbed::exhaustive {

namespace {

std::string readable_name(const std::type_info& type) {
  int failed = 0;
  const std::unique_ptr<char, void (*)(void*)> name(
      abi::__cxa_demangle(type.name(), nullptr, nullptr, &failed), &std::free);
  return name == nullptr ? type.name() : name.get();
}

/// Returns the hash. `owner` and `alternative` complete the message about a type without identity.
std::uint64_t hash_or_refusal(const StateHasher& h, std::string_view owner,
                              std::string_view alternative = "") {
  if (h.rejected() == nullptr) return h.hash();
  if (*h.rejected() == typeid(StateHasher::Timer)) {
    throw CannotRun(fmt::format(
        "exhaust cannot compare states: {} contains a TimerId, which only a process may hold",
        owner));
  }
  if (owner == "a client" && readable_name(*h.rejected()).starts_with("seedbed::")) {
    throw CannotRun(
        "exhaust cannot compare states: a type in a client has no identity. This workload is not "
        "supported; use `sweep`");
  }
  throw CannotRun(fmt::format(
      "exhaust cannot compare states: the type {} in {} has no identity.\n"
      "End its class with SEEDBED_IDENTITY(N), where N is its number of fields. If a base class "
      "has fields too, or a field is a pointer, add a public member that lists what can change: "
      "void identity(auto& h) const {{ Base::identity(h), h(field_); }}{}",
      readable_name(*h.rejected()), owner, alternative));
}

[[noreturn]] void refuse_cpu_time(const World& world, NodeId n) {
  throw CannotRun(fmt::format(
      "exhaust does not model CPU time, but {} calls Context::work or Context::compute; set the "
      "parameters for these costs to 0",
      world.names()(n)));
}

}  // namespace

EventKey Probe::key_of(const Event& event) const {
  EventKey key{event.kind(), renamed(event.node)};
  if (event.kind() == Event::Kind::kMessage) key.from = renamed(event.from);
  if (!event.payload) return key.content = event.service().value, key;
  StateHasher h(names_);
  if (run_.world().placement() != nullptr) h(event.service(), event.from_service());
  Stepper::identify_payload(run_.world(), {event.node, event.service()}, event.payload, h);
  key.content = hash_or_refusal(h, run_.world().payloads().header(event.payload).type->name);
  return key;
}

Probe::NodeIdentity Probe::node(NodeId n) const {
  const World& world = run_.world();
  if (world.busy_until(n) > world.now()) refuse_cpu_time(world, n);
  NodeIdentity identity;
  std::vector<StateHasher::Timer> timers;
  for (const Stepper::Waiting& waiting : Stepper::waiting(world)) {
    if (waiting.event.node != n || waiting.event.kind() == Event::Kind::kMessage) continue;
    if (waiting.event.from_service() == Event::kCore) refuse_cpu_time(world, n);
    identity.pending.push_back({key_of(waiting.event), waiting});
    timers.push_back({waiting.timer.key(), identity.pending.back().key.content});
  }
  const bool is_server = n.value <= world.servers();
  StateHasher h(names_);
  h(n, world.is_up(n), world.incarnation(n));
  if (const ProcessBase* process = world.process(n)) {
    h(std::string_view(typeid(*process).name()));
    h.set_timers(&timers);
    process->identify(h);
    h.set_timers(nullptr);
  }
  if (!is_server || !run_.scenario().protocol->draws_may_repeat)
    Stepper::identify_draws(world, n, h);
  Stepper::identify_disk(world, n, run_.scenario().exhaust.ordered, h);
  std::uint64_t pending = 0;
  for (std::size_t i = 0; i < timers.size(); ++i) {
    identity.pending[i].key.rank = timers[i].rank;
    pending += identity.pending[i].key.hash();
  }
  h(pending);
  identity.hash = hash_or_refusal(h, is_server ? "a server" : "a client");
  return identity;
}

std::uint64_t Probe::invariants() const {
  StateHasher h(names_);
  h(hash_text("invariants"));
  run_.invariants().identify(h);
  if (const Temporal* temporal = run_.temporal()) temporal->watch().identify(h);
  return hash_or_refusal(h, "an invariant", "\nOr leave the invariant out with `check:`.");
}

std::uint64_t Probe::history() const {
  StateHasher h(names_);
  h(hash_text("history"));
  run_.world().history().identify(h);
  return hash_or_refusal(h, "the history");
}

std::uint64_t Probe::whole() const {
  std::uint64_t sum = 0;
  for (NodeId n{1}; n.value <= run_.world().nodes(); ++n.value) sum += node(n).hash;
  for (const Event& message : messages_of(run_.world())) sum += key_of(message).hash();
  return sum + invariants() + history();
}

std::optional<std::size_t> Probe::find(const EventKey& key) const {
  std::optional<std::size_t> found;
  for (const Stepper::Waiting& waiting : Stepper::waiting(run_.world())) {
    const Event& event = waiting.event;
    if (event.kind() != key.kind || event.node != key.node) continue;
    if (key.kind == Event::Kind::kMessage && event.from != key.from) continue;
    if (key_of(event).content != key.content) continue;
    if (key.kind != Event::Kind::kTimer) return waiting.place;
    if (!found) {
      found = waiting.place;
      continue;
    }
    // Only the fields of the process tell timers with equal tags apart.
    for (const Pending& pending : node(key.node).pending) {
      if (pending.key == key) return pending.waiting.place;
    }
    return std::nullopt;
  }
  return found;
}

std::vector<Event> messages_of(const World& world, NodeId sender) {
  std::vector<Event> messages;
  for (const Stepper::Waiting& waiting : Stepper::waiting(world)) {
    const Event& event = waiting.event;
    if (event.kind() == Event::Kind::kMessage && (!sender || event.from == sender)) {
      messages.push_back(event);
    }
  }
  return messages;
}

}  // namespace seedbed::exhaustive
