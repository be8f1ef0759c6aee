// Prints those of the given events at which a mutation has taken effect, for `tools/bench
// --explanations`. At each one, two copies of the run go on with the correct code: one from before
// the event, and one from after it. The mutation has taken effect if they then differ.
#include <dlfcn.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <exception>
#include <memory>
#include <numeric>
#include <string>
#include <vector>

#include "protocols/chord/node.h"
#include "protocols/gossip/gossiper.h"
#include "protocols/paxos/replica.h"
#include "protocols/raft/server.h"
#include "protocols/saga/server.h"
#include "protocols/two_phase_commit/site.h"
#include "sim/host/scenario_source.h"
#include "sim/run/run.h"

namespace seedbed {
namespace {

/// Replaces a mutant with a copy of its base, in the same memory, where the world looks for it.
template <class Correct>
bool slice_to(const ProcessBase& process) {
  const auto* const mutant = dynamic_cast<const Correct*>(&process);
  if (mutant == nullptr) return false;
  Correct copy = *mutant;
  auto* const place = const_cast<Correct*>(mutant);
  std::destroy_at(place);
  std::construct_at(place, std::move(copy));
  return true;
}

/// Turns off a mutant that is a subclass, or a mutation of `tools/mutate`, which has a switch.
class Mutation {
 public:
  Mutation(const Scenario& scenario, const std::vector<std::string>& plugins) {
    const auto correct = std::make_shared<Scenario>(scenario);
    correct->mutant.clear();
    correct_ = std::make_shared<const Run>(correct);
    if (plugins.empty()) return;
    void* const library = dlopen(plugins[0].c_str(), RTLD_NOW | RTLD_NOLOAD);
    switch_ = static_cast<int*>(dlsym(library, "seedbed_active_mutation"));
    SEEDBED_ASSERT(library != nullptr && switch_ != nullptr, "{} has no switch", plugins[0]);
    number_ = *switch_;
  }

  void turn_on() const {
    if (switch_ != nullptr) *switch_ = number_;
  }
  void turn_off(World& world) const {
    if (switch_ != nullptr) return void(*switch_ = -1);
    for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
      world.replace_prototype(n, {correct_, &correct_->world().prototype(n)});
      const ProcessBase* const p = world.process(n);
      const bool is_correct = p == nullptr || slice_to<raft::Server>(*p) ||
                              slice_to<paxos::Replica>(*p) || slice_to<gossip::Gossiper>(*p) ||
                              slice_to<two_phase_commit::Site>(*p) || slice_to<saga::Server>(*p) ||
                              slice_to<chord::Node>(*p);
      SEEDBED_ASSERT(is_correct, "{} runs none of the six main protocols", to_text(n));
    }
  }

 private:
  std::shared_ptr<const Run> correct_;
  int* switch_ = nullptr;
  int number_ = -1;
};

std::string states_of(const World& world) {
  std::string states;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (const ProcessBase* process = world.process(n)) process->text(states);
    states += world.is_synced(n) ? "\n" : " (writing)\n";
  }
  return states;
}

/// It is the same for all states of a protocol that has no identity.
std::string identities_of(const World& world) {
  std::vector<std::uint32_t> names(world.nodes() + 1);
  std::iota(names.begin(), names.end(), 0U);
  StateHasher hasher(names);
  return std::to_string(hasher.apart([&] {
    for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
      if (const ProcessBase* process = world.process(n)) process->identify(hasher);
    }
  }));
}

/// Returns the states after the next event. Later events and a restart then bring out differences
/// in undescribed fields and on the disks.
std::string future_of(Run run, const Mutation& mutation, bool is_next_mutated) {
  constexpr int kLaterEvents = 3'000;
  World& world = run.world();
  const auto go_on = [&] {
    for (int i = 0; i < kLaterEvents && world.step(); ++i) continue;
  };
  std::string future;
  try {
    if (!is_next_mutated) mutation.turn_off(world);
    run.step();
    mutation.turn_off(world);
    future = states_of(world) + identities_of(world);
    go_on();
    for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
      if (!world.is_up(n)) continue;
      world.crash(n, {});
      world.restart(n);
    }
    go_on();
  } catch (const std::exception& error) {
    future += error.what();
  }
  mutation.turn_on();
  return future + states_of(world) + std::to_string(world.digest());
}

int print_effects(int argc, char** argv) {
  host::ScenarioOptions options;
  std::vector<std::uint64_t> events;
  CLI::App app("Prints the events at which a mutation takes effect");
  app.add_option("scenario", options.file)->required();
  app.add_option("--events", events)->required();
  app.add_option("--seed", options.seed);
  app.add_option("--set", options.settings);
  app.add_option("--plugin", options.plugins);
  app.add_flag("--swarm", options.swarm);
  CLI11_PARSE(app, argc, argv);
  host::Listener quiet;
  const std::shared_ptr<const Scenario> scenario = host::load_scenario(options, quiet);
  const Mutation mutation(*scenario, options.plugins);
  Run run(scenario);
  std::ranges::sort(events);
  for (const std::uint64_t event : events) {
    while (run.world().events() + 1 < event && run.step()) continue;
    if (future_of(run, mutation, true) != future_of(run, mutation, false))
      std::puts(std::to_string(event).c_str());
  }
  return 0;
}

}  // namespace
}  // namespace seedbed

int main(int argc, char** argv) try {
  return seedbed::print_effects(argc, argv);
} catch (const std::exception& error) {
  std::fputs(error.what(), stderr);
  return 2;
}
