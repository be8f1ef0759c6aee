// The description of `protocol: servers`, and what its results say about each server.
#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/checks/single_test.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/adapter.h"
#include "sim/programs/servers/node/command_runner.h"
#include "sim/programs/servers/node/server.h"
#include "sim/programs/servers/runtime.h"
#include "sim/protocol/builder.h"
#include "sim/protocol/gap_names.h"
#include "sim/protocol/server_status.h"

namespace seedbed::servers {

extern const Protocol kProtocol;

namespace {

constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,      &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot,
    &faults::kMisdirect, &kCorruptFile,      &kTruncateFile};
/// TCP provides the order.
constexpr std::string_view kWeatherBeyond[] = {"network.order"};

constexpr TopicInfo kTopics[] = {
    {"real-servers", "unmodified servers, TCP, UDP, sockets, client adapters, pcap, Wireshark", "",
     "scenarios/servers/etcd/serializable-reads.yaml: three etcd members that serve stale reads"},
    {"applications",
     "services, Compose, depends_on, healthcheck, Antithesis, test commands, pytest, SIGTERM, "
     "graceful shutdown, upgrade, Toxiproxy",
     "An application's own services and tests run as real servers, under everyday faults.",
     "scenarios/applications/jobs/deployment.yaml: workers that lose jobs in a rolling restart"},
};

Parameters parameters_of(std::span<const Value> values) {
  return bind_parameters<Parameters>(values);
}

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const Parameters parameters = parameters_of(values);
  if (parameters.test && nodes != 1) return "`test` needs `nodes: 1`";
  if (parameters.symptoms && !parameters.test) return "`symptoms` needs `test: true`";
  if (!parameters.inherits.entries().empty() && !parameters.test)
    return "`inherits` needs `test: true`";
  for (const auto& [name, text] : parameters.roles.entries()) {
    if (find_role(name) == nullptr) {
      return "expected the keys of `roles` to be leader, follower, candidate, primary or replica";
    }
    if (text.empty()) return "expected a part of a log line for each of `roles`, got an empty one";
  }
  for (const auto& [name, value] : parameters.env.entries()) {
    if (name.empty() || name.contains('=')) {
      return "expected the keys of `env` to be names of variables, without '='";
    }
  }
  for (const std::string& path : parameters.routes.words()) {
    if (!path.starts_with('/')) return "expected paths without a method in `routes`: /users/{name}";
  }
  if (nodes::only_word(parameters.user) == "root") {
    return "`user` cannot be root, because programs run without privileges";
  }
  return "";
}

std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig&, bool) {
  return parameters_of(values).recovery;
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  static_cast<Server&>(process).deploy(deployment);
}

template <class ClientHost>
std::unique_ptr<ProcessBase> make_client_host(const Deployment& deployment) {
  auto host = std::make_unique<ClientHost>();
  host->configure(parameters_of(deployment.parameters));
  host->deploy(deployment);
  return host;
}

std::unique_ptr<ProcessBase> make_adapter(const Deployment& deployment) {
  const bool runs_commands = deployment.workload && deployment.workload->kind->runs_commands;
  return (runs_commands ? make_client_host<CommandRunner> : make_client_host<Adapter>)(deployment);
}

Duration warmup(std::span<const Value> values) { return parameters_of(values).warmup; }

bool knows_role(std::span<const Value> values, std::string_view role) {
  return std::ranges::any_of(parameters_of(values).roles.entries(), [&](const auto& entry) {
    return find_role(entry.first) == find_role(role);
  });
}

/// If no request was served, this quotes the adapters' most frequent error, and the log of one
/// server that has not exited.
void note_silent_server(const World& world, const ServerJournal& journal,
                        std::vector<std::string>& notes) {
  if (std::ranges::any_of(journal.servers, [](const ServerRecord& r) { return r.served > 0; })) {
    return;
  }
  const auto error = std::ranges::max_element(
      journal.adapter_errors, [](const auto& a, const auto& b) { return a.second < b.second; });
  if (error != journal.adapter_errors.end()) {
    notes.push_back(fmt::format(
        "the adapters' most frequent error ({}): {}",
        error->second == 1 ? "once" : fmt::format("{} times", error->second), error->first));
    notes.emplace_back("clients cannot reach a server that listens only on localhost");
  }
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const ProcessBase* const process = world.process(n);
    if (process == nullptr || &process->type() != &Server::kType) continue;
    const std::vector<std::string> log = static_cast<const Server*>(process)->log_excerpt();
    if (journal.of(n).requests == 0 || !journal.of(n).exits.empty() || log.empty()) continue;
    return notes.push_back(fmt::format("the server on {} served no request{}{}", world.names()(n),
                                       gaps_remark(journal.observations.gaps_of(n)),
                                       quoted_log(log)));
  }
}

void note_ungraceful_stops(const World& world, const ServerJournal& journal,
                           std::vector<std::string>& notes) {
  const auto note = [&](auto member, std::string_view text) {
    std::string names;
    for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
      if (journal.of(n).*member) names += (names.empty() ? "" : ", ") + world.names()(n);
    }
    if (!names.empty()) notes.push_back(fmt::format("{} {}", names, text));
  };
  note(&ServerRecord::forced_stops, "had to be killed at the end of a grace period");
  note(&ServerRecord::dies_of_stop_signal,
       "died of the stop signal; a graceful shutdown needs a handler, and `exec` in a script");
}

void note_containers(const World& world, const ServerJournal& journal,
                     std::vector<std::string>& notes) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (journal.of(n).lost_in_deployment.empty()) continue;
    notes.push_back(fmt::format("a deployment of {} lost the files outside its volumes: {}",
                                world.names()(n), journal.of(n).lost_in_deployment));
  }
}

std::vector<std::string> notes(const World& world) {
  const ServerJournal journal = server_journal(world);
  std::vector<std::string> all =
      nodes::notes_on(journal.observations, "programs can reach only the nodes");
  if (journal.setup_completed_at > journal.available_at && journal.available_at) {
    all.push_back(
        fmt::format("the tests began before the setup completed at {}; set `with.setup_timeout`",
                    to_text(*journal.setup_completed_at)));
  }
  if (journal.boot.gained > Duration{}) {
    all.push_back(fmt::format(
        "the services waited for {} to start, which `duration` and the times of the logs omit",
        to_text(1_ms * (journal.boot.gained.count() / (1_ms).count() + 1))));
  }
  for (const std::string& name : journal.tests.disturbed) {
    all.push_back(
        fmt::format("{} failed after another final command, but passes on its own", name));
  }
  if (const Duration held = time_of_holds(journal); held >= 100_ms && journal.tests.has_test_ended)
    all.push_back(fmt::format("the test's threads were held for {} in all",
                              to_text(1_ms * (held.count() / (1_ms).count()))));
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const ServerRecord& record = journal.of(n);
    if (record.charged >= 100_ms) {
      all.push_back(fmt::format(
          "a program on {} was charged {} of simulated time for computing, because it read "
          "the clock or made calls without waiting",
          world.names()(n), to_text(1_ms * (record.charged.count() / (1_ms).count()))));
    }
    if (record.exits.empty()) continue;
    const ServerExit& last = record.exits.back();
    const std::size_t count = record.exits.size();
    all.push_back(fmt::format("the server on {} exited {}; at {} it {}{}{}", world.names()(n),
                              count == 1 ? "once" : fmt::format("{} times", count),
                              to_text(last.at), last.how,
                              gaps_remark(journal.observations.gaps_of(n)), quoted_log(last.log)));
  }
  note_containers(world, journal, all);
  note_ungraceful_stops(world, journal, all);
  note_silent_server(world, journal, all);
  return all;
}

std::vector<external::Gap> gaps(const World& world) {
  return server_journal(world).observations.all_gaps();
}

std::string idle(const World& world) {
  const auto has_exits = [](const ServerRecord& record) { return !record.exits.empty(); };
  if (std::ranges::count_if(server_journal(world).servers, has_exits) >= world.initial_servers()) {
    return "every server has exited";
  }
  // A program without a network shows by its assertions that it works.
  const auto has_held = [](const auto& entry) { return entry.second.has_held; };
  if (std::ranges::any_of(server_journal(world).tests.assertions, has_held)) return "";
  return world.messages().delivered == 0 ? "the servers exchanged no packets, and made no assertion"
                                         : "";
}

/// Once the faults have ended, only the spares and the removed nodes are down.
std::vector<ServerStatus> status(const World& world) {
  const ServerJournal journal = server_journal(world);
  std::vector<ServerStatus> all;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const ServerRecord& record = journal.of(n);
    all.push_back({.node = n,
                   .is_running = world.process(n) != nullptr && world.process(n)->role() != kDown,
                   .is_removed = !world.is_up(n),
                   .starts = record.starts,
                   .exits = record.exits.size(),
                   .fatal_signals = record.fatal_signals.size(),
                   .requests = record.requests,
                   .served = record.served,
                   .first_served = record.first_served,
                   .last_served = record.last_served,
                   .declined_calls = gap_names(journal.observations.gaps_of(n),
                                               external::Gap::Kind::kRefusedCall)});
    all.back().name = world.names()(n);
    all.back().image = record.image, all.back().image_id = record.image_id;
    all.back().has_completed = record.has_completed;
    const auto& changes = journal.observations.host_changes;
    if (const auto own = changes.find(n); own != changes.end()) {
      for (const auto& [path, change] : own->second) all.back().outside_paths.push_back(path);
    }
    for (const ServerExit& exit : record.exits) all.back().exited_at.push_back(exit.at);
    if (record.exits.empty()) continue;
    all.back().last_exit = record.exits.back().how;
    all.back().log = record.exits.back().log;
  }
  return all;
}

constexpr NetworkServers kNetworkServers = {make_adapter, warmup, knows_role, idle, status};

constexpr Protocol kDescription = {
    .name = "servers",
    .title = "Real network servers as nodes",
    .paper = "Kingsbury, Jepsen: jepsen.io",
    .about =
        "Each node runs an unmodified server, such as etcd or Redis, with simulated TCP, UDP, "
        "clocks, random bytes and disk, so a seed determines the whole run. Beside each client "
        "runs an adapter, which reads requests as lines of JSON and uses the server's own client "
        "library. This is not a sandbox: run only programs that you trust. It requires Linux on "
        "x86-64 and permission to use ptrace: if kernel.yama.ptrace_scope is 2 or more, set it to "
        "1, and give a container that forbids ptrace --cap-add=SYS_PTRACE.",
    .workload =
        "broadcast, commands, counter, echo, http, kv, lock, log, queue, set, txn, unique-ids, "
        "watch",
    .max_nodes = kMostMachines,
    .roles = kRoles,
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyond,
    .validate = validate,
    .recovery = recovery,
    .deploy = deploy,
    .topics = kTopics,
    .needs_every_server = true,
    .notes = notes,
    .hooks = {.not_explorable = detail::kStateIsOutside, .runtime = runtime},
    .real_programs = true,
    .network_servers = &kNetworkServers,
    .gaps = gaps,
};

constexpr auto kDefinition =
    define_protocol<Server>(kDescription)
        .metric("server_exits", "times that a server exited by itself and was started again")
        .metric("adapter_restarts",
                "times that an adapter was killed because it did not respond in time")
        .metric("retransmissions", "TCP segments that were sent again");

}  // namespace

constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::servers
