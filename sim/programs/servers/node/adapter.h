// The process beside each client that runs the scenario's adapter program. It passes the client's
// requests to the program one at a time, as lines of Maelstrom's JSON, and translates the
// responses.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "sim/interfaces/adapter.h"
#include "sim/programs/nodes/translate.h"
#include "sim/programs/servers/node/host.h"

namespace seedbed::servers {

/// The program may get its next request.
struct NextRequest {};
/// The program has not responded to its request in time.
struct AdapterStuck {};

class Adapter final
    : public HostProcess<Adapter, NextRequest, AdapterStuck, Adapted<kv::Request>,
                         Adapted<broadcast::Request>, Adapted<tx::Request>,
                         Adapted<values::Request>, ReadReplica, races::SwitchThreads>,
      public Host {
 public:
  void deploy(const Deployment& deployment);

  void start(Context& ctx, const Recovered&) { launch_adapter(ctx); }
  using Host::on;
  void on(Context& ctx, const Adapted<kv::Request>& m);
  void on(Context& ctx, const Adapted<broadcast::Request>& m);
  void on(Context& ctx, const Adapted<tx::Request>& m);
  void on(Context& ctx, const Adapted<values::Request>& m);
  void on(Context& ctx, const ReadReplica& m);
  void on(Context& ctx, const NextRequest&);
  void on(Context& ctx, const AdapterStuck&);

 private:
  struct Request {
    std::uint64_t sequence = 0;
    std::int64_t msg_id = 0;
    std::string line;
    Duration timeout;
    Time expires;  // The client gives up at this time.
    bool is_final = false;
    NodeId server;
    bool was_sent = false;
    Time sent_at = {};
    /// It is set if the audit asks, and not the client. The request reads the last of its keys.
    std::optional<ReadReplica> replica = {};
    verdict::MemberReading::Facts facts = {};  // Those of the keys that it has read before.
  };

  void launch_adapter(Context& ctx) {
    launch(ctx, launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next()));
  }
  std::string line_of(Context& ctx, NodeId server, std::string_view body) const;
  template <class M>
  void enqueue(Context& ctx, const Adapted<M>& m, const std::string& body);
  void on_output(Context& ctx, const std::string& line) override;
  void on_violation(Context& ctx, const history::Value& body);
  void on_response(Context& ctx, const history::Value& body);
  // replica_reads.cpp
  void read_replica(Context& ctx, ReadReplica read, verdict::MemberReading::Facts facts);
  void on_replica_response(Context& ctx, Request request, const history::Value& body);
  void on_exit(Context& ctx, int status) override;
  static void record_request(Context& ctx, const Request& request);
  static void record_service(Context& ctx, const Request& request);

  std::string_view service_;
  std::deque<Request> waiting_;
  std::optional<Request> current_;  // The request that the program is working on.
  TimerId stuck_;
  bool was_asked_ = false;
  std::int64_t replica_reads_ = 0;
};

}  // namespace seedbed::servers
