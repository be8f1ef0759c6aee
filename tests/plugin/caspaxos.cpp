// CASPaxos (Rystsov 2018): one rewritable Paxos register per key, with no log and no leader.
#include <map>

#include "sim/public/protocol.h"

using namespace seedbed;
using Ballot = std::pair<std::uint64_t, NodeId>;
using Register = std::vector<kv::Record>;  // A value, and the replies that make retries idempotent.

struct Slot {
  Ballot promised, accepted;
  Register value;
};
struct Durable {
  std::uint64_t counter = 0;
  std::map<kv::Key, Slot> slots;
};
struct Prepare {
  CallId id;
  kv::Key key;
  Ballot ballot;
};
struct Accept {
  CallId id;
  kv::Key key;
  Slot slot;
};
/// An acceptor's response in either phase. It is a rejection if a higher ballot was promised.
struct Vote {
  CallId id;
  kv::Key key;
  Slot slot;
};
struct Propose {
  kv::Key key;
};

struct Parameters {
  Duration timeout = 50_ms;
  Range<Duration> backoff{1_ms, 20_ms};
  constexpr void parameters(auto& p) {
    p("timeout", timeout, "timeout of each phase", 1_ms, 10_s);
    p("backoff", backoff, "delay after a conflict", 1_ms, 10_s);
  }
};

struct Server : Process<Server, kv::Request, Propose, Vote, Prepare, Accept> {
  void configure(const Parameters& p) { config = p; }
  void start(Context&, const Recovered& disk) {
    if (const auto* saved = disk.saved<Durable>()) durable = *saved;
  }
  void on(Context& ctx, const kv::Request& m) {
    rounds[m.command.key].queue.push_back(m);
    if (rounds[m.command.key].queue.size() == 1) on(ctx, Propose{m.command.key});
  }
  void on(Context& ctx, const Propose& t) {
    Round& r = rounds[t.key];
    r.ballot = {++durable.counter, ctx.self()};
    ctx.save(durable);  // A ballot must not be reused after a crash.
    r.promises.start(ctx, Prepare{{}, t.key, r.ballot}, config.timeout, t);
  }
  void on(Context& ctx, const Envelope& from, const Vote& m) {
    Round& r = rounds[m.key];
    durable.counter = std::max(durable.counter, m.slot.promised.first);
    if (m.slot.promised > r.ballot) {
      if (!r.promises.cancel(ctx, m.id) && !r.accepts.cancel(ctx, m.id)) return;
      ctx.after(ctx.rng().between(config.backoff), Propose{m.key});
    } else if (r.promises.add(ctx, from, m)) {
      const auto accepted = [](const Vote& vote) { return vote.slot.accepted; };
      kv::Store store(std::ranges::max(r.promises.replies(), {}, accepted).slot.value);
      r.reply = store.apply(r.queue.front());
      const Accept accept{{}, m.key, {r.ballot, r.ballot, store.image()}};
      r.accepts.start(ctx, accept, config.timeout, Propose{m.key});
    } else if (r.accepts.add(ctx, from, m)) {
      if (r.reply) ctx.send(r.reply->id.client, *r.reply);
      r.queue.erase(r.queue.begin());
      if (!r.queue.empty()) on(ctx, Propose{m.key});
    }
  }
  void on(Context& ctx, const Envelope& from, const Prepare& m) {
    Slot& slot = durable.slots[m.key];
    slot.promised = std::max(slot.promised, m.ballot);
    if (slot.promised == m.ballot) persist_promise(ctx);
    ctx.reply(from, Vote{m.id, m.key, slot});
  }
  void on(Context& ctx, const Envelope& from, const Accept& m) {
    if (m.slot.accepted >= durable.slots[m.key].promised) durable.slots[m.key] = m.slot;
    ctx.save(durable);
    ctx.reply(from, Vote{m.id, m.key, durable.slots[m.key]});
  }
  virtual void persist_promise(Context& ctx) { ctx.save(durable); }
  void describe(auto& d) const { d("durable", durable); }

  struct Round {
    std::vector<kv::Request> queue;
    Ballot ballot;
    Quorum<Vote> promises, accepts;
    std::optional<kv::Reply> reply;
  };
  Parameters config;
  Durable durable;
  std::map<kv::Key, Round> rounds;
  SEEDBED_IDENTITY(3);  // For `seedbed exhaust`: the number of fields.
};

struct OneValuePerBallot {
  static constexpr std::string_view kName = "one_value_per_ballot";
  void after(const Servers<Server>&, NodeId n, const Server& server, Report& report) {
    for (const auto& [key, slot] : server.durable.slots) {
      if (seen.try_emplace({key, slot.accepted}, slot.value).first->second == slot.value) continue;
      report.fail("two values under one ballot", {n}, fmt::format("key {}: {}", key, slot));
    }
  }
  std::map<std::pair<kv::Key, Ballot>, Register> seen;
};

struct ForgetsPromise : Mutant<ForgetsPromise, Server> {
  void persist_promise(Context&) override {}
};

SEEDBED_PLUGIN(define_protocol<Server>({.name = "caspaxos", .workload = "kv"})
                   .exclude(faults::kDataLoss)
                   .invariant<OneValuePerBallot>("a ballot has one value", "Rystsov 2018")
                   .mutant<ForgetsPromise>("forgets-promise", "skips a write", "linearizable"));
