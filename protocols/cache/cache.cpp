// A cache, and the edge of a CDN: what it has, what it lets others fill, what it fetches itself.
#include <algorithm>
#include <utility>

#include "protocols/cache/fault_points.h"
#include "protocols/cache/node.h"
#include "sim/base/hash.h"

namespace seedbed::cache {

bool Node::is_private(const Context& ctx, kv::Key key) const {
  return parameters_.private_keys && decide(ctx.draw("private", key), parameters_.private_keys);
}

Page Node::page_of(const Context& ctx, kv::Key key, NodeId user) const {
  return {key, is_private(ctx, key) ? user : kNobody};
}

Node::Found Node::look(Context& ctx, const Page& page) {
  const Entry* const entry = use(page);
  if (entry == nullptr || ctx.maybe(fault_points::kEvict)) return {{}, true};
  if (ctx.now() - parameters_.stale >= entry->expires) return {{}, true};
  Copy copy = entry->copy;
  copy.age += ctx.now() - entry->since;
  return {copy, is_due(ctx, *entry)};
}

/// The earlier the longer it takes, and now and then earlier still: so one of many readers fills an
/// entry in time, and rarely two (Vattani, Chierichetti and Lowenstein 2015, Optimal Probabilistic
/// Cache Stampede Prevention).
bool Node::is_due(Context& ctx, const Entry& entry) {
  if (parameters_.strategy != Strategy::kRefreshAhead) return ctx.now() >= entry.expires;
  const Duration draw = earliness_.draw(ctx.rng().next());
  const Int128 early = Int128{draw.count()} * entry.took.count() * parameters_.beta;
  return ctx.now() + Duration(static_cast<std::int64_t>(early / (1_s).count())) >= entry.expires;
}

void Node::on(Context& ctx, const Envelope& from, const Get& m) {
  const Found found = look(ctx, m.page);
  Got got{.id = m.id, .found = found.copy.has_value(), .copy = found.copy.value_or(Copy{})};
  if (found.is_due) got.token = lease(ctx, m.page, m.id);
  got.at_least = at_least(m.page.key);
  ctx.reply(from, got);
}

void Node::on(Context& ctx, const Set& m) { fill(ctx, m.page, m.copy, m.token, m.took); }

void Node::on(Context& ctx, const Envelope& from, const Changed& m) {
  if (deletes_what_changed()) {
    learn(ctx, m.key, m.copy.version);
  } else {
    put(ctx, {m.key, m.copy.user}, m.copy);
  }
  ctx.reply(from, Known{m.key, m.copy.version});
}

void Node::on(Context& ctx, const Envelope& from, const Load& m) {
  if (place_ != Place::kDatabase) {
    learn(ctx, m.page.key, m.at_least);
    return serve(ctx, m.page, {from.from.node, m.id, m.token});
  }
  const Entry* const entry = use(m.page);
  const bool has = entry != nullptr && entry->copy.version >= m.at_least;
  if (has && ctx.now() < entry->expires) {
    return ctx.reply(from, Loaded{m.id, m.page, entry->copy, m.token});
  }
  const NodeId to = from.from.node;
  if (begins(to, m.id)) ctx.compute(parameters_.takes, LoadDone{to, m});
}

/// A read that comes while the entry is fetched waits for it, too.
void Node::serve(Context& ctx, const Page& page, const Reader& reader) {
  if (const auto unwritten = unwritten_.find(page.key); unwritten != unwritten_.end()) {
    const kv::Value value = log_[unwritten->second].command.value;
    return give(ctx, page, reader, {value, kNotWrittenYet, page.user});
  }
  const Found found = look(ctx, page);
  if (found.copy) {
    give(ctx, page, reader, *found.copy);
  } else {
    std::vector<Reader>& readers = readers_[page];
    const bool waits = std::find(readers.begin(), readers.end(), reader) != readers.end();
    if (!waits) readers.push_back(reader);
  }
  if (found.is_due) fetch(ctx, page, reader.id);
}

void Node::give(Context& ctx, const Page& page, const Reader& reader, const Copy& copy) {
  if (reader.home == ctx.self()) return answer(ctx, reader.id, page.key, copy);
  ctx.send(reader.home, Loaded{reader.id, page, copy, reader.token});
}

void Node::fetch(Context& ctx, const Page& page, const kv::RequestId& id) {
  const Token token = lease(ctx, page, id);
  if (token != 0) ctx.send(upstream(ctx), Load{id, page, token, at_least(page.key)});
}

/// Each edge has its shield.
NodeId Node::upstream(const Context& ctx) const {
  return is_edge() ? NodeId{2 + ctx.self().value % caches_} : kDatabaseId;
}

void Node::on(Context& ctx, const Envelope& from, const Loaded& m) {
  if (serves_clients() && !is_edge()) {
    if (from.from.node != kDatabaseId) silences_[from.from.node.value] = {};
    return take(ctx, m);
  }
  const bool is_current = fill(ctx, m.page, m.copy, m.token, {});
  // A read may see a write before its answer is here. All older copies of the key go at once.
  const bool may_be_news = writes_through() && is_current && m.copy.version >= m.last_write;
  if (may_be_news && learn(ctx, m.page.key, m.last_write)) put(ctx, m.page, m.copy);
  accept_waiting(ctx, m.page);
  const auto readers = readers_.extract(m.page);
  if (readers.empty()) return;
  for (const Reader& reader : readers.mapped()) {
    // A write has come in between, or another answer is on its way.
    is_current ? give(ctx, m.page, reader, m.copy) : serve(ctx, m.page, reader);
  }
}

void Node::on(Context& ctx, const Envelope& from, const Write& m) {
  if (writes_behind()) return accept(ctx, m);
  if (place_ != Place::kDatabase) return ctx.send(kDatabaseId, Write{m.request, m.home, life_});
  const NodeId to = from.from.node;
  if (begins(to, m.request.id)) ctx.compute(parameters_.takes, WriteDone{to, m});
}

/// The database has answered a write that came this way. A cache keeps what it has now, but for a
/// CDN, where an answer to a write is no page.
void Node::renew(Context& ctx, const Written& m) {
  learn(ctx, m.key, m.copy.version);
  // A write of an earlier life may have been followed by others that the restart has erased here.
  const bool is_last = m.life == life_ && m.copy.version >= last_write(m.key);
  if (!writes_through() || !is_last) return;
  put(ctx, page_of(ctx, m.key, m.reply.id.client), m.copy);
}

}  // namespace seedbed::cache
