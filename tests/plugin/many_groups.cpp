// A store whose keys move between 30 ranges, each of which is a Raft group. A move freezes the key
// at its source, installs it at its target, and leaves a forwarding address. Any router that meets
// a frozen key completes the move.
//
// The mutants are published bugs:
// - drops-retries: MongoDB SERVER-54626. The target does not get the record of executed writes, so
//   it executes a retry a second time.
// - source-resumes: Apache Kvrocks issue 3147 and pull request 3576. The target's confirmation is
//   lost, and the source serves the key again while the target serves it too.
#include "sim/public/design.h"

namespace many_groups {

using namespace seedbed;

using Key = std::uint32_t;

constexpr std::uint32_t kRanges = 30;

struct Parameters {
  Duration move_every = 200_ms;
  constexpr void parameters(auto& p) {
    p("move_every", move_every, "pause between two moves of one router", 10_ms, 10_s);
  }
};

struct Route {
  std::uint32_t range = 0;
  std::uint64_t epoch = 0;  // The number of moves that have led the key there.
};
struct Session {
  std::uint64_t lowest_open = 0;
  std::map<std::uint64_t, kv::Reply> replies;
};
struct Row {
  kv::Value value = kv::kNil;
  std::map<NodeId, Session> sessions;
};

struct Shard {
  struct Holding {
    std::uint64_t epoch = 0;
    std::optional<Row> row = Row{};  // Empty once the target has confirmed a move.
    std::optional<Route> next = {};  // Set from the start of a move.
  };
  struct Answer {
    std::optional<kv::Reply> reply = {};
    std::optional<Holding> moving = {};
  };

  struct Execute {
    kv::Request request;
  };
  struct Freeze {
    Key key = 0;
    std::uint64_t epoch = 0;
    std::uint32_t target = 0;
  };
  struct Install {
    Key key = 0;
    std::uint64_t epoch = 0;
    Row row;
  };
  struct Finish {
    Key key = 0;
    std::uint64_t epoch = 0;
    bool is_installed = true;
  };
  using Operation = std::variant<Execute, Freeze, Install, Finish>;

  // A router calls only a key's first range or one that has installed it, so an absent key is new.
  std::map<Key, Holding> keys;

  Answer apply(const Execute& execute) {
    const kv::Request& request = execute.request;
    Holding& held = keys[request.command.key];
    if (held.next) return {.moving = held};
    Session& session = held.row->sessions[request.id.client];
    session.lowest_open = std::max<std::uint64_t>(session.lowest_open, request.lowest_open);
    std::erase_if(session.replies, [&](const auto& r) { return r.first < session.lowest_open; });
    if (request.id.sequence < session.lowest_open) return {};
    if (!session.replies.contains(request.id.sequence))
      session.replies[request.id.sequence] = run(request, held.row->value);
    return {.reply = session.replies[request.id.sequence]};
  }
  Holding apply(const Freeze& freeze) {
    Holding& held = keys[freeze.key];
    if (!held.next && held.epoch == freeze.epoch) held.next = {freeze.target, held.epoch + 1};
    return held;
  }
  void apply(const Install& install, MachineContext& ctx) {
    Holding& held = keys[install.key];
    if (install.epoch <= held.epoch) return;
    held = {install.epoch, install.row};
    if (ctx.is_mutant("drops-retries")) held.row->sessions.clear();
  }
  void apply(const Finish& finish) {
    Holding& held = keys[finish.key];
    if (held.epoch != finish.epoch || !held.next || !held.row) return;
    if (finish.is_installed) {
      held.row.reset();
    } else {
      held.next.reset();
    }
  }

  static kv::Reply run(const kv::Request& request, kv::Value& value) {
    const auto& command = request.command;
    if (command.function == kv::Function::kCas && command.expected != value)
      return {request.id, kv::Outcome::kMismatch, value};
    if (command.function != kv::Function::kRead) value = command.value;
    return {request.id, kv::Outcome::kDone, value};
  }
};

CallOptions at(Route route) { return {.timeout = 100_ms, .attempts = 3, .instance = route.range}; }

struct Router {
  using Message = std::variant<kv::Request>;

  std::map<Key, Route> routes;

  Task<> on(Async& ctx, const Envelope& from, const kv::Request& request) {
    const Key key = request.command.key;
    for (;;) {
      const Route route = routes.try_emplace(key, Route{key % kRanges}).first->second;
      const auto answer = co_await ctx.call<Shard>(Shard::Execute{request}, at(route));
      if (!answer) co_return;
      if (answer->reply) ctx.reply(from, *answer->reply);
      if (!answer->moving || !co_await follow(ctx, key, route, *answer->moving)) co_return;
    }
  }

  // Moves keys that this router has seen to random ranges.
  Task<> start(Async& ctx) {
    for (;;) {
      co_await ctx.sleep(ctx.parameters<Parameters>().move_every);
      if (routes.empty()) continue;
      const auto [key, route] =
          *std::next(routes.begin(), static_cast<int>(ctx.rng().below(routes.size())));
      const auto target = static_cast<std::uint32_t>(ctx.rng().below(kRanges));
      const Shard::Freeze freeze{key, route.epoch, target};
      const auto held = co_await ctx.call<Shard>(freeze, at(route));
      if (held && held->next) co_await follow(ctx, key, route, *held);
    }
  }

  // Completes a move if necessary, and learns the key's new route.
  Task<bool> follow(Async& ctx, Key key, Route source, Shard::Holding held) {
    const Route target = *held.next;
    if (held.row) {
      const Shard::Install install{key, target.epoch, *held.row};
      const bool is_installed = (co_await ctx.call<Shard>(install, at(target))).has_value();
      if (is_installed || ctx.is_mutant("source-resumes"))
        co_await ctx.call<Shard>(Shard::Finish{key, held.epoch, is_installed}, at(source));
      if (!is_installed) co_return false;
    }
    if (target.epoch > routes[key].epoch) routes[key] = target;
    co_return true;
  }
};

SEEDBED_PLUGIN(
    define_design<Parameters>(
        {.name = "many_groups", .about = "Keys that move between Raft groups.", .workload = "kv"})
        .component<Router>("router", "routes requests and moves keys", {.needs = Needs::kOne})
        .service<Shard>("range", "holds some of the keys", {.count = kRanges})
        .mutant("drops-retries", "moves a key without its executed requests", "linearizable")
        .mutant("source-resumes", "thaws the source if the target is silent", "linearizable"));

}  // namespace many_groups
