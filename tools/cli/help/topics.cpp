#include "tools/cli/help/topics.h"

#include <algorithm>
#include <array>
#include <string>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"

namespace seedbed::cli {

namespace {

/// Topics that do not belong to a single protocol.
constexpr std::array kShared = {
    TopicInfo{
        "chaos engineering", "fault injection",
        "Injecting faults deliberately while clients are running, to see how the system responds. "
        "No acknowledged operation may be lost, and the service must recover. See the scenario key "
        "`chaos`, `seedbed list faults`, and `sweep --swarm`, which chooses faults at random.",
        "scenarios/raft/chaos.yaml: no acknowledged write is lost despite crashes, partitions, "
        "message loss and clock jumps"},
    TopicInfo{"availability", "performance and availability, uptime, service level, SLA, nines",
              "The fraction of requests that succeed in time. 99.9% allows 8.8 hours of downtime "
              "per year. `bench` reports the measure `answered` with a confidence interval over "
              "many seeds; `run --verbose` shows the longest gap and the throughput over time.",
              "scenarios/papers/services/chain.yaml: a chain of thirty services, each 99.99% "
              "available, is 99.7% available"},
    TopicInfo{"consensus",
              "replicated log, state machine replication, replicated state machine, total order "
              "broadcast",
              "Servers agree on a single order of operations despite crashes and message loss. No "
              "two servers may ever decide differently. See the protocols raft, paxos, synod and "
              "vr; simple_paxos agrees on a single value.",
              "scenarios/side-by-side.yaml: every replicated log runs under the same faults"},
    TopicInfo{
        "consistent hashing", "",
        "Assigns keys to servers by hash, so that adding or removing a server moves only that "
        "server's keys. The protocol sharded_store implements a hash ring, jump hash and "
        "rendezvous hashing; chord also uses consistent hashing.",
        "scenarios/sharded_store/growing.yaml: two servers join, and most shards do not move"},
    TopicInfo{
        "hash ring", "ring hash, virtual nodes",
        "Consistent hashing on a circle: each server owns points on the circle, and a key belongs "
        "to the server with the next point. More points per server (virtual nodes) balance the "
        "load more evenly. See the parameter `points` of the protocol sharded_store.",
        "scenarios/papers/hashing/moved-ring.yaml: adding an eleventh server moves about 1/11 of "
        "the shards"},
    TopicInfo{"distributed hash table", "DHT",
              "A key-value table spread over many nodes, each of which knows only a few others. A "
              "lookup must reach the node that owns a key in a few hops, even under churn. See the "
              "protocols chord and kademlia.",
              "scenarios/kademlia/churn.yaml: lookups of keys and blocks eventually succeed while "
              "nodes crash and join"},
    TopicInfo{
        "peer-to-peer", "P2P, peer-to-peer network, overlay network",
        "All nodes have the same role and there is no coordinator, so the system must not depend "
        "on any single node. The protocols chord and kademlia look up keys, gossip and plumtree "
        "disseminate values, and swim tracks membership.",
        "scenarios/plumtree/churn.yaml: every value reaches every node while nodes join and leave"},
    TopicInfo{"failure detector", "failure detection, group membership",
              "Uses timeouts to determine which servers are up. Every crash must be detected, and "
              "a server that was wrongly suspected must eventually be trusted again. See the "
              "protocols heartbeat and swim.",
              "scenarios/swim/crashes.yaml: all members detect every crash within a time bound"},
    TopicInfo{
        "distributed transaction", "atomic commitment, atomic commit",
        "A transaction that spans several nodes, which must all commit or all abort. See the "
        "protocols two_phase_commit, three_phase_commit, paxos_commit and commit_over_raft, which "
        "differ in how they handle a coordinator crash.",
        "scenarios/two_phase_commit/crashes.yaml: bank transfers lose no money while nodes crash"},
    TopicInfo{"linearizability", "strong consistency, atomic consistency, linearizable consistency",
              "The system behaves as if there were a single copy of the data: every read returns "
              "the latest write acknowledged before the read began, or a concurrent write. See the "
              "check `linearizable`.",
              "scenarios/raft/mutants/reads-locally.yaml: a partitioned leader serves a stale "
              "read, and the check detects it"},
    TopicInfo{"weak consistency", "causal consistency, sequential consistency, session guarantee",
              "A read may return a stale value, within the limits that the system guarantees. The "
              "workload kv has a check for each guarantee, including sequential, causal, pram, "
              "read-your-writes and monotonic-reads. List the ones you need under the scenario key "
              "`check`.",
              "scenarios/replication/read-replicas.yaml: an order appears, disappears and "
              "reappears; with --set with.reads=session, each client at least sees its own writes"},
    TopicInfo{"eventual consistency", "",
              "Replicas may diverge temporarily, but must converge once writes and faults stop. "
              "See the checks `eventual` (workload kv), `agreement` (workload broadcast) and "
              "`convergence` (recorded histories).",
              "scenarios/replication/near-readers.yaml: clients of a partitioned server read stale "
              "values, and all reads eventually agree"},
    TopicInfo{"serializability", "isolation level, transaction isolation",
              "Concurrent transactions have the same effect as some serial execution. See the "
              "checks serializable and strict-serializable; list-append and rw-register also check "
              "recorded histories at weaker isolation levels.",
              "scenarios/two_phase_commit/list-append.yaml: transactions append to lists, whose "
              "contents reveal the serialization order"},
    TopicInfo{
        "OSI model",
        "OSI layers, seven layers, network layers, network stack, protocol stack, physical layer, "
        "data link layer, transport layer, session layer, presentation layer, application layer",
        "Seven network layers, each built on the one below. A fault that a layer masks appears to "
        "higher layers only as delay; a fault that no layer masks reaches the caller. Each line "
        "gives the setting that models the layer, a fault, and how it is handled.\n"
        "  1 physical      network.latency and bandwidth. A link's bandwidth drops temporarily; "
        "nothing masks this, so messages are delayed.\n"
        "  2 data link     network.corrupt. A bit flips; the receiver's checksum fails, the "
        "message is dropped, and layer 4 retransmits it.\n"
        "  3 network       network.topology. A link is cut; messages are rerouted.\n"
        "  4 transport     network.order and network.transport. A message is lost; the sender "
        "retransmits it. A connection is reset; the next message opens a new one.\n"
        "  5 session       raft's session_timeout. A client's session expires; the client opens a "
        "new one without learning whether its last request took effect.\n"
        "  6 presentation  event_log's upgrade. A writer switches to a format version that the "
        "reader does not support; an operator must upgrade the reader.\n"
        "  7 application   The protocol itself. A service returns an error; the caller may retry.",
        "scenarios/osi/4-transport.yaml: packet loss delays some requests, but all of them "
        "succeed; the same directory has scenarios for the other layers"},
};

/// Normalizes a name for comparison: "Hash-Rings" becomes "hashring".
std::string letters_of(std::string_view name) {
  std::string letters = in_lower_case(name);
  std::erase_if(letters, [](char c) { return c == '-' || c == '_' || c == ' '; });
  if (letters.size() > 1 && letters.back() == 's') letters.pop_back();
  return letters;
}

}  // namespace

bool is_same_name(std::string_view a, std::string_view b) { return letters_of(a) == letters_of(b); }

std::vector<std::string_view> Topic::other_names() const { return split_list(info.also); }

bool Topic::is_called(std::string_view name) const {
  const std::vector<std::string_view> others = other_names();
  return is_same_name(name, info.name) ||
         std::any_of(others.begin(), others.end(),
                     [&](std::string_view other) { return is_same_name(name, other); });
}

std::string_view Topic::scenario() const {
  return info.see.substr(0, info.see.find_first_of(" :"));
}

std::string_view Topic::comparison() const {
  const std::string_view shown = info.see.substr(0, info.see.find(": "));
  return shown.substr(std::min(scenario().size() + 1, shown.size()));
}

std::string_view Topic::shows() const {
  return info.see.substr(std::min(info.see.find(": "), info.see.size() - 2) + 2);
}

std::vector<Topic> all_topics() {
  std::vector<Topic> topics(kShared.size());
  std::transform(kShared.begin(), kShared.end(), topics.begin(),
                 [](const TopicInfo& info) { return Topic{info}; });
  for (const Protocol* p : all_protocols()) {
    for (const TopicInfo& info : p->topics) topics.push_back({info, p});
  }
  std::sort(topics.begin(), topics.end(), [](const Topic& a, const Topic& b) {
    return letters_of(a.info.name) < letters_of(b.info.name);
  });
  return topics;
}

}  // namespace seedbed::cli
