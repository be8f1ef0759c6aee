#include "sim/programs/nodes/runtime.h"
#include "sim/protocol/builder.h"

#include <fmt/format.h>

#include <algorithm>

#include "protocols/maelstrom/client.h"
#include "protocols/maelstrom/server.h"
#include "protocols/maelstrom/services.h"
#include "sim/workload/client.h"

namespace seedbed::maelstrom {

extern const Protocol kProtocol;

namespace {

constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot, &faults::kMisdirect};
constexpr std::string_view kWeatherBeyond[] = {"network.duplicate", "network.corrupt"};

/// Clients once sent typed messages, and scenarios may still use their names.
constexpr MessageAlias kMessageAliases[] = {
    {"Request", Line::kName, detail::Direction::kFromClient},
    {"BroadcastRequest", Line::kName, detail::Direction::kFromClient},
    {"TxnRequest", Line::kName, detail::Direction::kFromClient},
    {"ValueRequest", Line::kName, detail::Direction::kFromClient},
    {"Reply", Line::kName, detail::Direction::kToClient},
    {"BroadcastReply", Line::kName, detail::Direction::kToClient},
    {"TxnReply", Line::kName, detail::Direction::kToClient},
    {"ValueReply", Line::kName, detail::Direction::kToClient},
    // It is a timer, so it matches no message, but it remains valid wherever the others are.
    {"Initialise", "Initialise"},
};

constexpr TopicInfo kTopics[] = {
    {"real-programs",
     "any language, Maelstrom, unmodified programs, Python, Go, Java, Node.js, "
     "Ruby, Rust, Gossip Glomers, lin-kv, g-set, g-counter, pn-counter, txn-list-append, "
     "txn-rw-register",
     "Nodes are programs in any language that exchange lines of JSON and run in simulated time.",
     "scenarios/maelstrom/broadcast.yaml: five Python programs that gossip"},
};

void deploy(ProcessBase& process, const Deployment& deployment) {
  static_cast<Server&>(process).deploy(deployment);
}

std::unique_ptr<ProcessBase> make_services() { return std::make_unique<Services>(); }

/// Word processors turn the hyphens of an option into a dash, which makes it a plain argument.
void note_dashes(const CommandLine& command, std::vector<std::string>& notes) {
  constexpr std::string_view kDashes[] = {"\u2013", "\u2014", "\u2212"};
  for (const std::string& word : command.words()) {
    const std::string_view rest =
        std::string_view(word).substr(std::min(word.find_first_not_of('-'), word.size()));
    for (const std::string_view dash : kDashes) {
      if (!rest.starts_with(dash)) continue;
      notes.push_back(fmt::format(
          "'{}' has a typographic dash, so it was passed to the program and had no effect on the "
          "test; an option begins with two hyphens",
          printable(word)));
    }
  }
}

Observations observations_of(const World& world) { return Server().observations_in(world); }

/// Returns notes on whether the run can be replayed, on refused connections and on the command.
std::vector<std::string> notes(const World& world) {
  std::vector<std::string> all = nodes::notes_on(
      observations_of(world), "nodes must communicate through standard input and output");
  const ProcessBase& server = world.prototype(NodeId{1});
  if (&server.type() == &Server::kType) {
    note_dashes(static_cast<const Server&>(server).settings().command, all);
  }
  return all;
}

std::vector<external::Gap> gaps(const World& world) { return observations_of(world).all_gaps(); }

constexpr Protocol kDescription = {
    .name = "maelstrom",
    .title = "Real programs as nodes",
    .paper = "Kingsbury, Maelstrom: github.com/jepsen-io/maelstrom, doc/protocol.md",
    .about =
        "Each node is an unmodified program in any language that reads and writes lines of JSON, "
        "following Maelstrom's protocol. Seedbed intercepts its blocking calls and simulates its "
        "clocks, random bytes and disk, so a seed determines the whole run, including threads and "
        "timers. This requires Linux on x86-64 and permission to use ptrace: if "
        "kernel.yama.ptrace_scope is 2 or more, set it to 1, and give a container that forbids "
        "ptrace --cap-add=SYS_PTRACE.",
    .workload = "broadcast, counter, echo, kv, log, set, txn, unique-ids",
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyond,
    .deploy = deploy,
    .topics = kTopics,
    .client = make_client<Client>,
    .notes = notes,
    .hooks = {.runtime = nodes::runtime},
    .real_programs = true,
    .helper = make_services,
    .message_aliases = kMessageAliases,
    .gaps = gaps,
};

constexpr auto kDefinition =
    define_protocol<Server>(kDescription)
        .metric(kServerMessages,
                "messages between servers, or between servers and services such as lin-kv")
        .metric(kClientMessages, "messages from and to clients, including `init` and `topology`");

}  // namespace

constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::maelstrom
