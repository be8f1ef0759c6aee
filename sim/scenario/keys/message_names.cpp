#include "sim/scenario/keys/message_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "sim/base/text.h"
#include "sim/run/run.h"
#include "sim/scenario/yaml/errors.h"
#include "sim/workload/plan.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

constexpr std::uint32_t kMostProbedNodes = 1'000;
constexpr int kProbedEvents = 1'000;

/// Records which types are sent, and which are set as timers.
struct TypeUses final : Observer {
  void on_send(const MessageKey&, const PayloadHeader& payload, const Fate&, bool) override {
    sent.insert(payload.type->name);
  }
  void on_event(std::uint64_t, Time, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    if (event.kind() == Event::Kind::kTimer && payload != nullptr)
      fired.insert(payload->type->name);
  }

  std::set<std::string_view> sent;
  std::set<std::string_view> fired;
};

/// Returns the scenario's servers, without faults, operations, checks or a mutant.
std::shared_ptr<const Scenario> idle_version_of(const Scenario& scenario) {
  auto idle = std::make_shared<Scenario>();
  idle->protocol = scenario.protocol;
  idle->parameters = scenario.parameters;
  idle->nodes = scenario.nodes;
  idle->spares = scenario.spares;
  idle->groups = scenario.groups;
  idle->placement = scenario.placement;
  idle->checks.emplace();
  idle->workload = scenario.workload;
  if (idle->workload) {
    idle->workload->listed.clear();
    idle->workload->operations = 0;
  }
  return idle;
}

}  // namespace

MessageNames::MessageNames(const Scenario& scenario) : scenario_(scenario) {
  const Protocol& protocol = *scenario.protocol;
  // The built-in hosts of real programs take the sender of every message that crosses the network.
  const bool takes_senders = protocol.real_programs;
  has_searched_ = takes_senders;
  std::set<std::string_view>& others = takes_senders ? timers_ : undecided_;
  for (const auto& process : protocol.make_each(scenario.parameters)) add(*process, others);
  for (const TraitorInfo& traitor : protocol.traitors) {
    add(*traitor.make(scenario.parameters), others);
  }
  if (protocol.helper != nullptr) add(*protocol.helper(), others);
  if (!takes_senders) add_clients();
  const auto& streams = scenario.world.network.streams;
  if (streams && streams->transport) messages_.insert("Segment");  // Those of a handshake.
  for (const std::string_view name : messages_) {
    timers_.erase(name);
    undecided_.erase(name);
  }
}

void MessageNames::add(const ProcessBase& process, std::set<std::string_view>& without_sender) {
  for (std::size_t i = 0; !process.handled(i).empty(); ++i) {
    (process.has_sender(i) ? messages_ : without_sender).insert(process.handled(i));
  }
}

/// The responses of all workloads count, because a swarm or `shrink` may change the workload.
void MessageNames::add_clients() {
  const Protocol& protocol = *scenario_.protocol;
  for (const Workload* workload : all_workloads()) {
    if (!protocol.offers(workload->service)) continue;
    messages_.insert(workload->replies.begin(), workload->replies.end());
  }
  if (!scenario_.workload) return;
  const WorkloadConfig& config = *scenario_.workload;
  const auto make = protocol.client != nullptr ? protocol.client : config.kind->client;
  std::set<std::string_view> others;
  add(*make(ClientPlan::make(config, 0, {}, {}), 0), others);
  const std::set<std::string_view> of_driver = {NextOperation::kName,  AskAgain::kName,
                                                GiveUp::kName,         ReadBack::kName,
                                                detail::Extend::kName, ExtraOperation::kName};
  for (const std::string_view name : others) {
    const bool is_own = of_driver.contains(name) && !undecided_.contains(name);
    (is_own ? timers_ : undecided_).insert(name);
  }
}

/// Lets the servers idle for a moment. A type that fires as a timer and is not sent is a timer. The
/// remaining types count as messages, and a run reports a fault that matches none of them.
void MessageNames::find_timers() {
  if (std::exchange(has_searched_, true)) return;
  const std::uint32_t clients = scenario_.workload ? scenario_.workload->clients : 0;
  if (scenario_.servers() + clients > kMostProbedNodes) return;
  TypeUses uses;
  Run run(idle_version_of(scenario_));
  run.observe(&uses);
  for (int i = 0; i < kProbedEvents && run.step(); ++i) continue;
  for (const std::string_view name : uses.fired) {
    if (!uses.sent.contains(name) && undecided_.erase(name) > 0) timers_.insert(name);
  }
}

bool MessageNames::is_known(std::string_view name) const {
  return messages_.contains(name) || undecided_.contains(name) || timers_.contains(name);
}

bool MessageNames::is_timer(std::string_view name) {
  if (undecided_.contains(name)) find_timers();
  return timers_.contains(name);
}

std::string MessageNames::objection_to(std::string_view name) {
  if (is_known(name) && !is_timer(name)) return "";
  find_timers();
  std::vector<std::string_view> names(messages_.begin(), messages_.end());
  names.insert(names.end(), undecided_.begin(), undecided_.end());
  std::ranges::sort(names);
  const std::string_view protocol = scenario_.protocol->name;
  const std::string list =
      names.empty() ? "no messages" : fmt::format("these messages: {}", fmt::join(names, ", "));
  if (is_known(name)) {
    return fmt::format("{} is a timer, not a message; {} has {}", in_quotes(name), protocol, list);
  }
  const std::string_view near = nearest(name, names);
  return fmt::format("unknown message {}; {}{} has {}", in_quotes(name),
                     near.empty() ? "" : fmt::format("did you mean '{}'? ", near), protocol, list);
}

std::string MessageNames::objection_to_timer(std::string_view name) const {
  if (is_known(name)) return "";
  std::vector<std::string_view> names(timers_.begin(), timers_.end());
  names.insert(names.end(), undecided_.begin(), undecided_.end());
  std::ranges::sort(names);
  return fmt::format("unknown timer {}{}", in_quotes(name),
                     suggestion(name, names, "expected one of:"));
}

const MessageAlias* find_message_alias(const Protocol& protocol, std::string_view name) {
  const auto found = std::ranges::find(protocol.message_aliases, name, &MessageAlias::name);
  return found == protocol.message_aliases.end() ? nullptr : &*found;
}

}  // namespace seedbed
