// A node that runs an external program. Incoming messages go to its standard input, and its output
// lines are sent as messages. Processing takes no simulated time unless `processing` is set. The
// program sees the node's simulated clocks and disk.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/maelstrom/storm_limit.h"
#include "protocols/maelstrom/topology.h"
#include "protocols/maelstrom/wire.h"
#include "sim/programs/nodes/cpu_limit.h"
#include "sim/programs/nodes/host.h"
#include "sim/programs/nodes/project_parameters.h"
#include "sim/protocol/protocol.h"
#include "sim/world/context.h"

namespace seedbed::maelstrom {

struct Parameters {
  CommandLine command;
  Duration processing;
  std::uint32_t processors = 1;
  bool shuffle = false;
  std::uint32_t memory = 2'048;
  Neighbours topology = Neighbours::kGrid;
  std::uint32_t message_limit = 20'000;
  bool open_loop = true;  // The reader passes it on to the clients, in MaelstromConfig.
  bool stop_after_reads = false;
  CommandLine project, workdir, writable;
  Duration cpu_limit = 10_s;

  constexpr void parameters(auto& p) {
    p("command", command,
      "the program that each node runs, with its arguments; file names are relative to the "
      "scenario");
    p("processing", processing,
      "time that a node takes to process input; messages that arrive during this time are "
      "delivered together, so the program's threads run concurrently",
      Duration{}, 60_s, " | 200us | 5ms");
    p("processors", processors, "number of CPUs reported to the program", 1U, 64U);
    p("shuffle", shuffle, "whether the seed may let other threads go first at any system call",
      " | true");
    p("memory", memory, "memory limit per node, in MiB", 16U, 1'048'576U);
    p("topology", topology, "neighbours that the `topology` message suggests to each node",
      Neighbours::kGrid, Neighbours::kTree4);
    p("message_limit", message_limit,
      "number of messages that a node may send to other nodes in one simulated second; more end "
      "the run as a message storm",
      1U, 1'000'000'000U);
    p("open_loop", open_loop,
      "whether a client starts an operation on schedule while it awaits a response; otherwise it "
      "waits, as in Maelstrom",
      kNotDrawn);
    p("stop_after_reads", stop_after_reads,
      "whether the programs stop running once the final reads are complete, as in Maelstrom",
      kNotDrawn);
    declare_words(p, "project", project, WordList::kHostFolder,
                  "the folder that programs see as /project; by default, that of the scenario");
    nodes::declare_project_access(p, workdir, writable);
    nodes::declare_cpu_limit(p, cpu_limit);
  }
};

/// The metrics from which a result computes Maelstrom's messages per operation.
inline constexpr std::string_view kServerMessages = "server_messages";
inline constexpr std::string_view kClientMessages = "client_messages";

/// The timer that fires when the program has started, and sends it `init`.
struct Initialise {};
/// The timer that starts a program again after an error of its disk has made it exit.
struct Supervise {};

class Server final
    : public Process<Server, Line, Initialise, InitOverdue, nodes::Wake, Processed, ProgramSynced,
                     SyncFailed, programs::Said, WallClockJumped, Supervise>,
      public nodes::Host,
      public ObservedProgram {
 public:
  Server() : Host(kLongestLogLine) {}
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void deploy(const Deployment& deployment);
  const Parameters& settings() const { return parameters_; }

  void start(Context& ctx, const Recovered& durable);
  using Host::on;
  void on(Context& ctx, const Envelope& from, const Line& line);
  void on(Context& ctx, const Initialise&);
  void on(Context& ctx, const InitOverdue&);
  void on(Context& ctx, const nodes::Wake&);
  void on(Context& ctx, const Processed&);
  void on(Context& ctx, const Supervise&) { start(ctx, ctx.durable()); }

  Observations observations_in(const World& world) const override;
  void describe(auto& d) const { d("given", given_)("written", written_); }

 private:
  /// The response that the program owes. The values are the `msg_id` of its request.
  enum class Awaits : std::uint8_t { kNothing, kInitOk, kTopologyOk };

  static constexpr std::size_t kLongestLogLine = 65'536;

  Observations& observations(Context& ctx) const override;
  void check_setup(Context& ctx, const os::ProgramFailed& failed, bool is_launch) const override;
  void on_launch(Context& ctx) override;
  void send_traffic(Context& ctx) override;
  void on_incidents(Context& ctx, const tracer::Incidents& incidents) override;
  void on_exit(Context& ctx, int status) override;

  bool is_test_over(Context& ctx) const;
  void send_setup(Context& ctx, std::string_view fields);
  void deliver(Context& ctx, std::string_view line);
  void send_line(Context& ctx, const std::string& line);
  NodeId receiver(const Context& ctx, std::string_view name) const;
  void on_setup_response(Context& ctx, const Value& body);

  Parameters parameters_;
  Deployment deployment_;
  Awaits awaits_ = Awaits::kInitOk;
  TimerId init_overdue_;
  std::optional<Time> disk_error_at_;  // The latest one of the running program.
  std::vector<std::string> held_;  // Requests of clients that wait for the program to be set up.
  StormLimit storm_limit_;
  std::vector<std::string> arrived_;  // Lines not yet passed to the program.
  std::uint64_t given_ = 0;           // Number of lines passed to the program.
  std::uint64_t written_ = 0;
};

}  // namespace seedbed::maelstrom
