#include "sim/run/figures/notes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/chaos/touched.h"
#include "sim/run/figures/figures.h"
#include "sim/run/result.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Returns a note on live nodes that joined the network but were never added as members.
std::string outsiders(const Run& run) {
  const Protocol& protocol = *run.scenario().protocol;
  const World& world = run.world();
  if (protocol.members == nullptr) return "";
  const ServerSet members = protocol.members(world);
  std::vector<std::string> names;
  for (std::uint32_t i = world.initial_servers() + 1; i <= world.servers(); ++i) {
    const NodeId n{i};
    if (world.is_up(n) && !members.contains(n)) names.push_back(world.names()(n));
  }
  if (names.empty()) return "";
  const auto asks = std::find_if(protocol.actions.begin(), protocol.actions.end(),
                                 [](const auto& action) { return action.name == "add_server"; });
  return fmt::format("{} joined but {} not in any configuration{}", fmt::join(names, ", "),
                     names.size() == 1 ? "is" : "are",
                     asks == protocol.actions.end() ? "" : "; use add_server to add members");
}

/// Returns a note on the recommended variant if the run lacked some of its settings.
std::string left_out(const Scenario& scenario) {
  const Protocol& protocol = *scenario.protocol;
  for (const VariantInfo& variant : protocol.variants) {
    if (!variant.recommended || !scenario.variant.empty()) continue;
    std::vector<std::string_view> missing;
    for (const VariantInfo::Setting& setting : variant.settings) {
      const auto parameter =
          std::find_if(protocol.parameters.begin(), protocol.parameters.end(),
                       [&](const Parameter& p) { return p.name == setting.parameter; });
      const auto i = static_cast<std::size_t>(parameter - protocol.parameters.begin());
      if (scenario.parameters[i] != setting.value) missing.push_back(setting.parameter);
    }
    if (missing.empty()) continue;
    return fmt::format(
        "{} is running without {}, which production systems enable (use variant: {})",
        protocol.name, fmt::join(missing, " and "), variant.name);
  }
  return "";
}

/// Returns a note if the protocol guarantees no consistency model, so that none was checked.
std::string no_order(const Scenario& scenario) {
  const auto promises = scenario.protocol->promises;
  const bool asks = promises != nullptr && scenario.workload && !scenario.checks &&
                    scenario.workload->kind == &kKvWorkload;
  if (!asks || !promises(scenario.parameters).empty()) return "";
  return "these settings guarantee no consistency model; add `check: [linearizable, sequential, "
         "...]` to check the history against one";
}

/// Returns a note if clients that wait for their responses fell well short of the workload's rate.
std::string slow_clients(const Run& run) {
  constexpr std::uint64_t kEnoughOperations = 200;
  const auto& workload = run.scenario().workload;
  if (!workload || !workload->maelstrom.is_used || !workload->rate_millihertz) return "";
  if (workload->maelstrom.open_loop) return "";
  if (!workload->rates.empty() || workload->operations || run.stopped_early()) return "";
  const auto milliseconds =
      static_cast<std::uint64_t>(run.scenario().clients_stop().count() / (1_ms).count());
  const std::uint64_t planned = *workload->rate_millihertz * milliseconds / 1'000'000;
  const std::uint64_t started = run.world().history().invocations();
  if (planned < kEnoughOperations || started * 5 >= planned * 4) return "";
  // More clients do not help if the servers are not responding.
  if (std::ranges::any_of(run.world().history().operations(), &Operation::timed_out)) return "";
  return fmt::format(
      "the clients reached {}% of the rate, because each waits for its response; add clients to "
      "raise it",
      started * 100 / planned);
}

/// Adds a note on each of the user's entries that selected nodes but touched nothing there.
void add_untouched(const Run& run, std::vector<std::string>& notes) {
  if (run.stopped_early()) return;
  struct Effect {
    bool is_real = false;
    const FaultInfo* untouched = nullptr;
  };
  const ChaosPlan& plan = run.scenario().chaos;
  std::vector<Effect> effects(plan.size());
  for (const FaultRecord& record : run.chaos().records()) {
    if (record.entry == Injector::kUnplanned) continue;
    effects[record.entry].is_real |= !had_no_effect(record);
    if (record.touched == std::uint64_t{0}) effects[record.entry].untouched = record.info;
  }
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].is_generated || effects[i].is_real || effects[i].untouched == nullptr) continue;
    const FaultInfo& fault = *effects[i].untouched;
    const bool spares_clients = run.scenario().workload && acts_on_messages(fault) &&
                                !cuts_links(fault) && &fault != &faults::kBandwidth;
    notes.push_back(fmt::format(
        "the fault {} applied to no {}{}", plan[i].text,
        acts_on_messages(fault) ? "message" : "disk operation",
        spares_clients ? "; it affects the messages of clients only if `on` names a client" : ""));
  }
}

/// Adds a note on each Byzantine node that found nothing to falsify, unless `progress` reports it.
void add_honest_liars(const Run& run, std::vector<std::string>& notes) {
  if (run.stopped_early() || run.scenario().progress) return;
  for (const Traitor& traitor : run.world().traitors()) {
    if (traitor.how.way != Betrayal::Way::kLies || traitor.has_lied) continue;
    notes.push_back(fmt::format("the Byzantine node {} sent no field '{}' that it could falsify",
                                run.world().names()(traitor.node), traitor.how.field));
  }
}

}  // namespace

std::string detail::note_on_clients(const Scenario& scenario) {
  const NetworkConfig& network = scenario.world.network;
  const auto& regions = network.topology.regions;
  if (regions == nullptr || !scenario.workload) return "";
  for (std::uint32_t i = 0; i < scenario.workload->clients; ++i) {
    const std::uint32_t id = scenario.servers() + 1 + i;
    const auto has_own_latency = [id](const LinkConfig& link) {
      return link.latency && id < std::min(link.from.size(), link.to.size()) &&
             (link.from[id] || link.to[id]);
    };
    if (regions->place_of_client(i) || std::ranges::any_of(network.links, has_own_latency))
      continue;
    return "clients without a region are close to every region; place them with `workload.groups`";
  }
  return "";
}

std::vector<std::string> notes_on(const Run& run) {
  std::vector<std::string> notes;
  for (std::string note : {outsiders(run), left_out(run.scenario()), no_order(run.scenario()),
                           slow_clients(run), detail::note_on_clients(run.scenario())}) {
    if (!note.empty()) notes.push_back(std::move(note));
  }
  add_untouched(run, notes);
  add_honest_liars(run, notes);
  if (const auto& graph = run.scenario().world.network.topology.graph) {
    if (!graph->note.empty()) notes.push_back(graph->note);
  }
  if (const auto own = run.scenario().protocol->notes) {
    for (std::string& note : own(run.world())) notes.push_back(std::move(note));
  }
  return notes;
}

}  // namespace seedbed
