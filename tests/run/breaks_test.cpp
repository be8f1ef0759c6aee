// A mutant's run must diverge from the correct protocol's at the rule that its registry entry
// names: the first handler that differs in its messages, timers, writes or resulting state.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "sim/run/run.h"
#include "tests/support/paths.h"
#include "tests/support/scenarios.h"

namespace seedbed::testing {
namespace {

/// The observable effects of the last event.
class Doings final : public Observer {
 public:
  void on_event(std::uint64_t, Time, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override {
    did = digest;
    begin(event, payload);
  }
  void on_turn(const Event& event, const PayloadHeader* payload) override { begin(event, payload); }
  void on_send(const MessageKey& key, const PayloadHeader& payload, const Fate&, bool) override {
    add(hash_of(payload.digest, key.to.value));
  }
  void on_defer(const PayloadHeader& payload, bool) override { add(payload.digest); }

  std::uint64_t did = 0;
  NodeId node;
  std::string_view handler;

 private:
  void begin(const Event& event, const PayloadHeader* payload) {
    node = event.node;
    handler = payload != nullptr ? payload->type->name : name_of(event.kind());
  }
  void add(std::uint64_t word) { did = fold(did + kGolden, word); }
};

std::string state_of_node(const seedbed::Run& run, NodeId node) {
  std::string text;
  const ProcessBase* const process = node ? run.world().process(node) : nullptr;
  if (process != nullptr) process->text(text);
  return text;
}

/// The handler in which the two runs diverge.
std::string parting(const std::shared_ptr<const Scenario>& mutant) {
  auto correct = std::make_shared<Scenario>(*mutant);
  correct->mutant.clear();
  seedbed::Run left(mutant), right(correct);
  Doings one, other;
  left.observe(&one);
  right.observe(&other);
  for (;;) {
    const std::uint64_t before = left.world().digest();
    const bool left_goes_on = left.step();
    const bool goes_on = right.step() && left_goes_on;
    if (left.world().digest() != right.world().digest()) return fmt::format("hidden {:x}", before);
    if (one.did != other.did) return std::string(one.handler);
    if (state_of_node(left, one.node) != state_of_node(right, one.node)) {
      return std::string(one.handler);
    }
    if (!goes_on) return left.violations().empty() ? "" : std::string(one.handler);
  }
}

/// Rules whose violation shows later than it happens, or first in another handler.
const std::map<std::string, std::string>& seen_first_in() {
  static const std::map<std::string, std::string> kSeen = {
      {"byzantine_generals/trusts-unsigned", "NextRound"},  // says what he believes
      {"chord/finger-as-owner", "FixFingersTimer"},         // looks for owners, too
      {"commit_over_raft/speaks-at-once", "Response"},      // would have started it
      {"crdt/draws-positions", "Have"},                     // sends the position
      {"crdt/positions-by-number", "Have"},
      {"derived_data/saves-position-apart", "boot"},  // reads what was saved
      {"hotstuff/commits-over-gaps", "NewView"},      // brings a vote, too
      {"journaled_store/trusts-disk", "Request"},     // reads what was recovered
      {"message_queue/remembers-in-memory", "Worked"},
      {"paxos_commit/acceptor-forgets", "Phase1a"},
      {"raft/snapshot-drops-sessions", "LogSynced"},
      {"raft/trusts-lost-tail", "RequestVote"},
      {"sharded_store/merges-without-epoch", "Move"},  // is taken again
      {"synod/forgets-promise", "HeartbeatTimeout"},
  };
  return kSeen;
}

class Breaks : public ::testing::TestWithParam<std::string> {};

TEST_P(Breaks, WhatItsRowSays) {
  const auto path = source_dir() + "/scenarios/" + GetParam();
  const auto scenario = std::make_shared<const Scenario>(*read_scenario_file(path, {}).scenario);
  const auto mutant =
      std::ranges::find(scenario->protocol->mutants, scenario->mutant, &MutantInfo::name);
  const std::string key = fmt::format("{}/{}", scenario->protocol->name, scenario->mutant);
  const auto seen = seen_first_in().find(key);
  EXPECT_EQ(parting(scenario), seen == seen_first_in().end() ? mutant->breaks : seen->second);
}

INSTANTIATE_TEST_SUITE_P(Corpus, Breaks,
                         ::testing::ValuesIn(with_key(regression_files(), "mutant")),
                         [](const auto& tested) { return test_name(tested.param); });

/// Of its process, which may be another one in a variant.
std::set<std::string_view> handlers_of(const Protocol& protocol) {
  std::set<std::string_view> handled = {"boot"};
  const auto add = [&](const VariantInfo& variant) {
    std::vector<Value> values;
    for (const Parameter& p : protocol.parameters) {
      const auto set =
          std::ranges::find(variant.settings, p.name, &VariantInfo::Setting::parameter);
      values.push_back(set == variant.settings.end() ? p.initial : set->value);
    }
    for (const auto& process : protocol.make_each(values)) {
      for (std::size_t i = 0; !process->handled(i).empty(); ++i) {
        handled.insert(process->handled(i));
      }
    }
  };
  add({});
  for (const VariantInfo& variant : protocol.variants) add(variant);
  return handled;
}

TEST(BreaksOfMutants, NamesAHandlerOfEachProtocol) {
  for (const Protocol* protocol : all_protocols()) {
    const std::set<std::string_view> handled = handlers_of(*protocol);
    for (const MutantInfo& mutant : protocol->mutants) {
      EXPECT_TRUE(handled.contains(mutant.breaks)) << protocol->name << " " << mutant.name;
    }
  }
}

}  // namespace
}  // namespace seedbed::testing
