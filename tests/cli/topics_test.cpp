// `list topics`, and `explain` of whatever a user may type: terms of the field, variants, roles,
// metrics and fault points, however they are spelled.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "sim/scenario/scenario_reader.h"
#include "tests/cli/command_line.h"

namespace seedbed::testing {
namespace {

using ::testing::AnyOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

nlohmann::json listed_topics() { return nlohmann::json::parse(seedbed("list topics --json").out); }

std::vector<std::string> names_of(const nlohmann::json& topic) {
  std::vector<std::string> names = {topic["name"]};
  for (const auto& other : topic.value("also", nlohmann::json::array())) names.push_back(other);
  return names;
}

/// Reduces a name to lowercase letters and digits, without a plural s.
std::string plain(std::string name) {
  std::erase_if(name, [](unsigned char c) { return std::isalnum(c) == 0; });
  for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (name.ends_with('s')) name.pop_back();
  return name;
}

std::size_t count(const std::string& text, const std::string& part) {
  std::size_t found = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) {
    ++found;
  }
  return found;
}

/// Each name starts the program, so the quick test takes a sample of the topics.
void expect_topics_under_all_their_names(std::size_t stride) {
  const nlohmann::json topics = listed_topics();
  for (std::size_t i = 0; i < topics.size(); i += stride) {
    const nlohmann::json& topic = topics[i];
    const std::string scenario = topic["scenario"];
    const std::string command = topic.contains("vary")
                                    ? "bench " + scenario + " " + std::string(topic["vary"])
                                    : "run " + scenario;
    for (const std::string& name : names_of(topic)) {
      const Outcome o = seedbed("explain " + name);
      EXPECT_EQ(o.code, 0) << name << o.err;
      EXPECT_EQ(count(o.out, "Try: " + binary() + " " + command + "\n"), 1U) << name << o.out;
    }
  }
}

TEST(Topics, ASampleIsFoundUnderAllItsNames) { expect_topics_under_all_their_names(16); }
TEST(TopicsLong, AllAreFoundUnderAllTheirNames) { expect_topics_under_all_their_names(1); }

TEST(Topics, EachNamesAScenarioAndSaysWhatItShows) {
  for (const auto& topic : listed_topics()) {
    const std::string scenario = topic["scenario"];
    EXPECT_THAT(scenario, StartsWith("scenarios/"));
    EXPECT_TRUE(read_scenario_file(source_dir() + "/" + scenario, {}).scenario) << scenario;
    EXPECT_FALSE(topic.value("shows", "").empty()) << topic["name"];
    EXPECT_FALSE(topic["about"].get<std::string>().empty()) << topic["name"];
  }
}

TEST(Topics, NoNameMeansTwo) {
  std::map<std::string, std::string> owners;
  for (const auto& topic : listed_topics()) {
    for (const std::string& name : names_of(topic)) {
      const auto [other, is_new] = owners.emplace(plain(name), topic["name"]);
      EXPECT_TRUE(is_new) << name << " is " << other->second << " and " << topic["name"];
    }
  }
}

TEST(Topics, EveryProtocolHasOne) {
  const nlohmann::json topics = listed_topics();
  for (const Protocol* p : all_protocols()) {
    EXPECT_TRUE(std::any_of(topics.begin(), topics.end(), [&](const auto& topic) {
      return topic.value("protocol", "") == p->name;
    })) << p->name;
  }
}

/// Chapter titles of a distributed systems textbook, and the entries that demonstrate them.
TEST(Topics, ServeTheHeadingsOfTextbooks) {
  const std::map<std::string, std::string> headings = {
      {"Synchronous communication", "services"},
      {"Asynchronous communication", "message_queue"},
      {"Data serialization", "event_log"},
      {"API gateway", "services"},
      {"Scalability", "services"},
      {"Vertical scaling", "services"},
      {"Horizontal scaling", "services"},
      {"Performance and availability", "papers/services"},
      {"Creating redundancy", "services"},
      {"Autoscaling", "services"},
      {"Load balancing", "services"},
      {"Replication", "replication"},
      {"Read replicas", "replication"},
      {"Partitioning", "sharded_store"},
      {"Federation", "shared_tables"},
      {"Denormalization", "derived_data"},
      {"Materialized views", "derived_data"},
      {"Multitenancy", "shared_tables"},
      {"SQL vs NoSQL", "sql-or-nosql"},
      {"Caching strategies", "cache"},
      {"Distributed caches", "cache"},
      {"CDNs", "cache"},
      {"Location coupling", "message_queue"},
      {"Broker pattern", "message_queue"},
      {"Temporal coupling", "services"},
      {"Message queues", "message_queue"},
      {"Business data and logic coupling", "derived_data"},
      {"Shared-nothing architecture", "sharded_store"},
      {"Selective data replication", "derived_data"},
      {"Event-driven architecture", "event_log"},
      {"Event-driven end-to-end", "derived_data"},
      {"Designing around dataflow", "derived_data"},
      {"Weak consistency", "replication"},
      {"Strong consistency", "raft"},
      {"Eventual consistency", "replication"},
      {"Different views on data", "derived_data"},
      {"2PC", "two_phase_commit"},
      {"Sagas", "saga"},
      {"Orchestration", "saga"},
      {"Choreography", "saga"},
      {"Process manager", "saga"},
      {"Workflow engines", "workflow_engine"},
      {"Dual writes", "derived_data"},
      {"Outbox", "derived_data"},
      {"Retrying failed steps", "derived_data"},
      {"CDC", "derived_data"},
      {"Idempotent consumer", "derived_data"},
      {"Time inconsistencies", "logical_clocks"},
      {"Lamport timestamps", "logical_clocks"},
      {"Vector clocks", "logical_clocks"},
      {"CRDTs", "crdt"},
      {"Local-first software", "crdt"},
      {"HotStuff", "hotstuff"},
      {"PBFT", "pbft"},
      {"Hybrid logical clocks", "logical_clocks"},
      {"Leaderless replication", "quorum_store"},
      {"Byzantine generals problem", "byzantine_generals"},
      {"Event sourcing", "derived_data"},
      {"CQRS", "derived_data"},
      {"Projections", "derived_data"},
      {"Distributed tracing", "services"},
      {"Bulkhead", "services"},
      {"OSI model", "osi"},
      {"Raft", "raft"},
      {"Paxos", "paxos"},
      {"Chaos engineering", "raft"},
      {"Consistent hashing", "sharded_store"},
      {"Hash ring", "papers/hashing"},
      {"Peer-to-peer", "plumtree"},
      {"Gossip", "gossip"},
      {"DHT", "kademlia"},
      {"Kademlia", "kademlia"},
      {"Chord", "chord"},
  };
  for (const auto& [heading, folder] : headings) {
    const Outcome o = seedbed("explain '" + heading + "'");
    EXPECT_EQ(o.code, 0) << heading;
    const std::string where = " scenarios/" + folder + "/";
    EXPECT_THAT(o.out, AnyOf(HasSubstr("Try: " + binary() + " run" + where),
                             HasSubstr("Try: " + binary() + " bench" + where)))
        << heading;
  }
}

TEST(Explain, TakesNamesHoweverTheyAreSpelled) {
  const std::string ring = seedbed("explain 'hash ring'").out;
  for (const char* name : {"hash-ring", "Hash Rings", "hash_ring", "HASHRING"}) {
    EXPECT_EQ(seedbed(std::string("explain ") + name).out, ring) << name;
  }
  const std::string commit = seedbed("explain two_phase_commit").out;
  EXPECT_THAT(commit, HasSubstr("Also called: 2PC"));
  for (const char* name : {"2pc", "two-phase commit", "Two Phase Commits"}) {
    EXPECT_EQ(seedbed(std::string("explain ") + name).out, commit) << name;
  }
  EXPECT_EQ(seedbed("explain Bit Rot").out, seedbed("explain bit_rot").out);
}

TEST(Explain, KnowsThePartsOfProtocols) {
  const std::string stable = seedbed("explain stable").out;
  EXPECT_THAT(stable,
              HasSubstr("`with: { pre_vote: true, check_quorum: true }`\nA variant of raft."));
  EXPECT_THAT(seedbed("explain lost_updates").out, HasSubstr("A metric of saga."));
  EXPECT_THAT(seedbed("explain asks_twice").out, HasSubstr("A fault point of saga."));
  EXPECT_THAT(seedbed("explain followers").out, HasSubstr("followers selects all such servers"));
  EXPECT_THAT(seedbed("explain deaths").out,
              HasSubstr("A metric of commit_over_raft, paxos_commit, three_phase_commit, "
                        "two_phase_commit."))
      << "what several protocols have is told once";
}

TEST(Explain, MeansWhatIsNearlyATopicOrAPart) {
  EXPECT_THAT(seedbed("explain orchestartion").err, HasSubstr("did you mean 'orchestration'?"));
  EXPECT_THAT(seedbed("explain lost_updaets").err, HasSubstr("did you mean 'lost_updates'?"));
  EXPECT_EQ(seedbed("explain nothing of the kind").code, 2);
}

TEST(Explain, HasALineForEachLayerOfTheOsiModel) {
  const std::string layers = seedbed("explain osi-model").out;
  for (const char* layer : {"1 physical", "2 data link", "3 network", "4 transport", "5 session",
                            "6 presentation", "7 application"}) {
    EXPECT_THAT(layers, HasSubstr("\n  " + std::string(layer) + " "));
  }
  EXPECT_THAT(seedbed("list topics").out, Not(HasSubstr("1 physical"))) << "a list has no tables";
}

TEST(Explain, TellsOfAProtocolsTopics) {
  const std::string saga = seedbed("explain saga").out;
  EXPECT_THAT(saga, HasSubstr("\ntopics\n"));
  EXPECT_THAT(saga, HasSubstr("\n  choreography: "));
  EXPECT_THAT(seedbed("explain vr").out, Not(HasSubstr("\ntopics\n"))) << "but for its own names";
}

TEST(ListOfOneProtocol, IsSuggestedInPlaceOfAFile) {
  using ::testing::HasSubstr;
  EXPECT_THAT(seedbed("run raft").err, HasSubstr("seedbed list scenarios raft"));
  const std::string listed = seedbed("list scenarios raft").out;
  EXPECT_THAT(listed, HasSubstr("scenarios/raft/swarm.yaml"));
  EXPECT_THAT(listed, ::testing::Not(HasSubstr("scenarios/chord/")));
  EXPECT_EQ(seedbed("list mutants rafts").code, 2);
}

}  // namespace
}  // namespace seedbed::testing
