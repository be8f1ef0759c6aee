// The control system as a plugin: a fixed primary with a durable log of writes, and members that
// forward requests to it. The parameter `defect` breaks it in one way.
#include <csignal>
#include <map>
#include <variant>

#include "tests/controls/plugin/services.h"

namespace seedbed::controls {

namespace {

constexpr NodeId kPrimary{1};
constexpr Time kWearsOutAt = Time{} + 8_s;

enum class Defect : std::uint8_t {
  kNone,
  kNeverAnswers,
  kRejectsWrites,
  kStopsWriting,
  kCrashes,
  kNeverJoins,
  kNeverRestarts,
  kForgets,
  kDoesNotReplicate,
  kAllStops,
  kWritesStop,
  kMemberWritesHang,
  kMemberReadOnly,
  kMemberRefuses,
  kLosesKey,
  kNoFailover,
};
constexpr std::string_view name_of(Defect defect) {
  constexpr std::string_view kNames[] = {
      "none",        "never-answers",      "rejects-writes",   "stops-writing",      "crashes",
      "never-joins", "never-restarts",     "forgets",          "does-not-replicate", "all-stops",
      "writes-stop", "member-writes-hang", "member-read-only", "member-refuses",     "loses-key",
      "no-failover"};
  return kNames[static_cast<std::uint8_t>(defect)];
}

struct Parameters {
  Defect defect = Defect::kNone;
  constexpr void parameters(auto& p) {
    p("defect", defect, "the deliberate bug", Defect::kNone, Defect::kNoFailover, kNotDrawn);
  }
};

/// A durable marker, by which a server can tell a restart from its first boot.
struct Booted {
  bool before = true;
  constexpr void describe(auto& d) const { d("before", before); }
};

using Response = std::variant<kv::Reply, tx::Reply, values::Reply, broadcast::Reply, lookup::Reply,
                              messages::Published, calls::Answer, workflow::Ended>;

template <class M, class... Listed>
concept OneOf = (std::same_as<M, Listed> || ...);
template <class M>
concept Request =
    OneOf<M, kv::Request, tx::Request, values::Request, broadcast::Request, lookup::Request,
          messages::Publish, messages::Ask, calls::Call, workflow::Start>;
template <class M>
concept Reply = OneOf<M, kv::Reply, tx::Reply, values::Reply, broadcast::Reply, lookup::Reply,
                      messages::Published, messages::Told, calls::Answer, workflow::Ended>;

class Server
    : public Process<Server, kv::Request, kv::Reply, tx::Request, tx::Reply, values::Request,
                     values::Reply, broadcast::Request, broadcast::Reply, lookup::Request,
                     lookup::Reply, messages::Publish, messages::Published, messages::Ask,
                     messages::Told, calls::Call, calls::Answer, workflow::Start, workflow::Ended,
                     membership::ViewRequest> {
 public:
  void configure(const Parameters& parameters) { defect_ = parameters.defect; }
  void deploy(const Deployment& deployment) { services_.select(deployment.service); }

  void start(Context& ctx, const Recovered& durable) {
    has_restarted_ = durable.saved<Booted>() != nullptr;
    if (!has_restarted_) ctx.save(Booted{});
    if (defect_ == Defect::kForgets) return;
    replay<kv::Request, tx::Request, values::Request, broadcast::Request, lookup::Request,
           messages::Publish, calls::Call, workflow::Start>(ctx, durable);
  }

  template <Request M>
  void on(Context& ctx, const Envelope& from, const M& m) {
    if (!accept_request(ctx)) return;
    if constexpr (requires { is_write(m); }) {
      if (is_write(m) && is_member_with(ctx, Defect::kMemberWritesHang)) return;
      if (is_write(m) && (is_member_with(ctx, Defect::kMemberReadOnly) ||
                          is_member_with(ctx, Defect::kMemberRefuses))) {
        return ctx.reply(from, rejection(m));
      }
    }
    if (is_member_with(ctx, Defect::kMemberRefuses)) return;
    if constexpr (std::same_as<M, kv::Request>) {
      const bool is_lost = defect_ == Defect::kLosesKey && has_restarted_ && m.command.key == 0;
      if (is_lost) return ctx.reply(from, rejection(m));
    }
    if (ctx.self() != primary(ctx)) return ctx.send(kPrimary, m);
    if constexpr (std::same_as<M, tx::Request>) {
      if (m.session != kSession) {
        return ctx.reply(from, tx::Reply{m.id, tx::Outcome::kExpired, kSession, kNobody, {}});
      }
    }
    if constexpr (requires { is_write(m); }) {
      if (is_write(m)) return ctx.reply(from, write(ctx, m));
    }
    ctx.reply(from, services_.apply(ctx.self(), m));
  }

  /// Relays the primary's response to a forwarded request.
  template <Reply M>
  void on(Context& ctx, const Envelope&, const M& m) {
    if (!is_stuck(ctx)) ctx.send(id_of(m).client, m);
  }

  /// The membership is static, because every server eventually restarts.
  void on(Context& ctx, const Envelope& from, const membership::ViewRequest& m) {
    if (!accept_request(ctx)) return;
    membership::ViewReply reply{m.sequence, {}};
    for (NodeId n{1}; n.value <= ctx.initial_servers(); ++n.value) {
      if (defect_ != Defect::kDoesNotReplicate || n == ctx.self()) reply.members.push_back(n);
    }
    ctx.reply(from, std::move(reply));
  }

 private:
  NodeId primary(const Context& ctx) const {
    return defect_ == Defect::kDoesNotReplicate ? ctx.self() : kPrimary;
  }

  /// Whether this is the last server, and a restart has brought out this defect.
  bool is_member_with(const Context& ctx, Defect defect) const {
    return defect_ == defect && has_restarted_ && ctx.self().value == ctx.initial_servers();
  }
  bool is_worn_out(const Context& ctx, Defect defect) const {
    return defect_ == defect && ctx.true_now() > kWearsOutAt;
  }

  bool is_stuck(const Context& ctx) const {
    const bool is_last = ctx.self().value == ctx.initial_servers();
    return defect_ == Defect::kNeverAnswers || (defect_ == Defect::kNeverJoins && is_last) ||
           is_member_with(ctx, Defect::kNeverRestarts) || is_worn_out(ctx, Defect::kAllStops);
  }

  bool accept_request(const Context& ctx) {
    if (defect_ == Defect::kCrashes && ctx.self() == kPrimary && ++requests_ == 2) {
      static_cast<void>(std::raise(SIGSEGV));
    }
    return !is_stuck(ctx);
  }

  /// Applies a write once, however often it arrives. Responses wait until the log is durable.
  template <class M>
  auto write(Context& ctx, const M& m) -> decltype(rejection(m)) {
    if (const auto known = responses_.find(id_of(m)); known != responses_.end()) {
      return std::get<decltype(rejection(m))>(known->second);
    }
    if (defect_ == Defect::kRejectsWrites || (defect_ == Defect::kStopsWriting && has_restarted_) ||
        is_worn_out(ctx, Defect::kWritesStop)) {
      return rejection(m);
    }
    ctx.append(m);
    return apply_write(ctx, m);
  }

  template <class M>
  auto apply_write(const Context& ctx, const M& m) -> decltype(rejection(m)) {
    auto response = services_.apply(ctx.self(), m);
    if constexpr (std::same_as<M, values::Request>) {
      // A client's commits share one request id. They are idempotent.
      if (m.function == "commit_offsets") return response;
    }
    responses_.emplace(id_of(m), response);
    return response;
  }

  template <class... M>
  void replay(const Context& ctx, const Recovered& durable) {
    const auto replay_log = [&](const auto& log) {
      for (auto i = log.first_index(); i <= log.last_index(); ++i) apply_write(ctx, log[i]);
    };
    (replay_log(durable.log<M>()), ...);
  }

  Defect defect_ = Defect::kNone;
  bool has_restarted_ = false;
  std::uint64_t requests_ = 0;  // Counted only with the defect `crashes`.
  Services services_;
  std::map<kv::RequestId, Response> responses_;
  SEEDBED_IDENTITY(5);
};

/// The workload `workflow` has no check of its own, and `exhaust` passes nothing without one.
struct SagasRunOnce {
  static constexpr std::string_view kName = "sagas_run_once";
  static constexpr std::string_view kVacuousIf = "no saga was logged";
  static void after(const Servers<Server>& servers, NodeId n, const Server&, Report& report) {
    const auto log = servers.world().durable(n).log<workflow::Start>();
    if (log.empty()) return;
    report.examined();
    for (auto i = log.first_index(); i < log.last_index(); ++i) {
      if (id_of(log[i]) != id_of(log[log.last_index()])) continue;
      report.fail("a saga ran twice", {n}, "the log has one saga twice");
    }
  }
};

void deploy(ProcessBase& process, const Deployment& deployment) {
  static_cast<Server&>(process).deploy(deployment);
}

NodeId owner(const World& /*world*/, std::uint64_t /*key*/) { return kPrimary; }

constexpr auto kControl =
    define_protocol<Server>({.name = "control",
                             .workload = "broadcast, calls, counter, documents, echo, kv, lock, "
                                         "log, lookup, membership, messages, queue, set, tables, "
                                         "txn, unique-ids, watch, workflow",
                             .deploy = deploy,
                             .owner = owner,
                             .draws_may_repeat = true})
        .invariant<SagasRunOnce>("The log has each saga once.")
        .exclude(faults::kDataLoss)
        .exclude(faults::kServerLoss);

}  // namespace

}  // namespace seedbed::controls

SEEDBED_PLUGIN(seedbed::controls::kControl);
