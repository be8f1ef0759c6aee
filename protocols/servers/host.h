// What servers and adapters have in common: a machine that runs a program and is connected to the
// network. The process models the kernel, so it lives on when the program is killed or exits.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "protocols/maelstrom/wire.h"
#include "protocols/servers/cluster.h"
#include "protocols/servers/parameters.h"
#include "protocols/servers/tcp.h"
#include "sim/protocol/program_node.h"
#include "sim/protocol/protocol.h"

namespace seedbed::servers {

using maelstrom::Said;
/// The program's next timer is due.
struct Wake {};

/// Observations for the notes of a run, which outlive crashes. No event depends on them.
struct Diary {
  struct Exits {
    std::uint64_t count = 0;
    std::string last;  // When and how it ended, and the end of its log.
  };
  std::map<std::string, Exits> exits;  // By the name of the server.
  std::set<std::string> doubts;        // Reasons why a replay may differ.
  std::set<std::string> refused;       // Connections that were refused.
};

class Host {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void deploy(const Deployment& deployment);
  const Diary& diary() const { return *diary_; }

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
  /// Returns the last lines of the program's log, each on an indented line, or "".
  static std::string log_tail(Context& ctx);

  virtual void on_log(Context&, std::string_view /*line*/) {}
  virtual void on_output(Context&, const std::string& /*line*/) {}
  /// The program has ended by itself; `end` says how. What was left of it has been killed.
  virtual void on_exit(Context& ctx, int status, const std::string& end) = 0;

  Parameters parameters_;
  Cluster cluster_;
  Tcp tcp_;
  bool is_running_ = false;
  std::shared_ptr<Diary> diary_ = std::make_shared<Diary>();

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

/// Returns the start of a program's text as valid UTF-8.
std::string printable(std::string_view text);

}  // namespace seedbed::servers
