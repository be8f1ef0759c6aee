// What servers and adapters have in common: a program's host that is connected to the network.
#pragma once

#include "protocols/servers/cluster.h"
#include "protocols/servers/parameters.h"
#include "sim/interfaces/packets.h"
#include "sim/programs/host.h"
#include "sim/protocol/protocol.h"
#include "sim/protocol/server_journal.h"

namespace seedbed::servers {

class Host : public programs::Host {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void deploy(const Deployment& deployment);

  using programs::Host::on;
  void on(Context& ctx, const Envelope&, const ip::Segment& segment);
  void on(Context& ctx, const Envelope&, const ip::Datagram& datagram);

 protected:
  Host() : programs::Host(kLongestLogLine) {}
  Host(const Host&) = default;
  Host& operator=(const Host&) = default;
  ~Host() = default;

  /// Starts the node's server or adapter, after killing the one that is running.
  void launch(Context& ctx);

  /// Whether this is one of the first servers, and the run still waits for all to become ready.
  bool awaits_health_check(Context& ctx) const;
  void check_setup(Context& ctx, const external::ProgramFailed& failed,
                   bool is_launch) const override;

  /// Called before the first program starts on an empty disk.
  virtual void on_new_machine(Context&) {}
  virtual void on_packet(Context&, const ip::Packet&) {}

  static constexpr std::size_t kLongestLogLine = 4'000;

  Parameters parameters_;
  Cluster cluster_;

 private:
  Observations& observations(Context& ctx) const override;
  SkippedTime skipped_time(Context& ctx) const override;
  bool has_instant_syncs(Context& ctx) const override;
  bool has_exited(Context& ctx) const override;
  void send_traffic(Context& ctx) override;
};

/// The base of a process that is a Host and handles `More` besides.
template <class Derived, class... More>
using HostProcess = Process<Derived, ip::Segment, ip::Datagram, programs::Wake, WallClockJumped,
                            ProgramSynced, SyncFailed, programs::Said, More...>;

}  // namespace seedbed::servers
