// A client for small services (sim/interfaces/values.h). It stays with one server and never
// retries. At the end the clients read every server's state. Each operation is determined by the
// seed, the client, its sequence number and, for a log, the offsets read so far.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "sim/interfaces/values.h"
#include "sim/workload/audit_mix.h"
#include "sim/workload/client.h"
#include "sim/workload/versioned.h"

namespace seedbed {

/// The next offset that a client will read from each partition of a log.
using Positions = std::map<std::int64_t, std::int64_t>;

/// Defines a workload's operations and how the history records them.
struct ValuesDialect {
  struct Asked {
    std::string_view function;
    std::string value;
  };
  Asked (*draw)(const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence);
  /// The final read from every server; an empty function means none.
  struct Last {
    std::string_view function;
    std::string_view value;
  };
  Last last = {};
  /// Whether operations depend on the previous response. If so, those due while waiting are
  /// skipped.
  bool one_at_a_time = false;
  /// Whether the client commits its offsets and fetches them after a restart. These requests are
  /// not recorded in the history.
  bool commits = false;
  /// Builds the request. If null, the value is sent unchanged.
  std::string (*request)(const ClientPlan& plan, const Asked& asked,
                         const Positions& positions) = nullptr;
  /// Converts the response for the history. If null, the history records the response, or the
  /// request's value if the response is empty. It returns "" if the response is a rejection.
  std::string (*answer)(const Asked& asked, const std::string& value,
                        Positions& positions) = nullptr;
  /// A refusal is a regular result, as for an edit that does not apply, and not an error.
  bool rejects = false;
  /// For a service without a read of everything: returns the read that shows the effect of this
  /// operation, with an empty function if there is none. The final reads then consist of these.
  Asked (*read_of)(const Asked& asked) = nullptr;
  /// If set, each client repeats `last` at its own server until it gets this response. The first
  /// client forgets its positions before. It requires `one_at_a_time`.
  std::string_view final_response = {};
  /// `last` removes one item of a backlog, so the clients also repeat it as soon as the load ends.
  bool has_backlog = false;
  /// What the history records for a rejection by `answer`, to tell it from a refusal.
  std::string_view rejection = {};
};

using ValuesAttempt = ValuesDialect::Asked;

class ValuesClient : public ClientDriver<ValuesClient, ValuesAttempt, values::Reply, ReadBack,
                                         versioned::Siblings> {
 public:
  using Asked = ValuesDialect::Asked;

  /// `number` is the client's zero-based index.
  ValuesClient(std::shared_ptr<const ClientPlan> plan, std::uint32_t number,
               const ValuesDialect& dialect)
      : ClientDriver(std::move(plan), number), dialect_(&dialect) {}
  using ClientDriver::on;

  void prepare(Context& ctx);
  void issue(Context& ctx);
  void on(Context& ctx, const values::Reply& m);
  void on(Context& ctx, const GiveUp& m);
  void on(Context& ctx, const ReadBack&);
  void on(Context& ctx, const versioned::Siblings& m);

  /// Returns the server that gets all of its requests.
  NodeId server() const { return server_; }
  /// Only the client of a real cluster changes its server, when the members change.
  void prefer(NodeId server) {
    if (plan_->has_adapters) server_ = server;
  }

 private:
  Asked next_operation(Time now);
  void invoke(Context& ctx, Asked asked, NodeId server, Duration patience);
  void ask_for_positions(Context& ctx);
  void commit_positions(Context& ctx);
  void remember_write(const Asked& asked);
  void read_next_write(Context& ctx);
  void drain(Context& ctx);
  void drain_on(Context& ctx, Duration pause) const;

  const ValuesDialect* dialect_;
  NodeId server_;
  bool waiting_ = false;  // Whether the last operation is pending.
  Positions positions_;
  versioned::Copy siblings_;  // Empty unless the store exposes the versions of its set.
  std::deque<Asked> unread_;  // The reads of acknowledged writes, oldest first.
  detail::AuditMix<std::string_view> audit_mix_;
};

}  // namespace seedbed
