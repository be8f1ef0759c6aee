// What servers and adapters have in common: a machine that runs a program and is connected to the
// network. The process models the kernel, so it lives on when the program is killed or exits.
#pragma once

#include <string>
#include <vector>

#include "protocols/maelstrom/wire.h"
#include "protocols/servers/cluster.h"
#include "protocols/servers/parameters.h"
#include "protocols/servers/tcp.h"
#include "sim/protocol/program_node.h"
#include "sim/protocol/protocol.h"
#include "sim/protocol/server_journal.h"

namespace seedbed::servers {

using maelstrom::Said;
/// The program's next timer is due.
struct Wake {};

class Host {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void deploy(const Deployment& deployment);

  void on(Context& ctx, const Envelope&, const ip::Segment& segment);
  void on(Context& ctx, const Envelope&, const ip::Datagram& datagram);
  void on(Context& ctx, const Retransmit& timer);
  void on(Context& ctx, const AckDue& timer) { tcp_.acknowledge(ctx, timer); }
  void on(Context& ctx, const Wake&) { run(ctx); }
  void on(Context& ctx, const ProgramSynced& synced);
  void on(Context& ctx, const SyncFailed& failed);
  void on(Context&, const Said&) {}

 protected:
  Host() = default;
  Host(const Host&) = default;
  Host& operator=(const Host&) = default;
  ~Host() = default;

  /// Starts the program, after killing the one that is running.
  void launch(Context& ctx);
  /// Kills the program. Its peers see its connections close.
  void kill(Context& ctx);
  /// Lets the program run until it is idle.
  void run(Context& ctx);
  /// Returns the last lines of the program's log.
  static std::vector<std::string> log_tail(Context& ctx);

  virtual void on_incidents(Context&, const external::Incidents&) {}
  virtual void on_segment(Context&, const external::Segment&) {}
  virtual void on_log(Context&, std::string_view /*line*/) {}
  virtual void on_output(Context&, const std::string& /*line*/) {}
  /// The program has ended by itself with this waitpid status. What was left of it has been killed.
  virtual void on_exit(Context& ctx, int status) = 0;

  Parameters parameters_;
  Cluster cluster_;
  Tcp tcp_;
  bool is_running_ = false;

 private:
  template <class Step>
  void take_turn(Context& ctx, Step step);
  void attend(Context& ctx);
  void send_segments(Context& ctx);

  ProgramTimer wake_;
};

/// The base of a process that is a Host and handles `More` besides.
template <class Derived, class... More>
using HostProcess = Process<Derived, ip::Segment, ip::Datagram, Retransmit, AckDue, Wake,
                            ProgramSynced, SyncFailed, Said, More...>;

/// "died of SIGSEGV".
std::string death_by(int signal);
/// Describes a waitpid status: "exited with code 1".
std::string exit_text(int status);

/// Returns the start of a program's text as valid UTF-8.
std::string printable(std::string_view text);

}  // namespace seedbed::servers
