// The adapter between Seedbed and the library in miniraft/. It passes messages, ticks and requests
// to the library, and gives the library's callbacks a simulated network and disk.
#include <cstring>
#include <memory>
#include <string>

#include "miniraft/miniraft.h"
#include "sim/public/library.h"

namespace {

using namespace seedbed;

/// The fields that traces and `why` show for a message.
void print_packet(std::string_view bytes, TextWriter& d) {
  constexpr std::string_view kTypes[] = {"vote", "voted", "append", "appended"};
  miniraft_header m{};
  std::memcpy(&m, bytes.data(), sizeof m);
  d("type", kTypes[m.type])("term", m.term)("index", m.index)("commit", m.commit);
  d("ok", m.ok != 0)("count", m.count);
}
using Packet = Bytes<print_packet>;

struct Tick {};

// The records on disk.
struct Vote {
  std::uint64_t term = 0;
  std::uint32_t vote = 0;
};
struct Entry {
  std::uint64_t term = 0;
  Bytes<> value;
};

class Server : public LibraryProcess<Server, Packet, kv::Request, Tick> {
 public:
  /// Called at boot and after each crash, when only the data on disk remains.
  void start(LibraryContext& ctx, const Recovered& disk) {
    raft_.reset(miniraft_new(ctx.self().value, ctx.initial_servers(), callbacks(), this));
    if (const Vote* v = disk.saved<Vote>()) miniraft_restore_vote(raft_.get(), v->term, v->vote);
    const SharedLog<Entry> log = disk.log<Entry>();
    for (std::uint64_t i = 1; i <= log.last_index(); ++i) {
      miniraft_entry entry{log[i].term, log[i].value.data.size(), {}};
      log[i].value.data.copy(entry.value, entry.size);
      miniraft_restore_entry(raft_.get(), &entry);
    }
    on(ctx, Tick{});
  }
  void on(LibraryContext& ctx, const Tick&) {
    miniraft_tick(raft_.get());
    ctx.after(50_ms, Tick{});
  }
  void on(LibraryContext&, const Envelope& from, const Packet& m) {
    miniraft_receive(raft_.get(), from.from.node.value, m.data.data(), m.data.size());
  }
  void on(LibraryContext& ctx, const Envelope& from, const kv::Request& m) {
    const std::string value = to_bytes(m);
    if (miniraft_propose(raft_.get(), value.data(), value.size()) != 0) return;
    ctx.reply(from, kv::Reply{m.id, kv::Outcome::kRedirected, kv::kNil, leader()});
  }

  // Invariants, faults and traces see these. They are also called before `start`.
  std::string_view role() const override { return leader() == self() ? "leader" : "follower"; }
  std::uint64_t epoch() const override { return raft_ ? miniraft_term(raft_.get()) : 0; }
  void describe(auto& d) const {
    d("term", epoch())("leader", leader())("applied", applied().size());
  }

 protected:
  virtual void save_vote(Vote vote) { context().save(vote); }

 private:
  NodeId self() const { return context().self(); }
  NodeId leader() const { return {raft_ ? miniraft_leader(raft_.get()) : 0}; }

  void apply(std::uint64_t index, std::string_view value) {
    const auto request = value.empty() ? kv::Request{} : from_bytes<kv::Request>(value);
    context().applied(index, request.id);  // For OneValuePerIndex.
    const auto reply = value.empty() ? std::nullopt : store_.apply(request);
    if (reply && leader() == self()) context().send(request.id.client, *reply);
  }

  static Server& of(void* user) { return *static_cast<Server*>(user); }
  static miniraft_callbacks callbacks() {
    miniraft_callbacks c{};
    c.send = [](void* user, std::uint32_t to, const char* bytes, std::size_t size) {
      of(user).context().send(NodeId{to}, Packet{{bytes, size}});
    };
    c.save_vote = [](void* user, std::uint64_t term, std::uint32_t vote) {
      of(user).save_vote({term, vote});
    };
    c.save_entry = [](void* user, const miniraft_entry* entry) {
      of(user).context().append(Entry{entry->term, {{entry->value, entry->size}}});
    };
    c.drop_entries = [](void* user, std::uint64_t from) {
      of(user).context().truncate<Entry>(from);
    };
    c.apply = [](void* user, std::uint64_t index, const miniraft_entry* entry) {
      of(user).apply(index, {entry->value, entry->size});
    };
    return c;
  }

  std::unique_ptr<miniraft, void (*)(miniraft*)> raft_{nullptr, miniraft_free};
  kv::Store store_;
};

/// A deliberate bug, which shows that the checks can fail.
struct ForgetsVote : Mutant<ForgetsVote, Server> {
  void save_vote(Vote vote) override { context().save(Vote{vote.term, 0}); }
};

constexpr RoleInfo kRoles[] = {{"leader", "leaders"}, {"follower", "followers"}};

constexpr auto kDefinition =
    define_protocol<Server>({.name = "relay",
                             .workload = "kv",  // Selects the clients and their checks.
                             .max_nodes = MINIRAFT_MAX_SERVERS,
                             .roles = kRoles,
                             .recovery = 10_s})
        .exclude(faults::kDataLoss)  // The fault model: the disk keeps synced data.
        .invariant<OneLeaderPerTerm<Server>>()
        .invariant<OneValuePerIndex<Server>>()
        .mutant<ForgetsVote>("forgets-vote", "does not save its vote", "one_leader_per_term");

}  // namespace

SEEDBED_PLUGIN(kDefinition);
