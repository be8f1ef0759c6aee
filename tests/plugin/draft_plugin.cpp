// A first draft of CASPaxos with two bugs, for the tests of `why`. A proposer applies a request
// again when it retries it, and its ballot counter does not survive a crash.
#include <deque>
#include <map>

#include "sim/public/protocol.h"

namespace {

using namespace seedbed;

struct Ballot {
  std::uint64_t counter = 0;
  NodeId node;
  constexpr auto operator<=>(const Ballot&) const = default;
};
struct Slot {
  Ballot promised, accepted;
  kv::Value value = kv::kNil;
};
struct Durable {
  std::map<kv::Key, Slot> slots;
};

struct Prepare {
  kv::Key key = 0;
  Ballot ballot;
};
struct Promise {
  kv::Key key = 0;
  Ballot ballot, accepted;
  kv::Value value = kv::kNil;
};
struct Accept {
  kv::Key key = 0;
  Ballot ballot;
  kv::Value value = kv::kNil;
};
struct Accepted {
  kv::Key key = 0;
  Ballot ballot;
};
struct Conflict {
  kv::Key key = 0;
  Ballot ballot, seen;
};
struct Retry {
  kv::Key key = 0;
};

struct Server : Process<Server, kv::Request, Prepare, Promise, Accept, Accepted, Conflict, Retry> {
  enum class Phase { kIdle, kPrepare, kAccept };
  struct Round {
    std::deque<kv::Request> queue;
    Phase phase = Phase::kIdle;
    Ballot ballot, highest;
    kv::Value value = kv::kNil;
    ServerSet votes;
    kv::Reply reply;
    TimerId timer;
  };

  void start(Context&, const Recovered& disk) {
    if (const auto* saved = disk.saved<Durable>()) durable = *saved;
  }
  void on(Context& ctx, const kv::Request& m) {
    rounds[m.command.key].queue.push_back(m);
    if (rounds[m.command.key].queue.size() == 1) on(ctx, Retry{m.command.key});
  }
  void on(Context& ctx, const Retry& t) {
    Round& r = rounds[t.key];
    r = {.queue = r.queue, .phase = Phase::kPrepare, .ballot = {++counter, ctx.self()}};
    r.timer = ctx.after(50_ms, t);
    send_to_all(ctx, Prepare{t.key, r.ballot});
  }
  void on(Context& ctx, const Envelope& from, const Promise& m) {
    Round& r = rounds[m.key];
    if (r.phase != Phase::kPrepare || m.ballot != r.ballot) return;
    if (m.accepted > r.highest) r.highest = m.accepted, r.value = m.value;
    if (!completes_quorum(ctx, r, from)) return;
    const kv::Command& command = r.queue.front().command;
    r.reply = {r.queue.front().id, kv::Outcome::kDone, r.value};
    if (command.function == kv::Function::kCas && r.value != command.expected) {
      r.reply.outcome = kv::Outcome::kMismatch;
    } else if (command.function != kv::Function::kRead) {
      r.value = command.value;
    }
    r.phase = Phase::kAccept;
    r.votes = {};
    send_to_all(ctx, Accept{m.key, r.ballot, r.value});
  }
  void on(Context& ctx, const Envelope& from, const Accepted& m) {
    Round& r = rounds[m.key];
    if (r.phase != Phase::kAccept || m.ballot != r.ballot) return;
    if (!completes_quorum(ctx, r, from)) return;
    ctx.send(r.reply.id.client, r.reply);
    ctx.cancel(r.timer);
    r.phase = Phase::kIdle;
    r.queue.pop_front();
    if (!r.queue.empty()) on(ctx, Retry{m.key});
  }
  void on(Context& ctx, const Conflict& m) {
    counter = std::max(counter, m.seen.counter);
    Round& r = rounds[m.key];
    if (r.phase == Phase::kIdle || m.ballot != r.ballot) return;
    r.phase = Phase::kIdle;
    ctx.cancel(r.timer);
    r.timer = ctx.after(ctx.rng().between({1_ms, 20_ms}), Retry{m.key});
  }

  void on(Context& ctx, const Envelope& from, const Prepare& m) {
    Slot& slot = durable.slots[m.key];
    if (m.ballot < slot.promised) return ctx.reply(from, Conflict{m.key, m.ballot, slot.promised});
    slot.promised = m.ballot;
    ctx.save(durable);
    ctx.reply(from, Promise{m.key, m.ballot, slot.accepted, slot.value});
  }
  void on(Context& ctx, const Envelope& from, const Accept& m) {
    Slot& slot = durable.slots[m.key];
    if (m.ballot < slot.promised) return ctx.reply(from, Conflict{m.key, m.ballot, slot.promised});
    slot = {m.ballot, m.ballot, m.value};
    ctx.save(durable);
    ctx.reply(from, Accepted{m.key, m.ballot});
  }

  static bool completes_quorum(Context& ctx, Round& r, const Envelope& from) {
    r.votes.insert(from.from.node);
    return r.votes.size() * 2 > ctx.initial_servers();
  }
  static void send_to_all(Context& ctx, const auto& message) {
    for (const NodeId n : ServerSet::first(ctx.initial_servers())) ctx.send(n, message);
  }
  void describe(auto& d) const { d("counter", counter)("durable", durable); }

  std::uint64_t counter = 0;
  Durable durable;
  std::map<kv::Key, Round> rounds;
};

struct OneValuePerBallot {
  static constexpr std::string_view kName = "one_value_per_ballot";
  static constexpr std::string_view kVacuousIf = "no server had a value";
  void after(const Servers<Server>&, NodeId n, const Server& server, Report& report) {
    for (const auto& [key, slot] : server.durable.slots) {
      report.examined();
      if (seen.try_emplace({key, slot.accepted}, slot.value).first->second == slot.value) continue;
      report.fail("two values under one ballot", {n},
                  fmt::format("{} accepted a second value under {}", n, slot.accepted));
    }
  }
  std::map<std::pair<kv::Key, Ballot>, kv::Value> seen;
};

}  // namespace

SEEDBED_PLUGIN(define_protocol<Server>({.name = "draft", .workload = "kv"})
                   .invariant<OneValuePerBallot>("a ballot has one value"));
