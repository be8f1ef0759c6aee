// A write-behind cache. It acknowledges writes once they are on its own disk, and later flushes the
// last write of each key to the database. It is the only writer of its keys.
#include <algorithm>

#include "protocols/cache/cache.h"

namespace seedbed::cache {

void Cache::recover(Context& ctx, const Recovered& durable) {
  if (durable.damaged()) return ctx.halt();
  log_ = durable.log<kv::Request>();
  synced_ = log_.last_index();
  for (std::uint64_t i = log_.first_index(); i <= log_.last_index(); ++i) remember(i);
}

void Cache::accept(Context& ctx, const Write& m) {
  const kv::Request& r = m.request;
  if (!accepted_.contains(r.id)) {
    kv::Request decided = r;
    if (r.command.function == kv::Function::kCas) {
      const std::optional<kv::Value> value = held(ctx, r);
      if (!value) {
        waiting_[page_of(ctx, r.command.key, r.id.client)][r.id] = m;
        return;
      }
      if (*value != r.command.expected) decided.command = {.key = r.command.key, .value = *value};
    }
    log_write(ctx, decided);
  }
  const kv::Reply& reply = accepted_.at(r.id);
  ctx.send(m.home, Written{.reply = reply, .key = r.command.key, .home = m.home});
}

/// The entry may be evicted before the clients ask again, so their requests are decided now.
void Cache::accept_waiting(Context& ctx, const Page& page) {
  const auto waiting = waiting_.extract(page);
  if (waiting.empty()) return;
  for (const auto& [id, write] : waiting.mapped()) accept(ctx, write);
}

/// Returns the key's value, or starts to fetch it. Even an expired entry is current, because only
/// this cache writes the key.
std::optional<kv::Value> Cache::held(Context& ctx, const kv::Request& request) {
  const kv::Key key = request.command.key;
  const auto unwritten = unwritten_.find(key);
  if (unwritten != unwritten_.end()) return log_[unwritten->second].command.value;
  const Page page = page_of(ctx, key, request.id.client);
  if (const Entry* const entry = use(page)) return entry->copy.value;
  fetch(ctx, page, request.id);
  return std::nullopt;
}

void Cache::log_write(Context& ctx, const kv::Request& decided) {
  log_.append(decided);
  if (persists_writes()) ctx.append(log_, log_.last_index());
  ctx.when_synced(Synced{log_.last_index()});
  remember(log_.last_index());
  if (is_write(decided)) erase(decided.command.key);
}

/// A failed compare-and-set is logged too, as a read of the value that it found, so that a retry
/// cannot succeed.
void Cache::remember(std::uint64_t index) {
  const kv::Request& decided = log_[index];
  if (is_write(decided)) {
    unwritten_[decided.command.key] = index;
    accepted_[decided.id] = {.id = decided.id};
  } else {
    accepted_[decided.id] = {decided.id, kv::Outcome::kMismatch, decided.command.value};
  }
}

/// A write's log index is its request number, so the database can recognise a late duplicate.
void Cache::on(Context& ctx, const Flush&) {
  ctx.after(parameters_.flush, Flush{});
  std::uint64_t lowest = log_.last_index();
  for (const auto& [key, index] : unwritten_) lowest = std::min(lowest, index);
  for (const auto& [key, index] : unwritten_) {
    const kv::Command write{kv::Function::kWrite, key, log_[index].command.value};
    const kv::Request request{.id = {ctx.self(), index}, .lowest_open = lowest, .command = write};
    ctx.send(kDatabaseId, Write{request, ctx.self()});
  }
  // After a lost fetch, a compare-and-set would wait for the next read of its key, however late.
  for (const auto& [page, writes] : std::map(waiting_)) {
    if (held(ctx, writes.begin()->second.request)) accept_waiting(ctx, page);
  }
}

void Cache::flushed(Context& ctx, const Written& m) {
  const auto unwritten = unwritten_.find(m.key);
  if (unwritten == unwritten_.end() || unwritten->second != m.reply.id.sequence) return;
  unwritten_.erase(unwritten);
  learn(ctx, m.key, m.copy.version);
  if (!is_private(ctx, m.key, parameters_)) put(ctx, {m.key, kNobody}, m.copy);
}

}  // namespace seedbed::cache
