// What servers, adapters and test commands have in common: a program's host that is connected to
// the network, and that receives the assertions of its programs.
#pragma once

#include "sim/interfaces/packets.h"
#include "sim/programs/nodes/host.h"
#include "sim/programs/servers/node/cluster.h"
#include "sim/programs/servers/node/connections.h"
#include "sim/programs/servers/node/launch.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/node/sdk_reader.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/protocol/protocol.h"

namespace seedbed::servers {

class Host : public nodes::Host, public Supervisor {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void deploy(const Deployment& deployment);

  using nodes::Host::on;
  void on(Context& ctx, const Envelope&, const ip::Segment& segment);
  void on(Context& ctx, const Envelope&, const ip::Datagram& datagram);
  void on(Context& ctx, const ResetConnections& m);
  void on(Context&, const DropConnections& m) { connections_.drop(m.peers, m.fault); }
  void on(Context&, const EndOfDrop& m) { connections_.end_drop(m.fault); }
  void on(Context&, const programs::Reached&) {}
  void on(Context& ctx, const races::SwitchThreads&);

  bool is_connected_to(NodeId peer) const override { return connections_.has(peer); }

 protected:
  Host() : nodes::Host(kLongestLogLine) {}
  Host(const Host&) = default;
  Host& operator=(const Host&) = default;
  ~Host() = default;

  /// Gives the node a machine, unless it has one.
  void power_on(Context& ctx, tracer::MachineOptions machine);
  /// Starts the node's program, after killing the one that is running.
  void launch(Context& ctx, const Launch& how);
  /// Adds a line of Seedbed's own to the node's log.
  static void remark(Context& ctx, std::string_view text);
  /// Lets the programs skip the rest of the warm-up, if there is any.
  void skip_warmup(Context& ctx) const;
  /// The boot of an application may outlast the warm-up.
  bool is_booting(Context& ctx) const;

  void record(Context& ctx, const SdkAssertion& assertion) const;
  /// Records only the assertions, because an installation is not part of the run's time.
  void record_installation(Context& ctx, const std::string& sdk_output) const;
  void on_incidents(Context& ctx, const tracer::Incidents& incidents) override;

  void check_setup(Context& ctx, const os::ProgramFailed& failed, bool is_launch) const override;

  /// Called before the first program starts on an empty disk.
  virtual void on_new_machine(Context&) {}
  virtual void on_packet(Context&, const ip::Packet&) {}
  /// Called before a client's data reaches the program.
  virtual void on_request(Context&, const ip::Segment&) {}

  static constexpr std::size_t kLongestLogLine = 4'000;

  Parameters parameters_;
  Cluster cluster_;
  Time last_data_at_;        // When another node's data last arrived.
  std::string image_error_;  // It is raised at the boot, where every command expects a refusal.

 private:
  Observations& observations(Context& ctx) const override;
  SkippedTime skipped_time(Context& ctx) const override;
  bool has_instant_syncs(Context& ctx) const override;
  bool has_exited(Context& ctx) const override;
  void note_unreached(Context& ctx, const tracer::NetworkFailures& failures) const;
  static tracer::SwitchOptions present_holds(Context& ctx);
  static void record_holds(Context& ctx, const tracer::Incidents& incidents);
  void process_input(Context& ctx);
  void send_traffic(Context& ctx) override;
  /// Passes a segment to the decoders, and returns whether it goes on. See requests.cpp.
  bool lets_pass(Context& ctx, const ip::Segment& segment, Address peer, bool is_outgoing);
  /// Applies the fault to one of the exchanges of the segment, which then does not go on. Returns
  /// false if the fault must wait for another request.
  bool strike(Context& ctx, const traffic::RequestFault& fault, const ip::Segment& segment,
              Address peer, std::span<traffic::Exchange* const> exchanges, std::size_t index);
  /// Ends the connection on this node, and sends the peer what the fault has in store for it.
  void break_connection(Context& ctx, const traffic::RequestFault& fault,
                        const ip::Segment& segment, Address peer, traffic::Exchange& exchange);
  static void send_and_close(Context& ctx, ip::Segment last, Address peer);
  static void acknowledge(Context& ctx, const ip::Segment& segment, Address peer);
  void on_sdk_output(Context& ctx, std::string_view bytes) override;
  void record(Context& ctx, const SdkSetupComplete&) const;
  static void record(Context& ctx, const SdkStopFaults& request);
  static void record(Context& ctx, const SdkEvent& event);
  void record(Context& ctx, const SdkMalformed& output) const;

  Connections connections_;
  SdkReader sdk_;
  Time launched_at_;
  /// Packets wait for the turn at this time. It is on the local clock, which may begin below zero.
  std::optional<Time> next_input_at_;
};

/// The base of a process that is a Host and handles `More` besides.
template <class Derived, class... More>
using HostProcess = Process<Derived, ip::Segment, ip::Datagram, nodes::Wake, WallClockJumped,
                            ProgramSynced, SyncFailed, programs::Said, ResetConnections,
                            DropConnections, EndOfDrop, programs::Reached, More...>;

}  // namespace seedbed::servers
