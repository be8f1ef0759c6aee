// A client of the broadcast service (sim/interfaces/broadcast.h): hands values to a server, takes
// some back, reads what the server has delivered, and at the end, if it is the first, what every
// server has. It asks one server about an operation, again and again until it gives up; when that
// one is silent, the next operation goes to another. Reads on the way are of late values: if each
// were of all, they would cost the square of what the run does. What an operation is about is a
// function of (seed, client, operation).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/interfaces/broadcast.h"
#include "sim/workload/client.h"
#include "sim/workload/server_search.h"

namespace seedbed {

struct BroadcastAttempt {
  struct Asked {
    broadcast::Function function = broadcast::Function::kBroadcast;
    broadcast::Value value = 0;
    NodeId server;              // nobody: whom the client asks anyway
    broadcast::Value from = 0;  // of a read: only what is not below
  };
  Asked asked;
};

class BroadcastClient
    : public ClientDriver<BroadcastClient, BroadcastAttempt, broadcast::Reply, AskAgain, ReadBack> {
 public:
  using Asked = BroadcastAttempt::Asked;

  using ClientDriver::ClientDriver;
  using ClientDriver::on;

  void prepare(Context& ctx);
  void prefer(NodeId server) { server_ = server; }
  void issue(Context& ctx);
  void on(Context& ctx, const broadcast::Reply& m);
  void on(Context& ctx, const AskAgain& m);
  void on(Context& ctx, const GiveUp& m);
  void on(Context& ctx, const ReadBack&);

 private:
  Asked next_operation();
  broadcast::Value recent() const;
  void invoke(Context& ctx, Asked asked, Duration patience);
  void ask(Context& ctx, std::uint64_t sequence);

  NodeId server_;        // who is asked about the next operation
  ServerSearch search_;  // for one that answers
  std::vector<broadcast::Value> acknowledged_;  // its own values that it may take back
};

}  // namespace seedbed
