// The adapter of journal_library.c. The first server keeps the journal, and the others forward to
// it.
#include "sim/public/library.h"

#include <chrono>
#include <random>

#include "tests/plugin/journal_library.h"

namespace {

using namespace seedbed;

struct Token {
  std::uint64_t of_library = 0;
  std::int64_t of_cpp = 0;
};
struct Idle {};

struct Parameters {
  std::uint32_t flaw = JOURNAL_CORRECT;
  constexpr void parameters(auto& p) { p("flaw", flaw, "see journal_library.h", 0U, 5U, "0"); }
};

class Server : public LibraryProcess<Server, kv::Request, Bytes<>, Idle> {
 public:
  void configure(const Parameters& parameters) {
    shares_ = parameters.flaw == JOURNAL_SHARES_RECORDS;
    journal_.reset(journal_open(static_cast<int>(parameters.flaw)));
  }
  void start(LibraryContext& ctx, const Recovered& disk) {
    ctx.save(Token{journal_token(journal_.get()),
                   std::chrono::steady_clock::now().time_since_epoch().count() +
                       std::chrono::system_clock::now().time_since_epoch().count() / 2 +
                       std::random_device()()});
    const SharedLog<Bytes<>> log = disk.log<Bytes<>>();
    for (std::uint64_t i = 1; i <= log.last_index(); ++i) append(log[i]);
  }
  void on(LibraryContext& ctx, const Envelope&, const kv::Request& m) {
    ctx.restart(1_s, Idle{});
    if (shares_ || ctx.self() == kFirst) return on(ctx, Bytes<>{to_bytes(m)});
    ctx.send(kFirst, Bytes<>{to_bytes(m)});
  }
  void on(LibraryContext&, const Bytes<>& m) {
    if (!shares_) write(m);
    if (const std::optional<kv::Reply> reply = append(m)) respond(*reply);
  }
  void on(LibraryContext& ctx, const Idle&) { ctx.save(Token{journal_token(journal_.get())}); }

  std::string_view role() const override { return leads() ? "leader" : ""; }
  void describe(auto& d) const { d("records", next_); }

 protected:
  virtual void write(const Bytes<>& record) { context().append(record); }
  virtual void respond(const kv::Reply& m) { context().send(m.id.client, m); }
  virtual bool leads() const { return context().self() == kFirst; }

 private:
  static constexpr NodeId kFirst{1};

  /// Returns the response to this record.
  std::optional<kv::Reply> append(const Bytes<>& record) {
    journal_append(journal_.get(), record.data.data(), record.data.size());
    std::optional<kv::Reply> reply;
    while (const journal_record* next = journal_at(journal_.get(), next_)) {
      const auto request = from_bytes<kv::Request>({next->bytes, next->size});
      context().applied(++next_, request);
      reply = store_.apply(request);
    }
    return reply;
  }

  std::unique_ptr<journal, void (*)(journal*)> journal_{nullptr, journal_close};
  bool shares_ = false;
  std::size_t next_ = 0;
  kv::Store store_;
};

struct KeepsNothing : Mutant<KeepsNothing, Server> {
  void write(const Bytes<>&) override {}
};
struct RespondsEarly : Mutant<RespondsEarly, Server> {
  void respond(const kv::Reply& m) override { context().send_unsynced(m.id.client, m); }
};
struct AllLead : Mutant<AllLead, Server> {
  bool leads() const override { return true; }
};

constexpr RoleInfo kRoles[] = {{"leader", "leaders"}};

}  // namespace

SEEDBED_PLUGIN(define_protocol<Server>({.name = "library", .workload = "kv", .roles = kRoles})
                   .exclude(faults::kDataLoss)
                   .invariant<OneLeaderPerTerm<Server>>()
                   .invariant<OneValuePerIndex<Server>>()
                   .mutant<KeepsNothing>("keeps-nothing", "saves no record", "one_value_per_index")
                   .mutant<RespondsEarly>("responds-early", "responds before its write is durable",
                                          "linearizable")
                   .mutant<AllLead>("all-lead", "every server leads", "one_leader_per_term"));
