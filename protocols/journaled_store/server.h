// One server keeps the store, in a journal of files (sim/world/journal.h); the others pass requests
// on to it. What a disk tears, flips or puts elsewhere, and what a wire flips, is found by a
// checksum or not at all: the keeper would rather stop for ever than answer from what may be wrong.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <string>

#include "protocols/journaled_store/messages.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/context.h"
#include "sim/world/journal.h"
#include "sim/world/process.h"

namespace seedbed::journaled_store {

/// `J`: the journal, or one with a rule broken (mutants.h).
template <class J>
class ServerOn
    : public Process<ServerOn<J>, kv::Request, Forward, Answer, Flushed, TryAgain, SyncFailed> {
 public:
  void start(Context& ctx, const Recovered&) {
    if (ctx.self() == kKeeper && recover(ctx)) flush(ctx);
  }

  void on(Context& ctx, const Envelope&, const kv::Request& m) {
    if (ctx.self() == kKeeper) return take(ctx, m, m.id.client);
    clients_.insert(m.id.client);
    ctx.send(kKeeper, Forward{m, checksum_of(m)});
  }
  void on(Context& ctx, const Envelope& from, const Forward& m) {
    if (is_intact(m.request, m.checksum)) take(ctx, m.request, from.from.node);
  }
  void on(Context& ctx, const Answer& m) {
    const NodeId client = m.reply.id.client;
    if (is_intact(m.reply, m.checksum) && clients_.contains(client)) ctx.send(client, m.reply);
  }

  /// The disk has what was flushed; the journal may have more to write.
  void on(Context& ctx, const Flushed&) {
    Disk disk = ctx.disk();
    const Journal::Flush next = journal_.synced(disk);
    answer_acknowledged(ctx);
    wait_for(ctx, next);
  }
  /// Nothing of that sync is on the disk, in what we see of it, too. Clients will ask again. A disk
  /// that fails now fails at once again.
  void on(Context& ctx, const SyncFailed&) {
    if (recover(ctx)) ctx.after(kPause, TryAgain{});
  }
  void on(Context& ctx, const TryAgain&) {
    if (is_open_ || recover(ctx)) flush(ctx);
  }

 protected:
  // The rules that safety rests on; a mutant breaks one.

  virtual bool trusts_the_wire() const { return false; }
  /// A client hears of it only when it outlives whatever the journal can outlive.
  virtual bool waits_for_the_journal() const { return true; }

 private:
  friend class StoreMatchesJournal;

  static constexpr NodeId kKeeper{1};
  static constexpr Duration kPause = 50_ms;

  /// Appended, and not acknowledged yet: no read has seen it.
  struct Waiting {
    std::uint64_t record = 0;
    kv::Request request;
    NodeId asker;  // in this life: the client, or the server that passed it on
  };

  template <class M>
  bool is_intact(const M& message, std::uint64_t checksum) const {
    return trusts_the_wire() || checksum == checksum_of(message);
  }

  /// Is the journal fit to be written to? If it may be later, we try again.
  bool recover(Context& ctx) {
    Disk disk = ctx.disk();
    const Journal::Recovery found = journal_.recover(disk);
    is_open_ = found.verdict == Journal::Verdict::kSound;
    if (found.verdict == Journal::Verdict::kDamaged) {
      ctx.count("damaged_journals");
      ctx.halt();
    } else if (!is_open_) {
      ctx.after(kPause, TryAgain{});
    }
    if (!is_open_) return false;
    store_ = {};
    waiting_.clear();
    std::uint64_t record = found.first;
    for (const std::string& bytes : found.records) {
      waiting_.push_back({record++, decode(bytes), {}});
    }
    answer_acknowledged(ctx);
    return true;
  }

  void take(Context& ctx, const kv::Request& m, NodeId asker) {
    if (!is_open_) return;
    if (m.command.function == kv::Function::kRead) {
      return answer(ctx, asker, {m.id, kv::Outcome::kDone, store_.read(m.command.key)});
    }
    const std::string bytes = encode(m);
    waiting_.push_back({journal_.append(bytes), decode(bytes), asker});
    if (!waits_for_the_journal()) answer_first(ctx);
    flush(ctx);
  }

  void flush(Context& ctx) {
    Disk disk = ctx.disk();
    wait_for(ctx, journal_.flush(disk));
  }
  void wait_for(Context& ctx, Journal::Flush flush) {
    if (flush == Journal::Flush::kWritten) ctx.when_synced(Flushed{});
    if (flush == Journal::Flush::kFull) ctx.after(kPause, TryAgain{});
  }

  void answer_acknowledged(Context& ctx) {
    while (!waiting_.empty() && waiting_.front().record <= journal_.acknowledged()) {
      answer_first(ctx);
    }
  }
  void answer_first(Context& ctx) {
    const Waiting first = waiting_.front();
    waiting_.pop_front();
    const auto reply = store_.apply(first.request);
    if (reply && first.asker) answer(ctx, first.asker, *reply);
  }
  static void answer(Context& ctx, NodeId asker, const kv::Reply& reply) {
    if (asker == reply.id.client) return ctx.send(asker, reply);
    ctx.send(asker, Answer{reply, checksum_of(reply)});
  }

  J journal_{"store"};
  bool is_open_ = false;
  kv::Store store_;  // of all that is acknowledged
  std::deque<Waiting> waiting_;
  std::set<NodeId> clients_;  // of those who pass on: who has asked
};

using Server = ServerOn<Journal>;

}  // namespace seedbed::journaled_store
