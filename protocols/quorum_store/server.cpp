// Startup, failure detection, replica placement and client requests.
#include "protocols/quorum_store/server.h"

#include <algorithm>
#include <charconv>

namespace seedbed::quorum_store {

namespace {

constexpr std::uint32_t kIncarnationStep = 1'000;  // The third incarnation of n2 is 2002.

NodeId server_of(std::uint64_t session) {
  return {static_cast<std::uint32_t>(session % kIncarnationStep)};
}

}  // namespace

void Server::start(Context& ctx, const Recovered& durable) {
  servers_ = ctx.initial_servers();
  if (ctx.self().value > servers_) return;
  if (durable.damaged()) return ctx.halt();  // Other servers rely on the lost data.
  std::vector<hashing::Member> members;
  for (std::uint32_t n = 1; n <= servers_; ++n) members.push_back(n);
  ring_ = hashing::HashRing({.points = 16}, members);
  heard_.assign(servers_ + 1, ctx.now());
  const auto* saved = durable.saved<Incarnations>();
  const std::uint32_t earlier = saved == nullptr ? 0 : saved->count;
  incarnation_ = earlier * kIncarnationStep + ctx.self().value;
  // Responses to earlier incarnations match no call.
  last_call_ = std::uint64_t{incarnation_} << 32;
  ctx.save(Incarnations{earlier + 1});
  const auto log = durable.log<Written>();
  for (auto i = log.first_index(); i <= log.last_index(); ++i) {
    keep(log[i].key, log[i].copy, log[i].stands_in_for);
  }
  ctx.after({}, Tick{});
  ctx.after(parameters_.compare, TimeToCompare{});
}

void Server::on(Context& ctx, const Tick&) {
  ctx.after(parameters_.heartbeat, Tick{});
  ctx.broadcast(Beat{});
  retry_calls(ctx);
}

void Server::on(Context& ctx, const Envelope& from, const Beat&) {
  const NodeId n = from.from.node;
  if (n.value >= heard_.size()) return;
  const bool was_down = is_down(ctx, n);
  heard_[n.value] = ctx.now();
  if (was_down && repairs()) hand_over(ctx);
}

bool Server::is_down(const Context& ctx, NodeId n) const {
  return n != ctx.self() && ctx.now() - heard_[n.value] > parameters_.give_up;
}

std::vector<NodeId> Server::owners_of(Key key) const {
  std::vector<NodeId> owners;
  for (const hashing::Member m : ring_.owners(hash_of(key), parameters_.copies)) {
    owners.push_back({m});
  }
  return owners;
}

bool Server::keeps(NodeId n, Key key) const {
  return std::ranges::count(ring_.owners(hash_of(key), parameters_.copies), n.value) > 0;
}

/// The servers that a call goes to. With sloppy quorums, the next servers on the ring replace the
/// replicas that are down. These fallbacks have no older versions, so a read uses them only if too
/// few replicas are up.
std::vector<Server::Target> Server::targets(const Context& ctx, Key key, bool writes) const {
  const std::vector<hashing::Member> all = ring_.owners(hash_of(key), servers_);
  const auto owners = std::min<std::size_t>(parameters_.copies, all.size());
  const auto is_up = [&](std::size_t i) { return !is_down(ctx, {all[i]}); };
  std::size_t up = 0;
  for (std::size_t i = 0; i < owners; ++i) up += is_up(i);
  const bool stand_ins =
      parameters_.uses_hints() && is_sloppy() && (writes || up < parameters_.read);
  std::vector<Target> targets;
  std::size_t next = owners;
  for (std::size_t i = 0; i < owners; ++i) {
    const NodeId owner{all[i]};
    while (next < all.size() && !is_up(next)) ++next;
    const bool stands_in = stand_ins && !is_up(i) && next < all.size();
    targets.push_back({owner, stands_in ? NodeId{all[next++]} : owner});
  }
  return targets;
}

void Server::on(Context& ctx, const Envelope& from, const kv::OpenSession&) {
  // A client that is idle for half the timeout opens a new session, in case of a restart.
  ctx.reply(from, kv::SessionOpened{incarnation_, 2_s});
}

void Server::on(Context& ctx, const Envelope& from, const kv::Request& m) {
  serve(ctx, from, m, {});
}

void Server::on(Context& ctx, const Envelope& from, const versioned::Write& m) {
  serve(ctx, from, m.request, m.context);
}

void Server::serve(Context& ctx, const Envelope& from, const kv::Request& m,
                   const causality::Dots& context) {
  const kv::Command& command = m.command;
  tx::Operation operation{tx::Function::kRead, command.key};
  if (command.function == kv::Function::kCas) {  // It would need consensus.
    return ctx.reply(from, kv::Reply{m.id, kv::Outcome::kRefused, kv::kNil, kNobody});
  }
  if (command.function == kv::Function::kWrite) {
    if (m.session != incarnation_) {
      const NodeId owner = server_of(m.session);
      const bool elsewhere = owner && owner != ctx.self() && !is_down(ctx, owner);
      const auto outcome = elsewhere ? kv::Outcome::kRedirected : kv::Outcome::kExpired;
      return ctx.reply(from, kv::Reply{m.id, outcome, kv::kNil, elsewhere ? owner : kNobody});
    }
    operation.function = tx::Function::kWrite;
    operation.number = command.value;
  }
  Task task{.client = from.from,
            .operations = {operation},
            .versioned = parameters_.clients_merge(),
            .context = context};
  task.refused = is_unavailable(ctx, task);
  accept(ctx, m.id, m.lowest_open, task);
}

/// With strict quorums, a request is refused before it has any effect if too few replicas are up.
bool Server::is_unavailable(const Context& ctx, const Task& task) const {
  if (is_sloppy()) return false;
  const tx::Operation& operation = task.operations.front();
  std::uint32_t up = 0;
  for (const NodeId owner : owners_of(operation.key)) up += is_down(ctx, owner) ? 0U : 1U;
  return (operation.function != tx::Function::kRead && up < parameters_.write) ||
         (!writes_without_reading(task) && up < parameters_.read);
}

void Server::on(Context& ctx, const Envelope& from, const tx::Request& m) {
  if (m.session != incarnation_) {
    return ctx.reply(from, tx::Reply{m.id, tx::Outcome::kExpired, incarnation_, kNobody, {}});
  }
  accept(ctx, m.id, m.lowest_open,
         {.client = from.from, .service = Service::kTxn, .operations = m.operations});
}

void Server::on(Context& ctx, const Envelope& from, const values::Request& m) {
  on(ctx, from, versioned::Add{m, {}, {}});
}

/// The `set` workload is a shopping cart: one key that holds all elements.
void Server::on(Context& ctx, const Envelope& from, const versioned::Add& m) {
  tx::Operation operation;
  if (m.request.function == "add") {
    const std::string& value = m.request.value;
    operation.function = tx::Function::kAppend;
    std::from_chars(value.data(), value.data() + value.size(), operation.number);
  }
  accept(ctx, m.request.id, 0,
         {.client = from.from,
          .service = Service::kSet,
          .operations = {operation},
          .versioned = parameters_.clients_merge(),
          .context = m.context,
          .elements = m.elements});
}

}  // namespace seedbed::quorum_store
