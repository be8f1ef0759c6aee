// A client that publishes messages (sim/interfaces/messages.h). It retries until a message is
// confirmed or times out, so a message may be published twice. At the end, the first client asks
// every server which messages it has. Each operation is a function of the seed, the client and the
// sequence number.
#pragma once

#include <cstdint>
#include <string>

#include "sim/interfaces/messages.h"
#include "sim/workload/client.h"
#include "sim/workload/server_search.h"

namespace seedbed {

struct MessagesAttempt {  // NOLINT(bugprone-exception-escape): see ServerSearch
  /// A message to publish, or a server to drain.
  struct Asked {
    messages::MessageId message = 0;
    kv::Key key = 0;
    NodeId drained;
  };
  Asked asked;
  ServerSearch search;
};

class MessagesClient : public ClientDriver<MessagesClient, MessagesAttempt, messages::Published,
                                           messages::Told, AskAgain, ReadBack> {
 public:
  using ClientDriver::ClientDriver;
  using ClientDriver::on;

  void prepare(Context& ctx);
  void prefer(NodeId server) { server_ = server; }
  void issue(Context& ctx);
  void on(Context& ctx, const Envelope& from, const messages::Published& m);
  void on(Context& ctx, const messages::Told& m);
  void on(Context& ctx, const AskAgain& m);
  void on(Context& ctx, const ReadBack&);

 private:
  using Asked = MessagesAttempt::Asked;
  Asked next_operation();
  void invoke(Context& ctx, const Asked& asked, Duration timeout);
  void ask(Context& ctx, std::uint64_t sequence, NodeId server);

  NodeId server_;  // The server to try first.
};

}  // namespace seedbed
