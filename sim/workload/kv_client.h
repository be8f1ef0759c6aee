// A client of the `kv` service: a process on a node of its own that finds the server which answers,
// asks others (under the same id) when nothing comes back, gives up after a while, and records what
// it saw. Whoever answers first answers, however late. Every draw is a function of (seed, client,
// operation): no answer moves another draw.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/flat_map.h"
#include "sim/interfaces/kv.h"
#include "sim/workload/audit_mix.h"
#include "sim/workload/client.h"
#include "sim/workload/server_search.h"
#include "sim/workload/versioned.h"

namespace seedbed {

/// The timer after which a client reads a key that it has just written.
struct ProbeKey {
  static constexpr std::string_view kName = "ProbeKey";
  kv::Key key = 0;
  constexpr void describe(auto& d) const { d("key", key); }
};

/// The timer of a write that has waited for the read of a witness. It has an instant of its own, so
/// that a list of operations can repeat it.
struct ResumeWrite {
  static constexpr std::string_view kName = "ResumeWrite";
  kv::Command command;
  constexpr void describe(auto& d) const { d("command", command); }
};

struct KvAttempt {
  kv::Command command;
  std::optional<kv::Command> postponed;  // The write that this read of a witness has replaced.
  ServerSearch search;
  Time asked_at;
  std::optional<kv::SessionId> session;  // under which it was first asked, and always is
  bool reads_back = false;               // at the end, when nobody writes any more
  bool turned_away = false;              // by whom it asked last, who knows nobody better
  bool is_probe = false;                 // It is extra, and not a step of a closed loop.
  bool is_directed = false;              // It goes to one given server, and is not retried.
  std::uint32_t asks = 0;
  std::vector<std::pair<NodeId, kv::Reply>> heard;  // where one answer is not believed
};

class KvClient
    : public ClientDriver<KvClient, KvAttempt, kv::Reply, kv::SessionOpened, AskAgain,
                          ReadBack, ProbeKey, ResumeWrite, versioned::Siblings> {
 public:
  using ClientDriver::ClientDriver;
  using ClientDriver::on;

  static constexpr std::size_t kConcurrentFinalReads = 64;

  void prepare(Context& ctx);
  void prefer(NodeId server) {
    server_ = server;
    write_server_ = kNobody;
  }
  void issue(Context& ctx);
  void on(Context& ctx, const Envelope& from, const kv::Reply& m);
  void on(Context& ctx, const kv::SessionOpened& m);
  void on(Context& ctx, const AskAgain& m);
  void on(Context& ctx, const GiveUp& m);
  void on(Context& ctx, const ReadBack&);
  void on(Context& ctx, const ProbeKey& m);
  void on(Context& ctx, const ResumeWrite& m);
  void on(Context& ctx, const ExtraOperation& m);
  void on(Context& ctx, const Envelope& from, const versioned::Siblings& m);
  void identity(auto& h) const {
    ClientDriver::identity(h);
    h(server_, session_, session_used_, session_timeout_, wants_session_, write_server_, siblings_,
      last_seen_, unread_, is_in_outage_, final_keys_);
  }

 private:
  kv::Command draw_command(const ClientPlan& plan);
  void invoke(Context& ctx, kv::Command command, bool is_probe = false, NodeId server = kNobody);
  void read_replicas_if_stale(Context& ctx, kv::Key key, kv::Value value);
  kv::Value unique_value() const;
  void probe(Context& ctx, std::uint64_t write, kv::Key key);
  NodeId first_server(const kv::Command& command) const;
  void prefer(NodeId server, NodeId hint);
  void ask(Context& ctx, std::uint64_t sequence, NodeId server);
  void send_signed(Context& ctx, Open& open, const kv::Request& request);
  bool is_believed(Open& open, NodeId server, const kv::Reply& m) const;
  bool stays() const { return plan_->config.asks == Asks::kNear; }
  void give_up(Context& ctx, std::uint64_t sequence);
  void plan_rereads();
  void read_next_key(Context& ctx);
  void session_expired(Context& ctx, std::uint64_t sequence);
  void redirected(Context& ctx, Open& open, NodeId server, const kv::Reply& m);
  void complete(Context& ctx, std::uint64_t sequence, Completion completion, kv::Value result);

  NodeId server_;  // who is asked first: who answered last, or who is near
  kv::SessionId session_ = kv::kNoSession;
  Time session_used_;
  Duration session_timeout_;
  bool wants_session_ = false;  // a server said that it needs one
  NodeId write_server_;  // The last response's hint, such as the head of a chain; or none.
  FlatMap<kv::Key, versioned::Copy> siblings_;  // Empty unless the store exposes versions.
  FlatMap<kv::Key, kv::Value> last_seen_;  // what a cas expects
  kv::Key unread_ = 0;  // After an outage, the keys below this are read before any other operation.
  bool is_in_outage_ = false;  // No operation has succeeded since the last error.
  std::vector<kv::Key> final_keys_;  // They await their final reads, the last one first.
  detail::AuditMix<kv::Function> audit_mix_;  // It stays empty without adapters.
};

}  // namespace seedbed
