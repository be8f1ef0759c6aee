#include "sim/programs/nodes/inspection.h"

#include <algorithm>

#include "sim/base/command_line.h"
#include "sim/interfaces/adapter.h"
#include "sim/programs/nodes/host.h"
#include "sim/programs/os/rooted_path.h"

namespace seedbed::nodes {

namespace {

/// The program of a client is its adapter, unless it runs test commands.
ServiceId hosting_service(const World& world, NodeId node) {
  const bool has_adapters = world.prototype(NodeId{1}).handles(kPayloadType<ip::Segment>);
  return has_adapters && !world.prototype(node).handles(kPayloadType<Wake>) ? kAdapterService
                                                                            : ServiceId{};
}

}  // namespace

const tracer::RealNode* machine_of(const World& world, NodeId node) {
  return ProgramNode::find(world, node, hosting_service(world, node));
}

Inspection::Inspection(World& world, NodeId node)
    : world_(world), node_(node), is_alone_(!world.is_up(node) || !machine().alive()) {
  while (world_.is_paused(node_)) world_.resume(node_);
  for (NodeId client{world_.servers() + 1}; client.value <= world_.nodes(); ++client.value) {
    if (client != node_ && world_.is_up(client)) world_.pause(client);
  }
}

/// The world hands out a machine for changes only to its own host, which must not see the command.
tracer::RealNode& Inspection::machine() const {
  return const_cast<tracer::RealNode&>(*machine_of(world_, node_));
}

std::vector<std::string> Inspection::words_of(const std::string& line) const {
  const tracer::RootOptions& root = machine().options().root;
  if (root.is_foreign() && !os::find_rooted(root.image, "/bin/sh")) {
    const std::vector<std::string> words = split_command(line);
    if (words.empty()) throw os::ProgramFailed("a quotation mark is not closed");
    return words;
  }
  return {"/bin/sh", "-c", "exec </dev/null; " + line};
}

Inspection::Outcome Inspection::run(const std::string& line, const Sink& sink) {
  return is_alone_ ? run_alone(line, sink) : run_beside_program(line, sink);
}

void Inspection::finish_instant() {
  for (const Time now = world_.now(); world_.pending_events() > 0 && world_.next_event_at() <= now;)
    world_.step();
}

Inspection::Outcome Inspection::run_beside_program(const std::string& line, const Sink& sink) {
  const Time start = world_.now();
  const auto take_turn = [&] {
    world_.inject(node_, hosting_service(world_, node_), Wake{});
    finish_instant();
  };
  take_turn();  // This brings the clocks up to date.
  const tracer::ProgramOptions& program = *machine().last_program();
  machine().start_job({.number = tracer::RealNode::kDebuggerJob,
                       .command = words_of(line),
                       .environment = program.environment,
                       .directory = program.directory,
                       .seed = ++commands_});
  take_turn();
  do {
    sink("");
    for (const tracer::JobReport& report : machine().take_debugger_job()) {
      sink(report.output);
      if (report.status) return {report.status, world_.now() - start};
    }
  } while (machine().alive() && world_.now() - start < kTimeout && world_.step());
  machine().kill_job(tracer::RealNode::kDebuggerJob);
  if (machine().alive()) take_turn();
  machine().take_debugger_job();
  return {std::nullopt, world_.now() - start};
}

/// The command takes the place of the program, and finds the disk as that has left it.
Inspection::Outcome Inspection::run_alone(const std::string& line, const Sink& sink) {
  tracer::RealNode& node = machine();
  tracer::ProgramOptions program = *node.last_program();
  program.command = words_of(line);
  program.seed = ++commands_;
  program.output_to_log = true;
  tracer::RealNode::Moment now = node.last_moment();
  const std::int64_t start = now.clocks.monotonic;
  node.take_log();
  for (node.start(program, now);; node.run(now)) {
    sink("");
    for (const std::string& logged : node.take_log()) sink(logged + '\n');
    const std::vector<tracer::RealNode::Sync> syncs = node.take_syncs();
    for (const tracer::RealNode::Sync& sync : syncs) node.synced(sync.number);
    const std::int64_t wakes = syncs.empty() ? node.wakes() : now.clocks.monotonic;
    if (node.ended() || wakes > start + kTimeout.count()) break;
    const std::int64_t wait = std::max<std::int64_t>(wakes - now.clocks.monotonic, 1);
    now.clocks.monotonic += wait, now.clocks.wall += wait, now.time += wait;
  }
  const Duration took = node.ended() ? Duration(now.clocks.monotonic - start) : kTimeout;
  return {node.ended(), took, true};
}

}  // namespace seedbed::nodes
