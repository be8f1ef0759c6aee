// A counter with two roles, each in its own class: n1 stores the sum, and the other servers are
// proxies that forward additions and cache the sum. A sequential model checks the history.
#include "sim/public/workload.h"

namespace {

using namespace seedbed;
constexpr NodeId kStore{1};

struct Add {
  using Output = std::int64_t;  // The sum after the addition.
  std::int64_t amount = 0;
};
struct Forward {
  ops::Request<Add> request;
};
struct Sum {
  std::int64_t value = 0;
};

class Store : public Process<Store, ops::Request<Add>, Forward> {
 public:
  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const ops::Request<Add>& m) {
    sum += m.input.amount;
    ctx.send(m.id.client, m.ok(sum));
    ctx.broadcast(Sum{announced()});
  }
  void on(Context& ctx, const Forward& m) { on(ctx, m.request); }
  constexpr void describe(auto& d) const { d("sum", sum); }
  std::int64_t sum = 0;

 private:
  virtual std::int64_t announced() const { return sum; }
};

class Proxy : public Process<Proxy, ops::Request<Add>, Sum> {
 public:
  void start(Context&, const Recovered&) {}
  virtual void on(Context& ctx, const ops::Request<Add>& m) { ctx.send(kStore, Forward{m}); }
  void on(Context&, const Sum& m) { cached = m.value; }
  constexpr void describe(auto& d) const { d("cached", cached); }
  std::int64_t cached = 0;
};

struct Inflates : Mutant<Inflates, Store> {
  std::int64_t announced() const override { return sum + 100; }
};
struct AnswersFromCache : Mutant<AnswersFromCache, Proxy> {
  using Proxy::on;
  void on(Context& ctx, const ops::Request<Add>& m) override {
    ctx.send(m.id.client, m.ok(cached + m.input.amount));
  }
};

struct CacheLags {
  static constexpr std::string_view kName = "cache_lags";
  void after(const Servers<Proxy>& proxies, NodeId n, const Proxy& proxy, Report& report) {
    const Store* const store = Servers<Store>(proxies.world())[kStore];
    if (store == nullptr) return;
    report.examined();
    if (proxy.cached <= store->sum) return;
    report.fail("cache ahead", {n}, "a proxy's cache is ahead of the store");
  }
};

struct Adder : ops::Client<Adder, ops::NoSettings, Add> {
  void next(Context& ctx) { call(ctx, Add{1 + static_cast<std::int64_t>(random().below(9))}); }
};

struct Counter {
  using State = std::int64_t;
  static State init() { return 0; }
  static bool step(State& sum, const ops::Record<Add>& add) {
    sum += add.input.amount;
    return !add.output || *add.output == sum;
  }
};

constexpr WorkloadCheck kChecks[] = {{.name = "linearizable",
                                      .about = "The history is that of a single counter.",
                                      .run = ops::linearizable<Counter, Add>}};
constexpr Workload kAdditions = Adder::workload("additions", "Clients add to a sum.", kChecks);
constexpr const Workload* kWorkloads[] = {&kAdditions};

constexpr NodeClass kClasses[] = {
    {kMake<Store>, [](NodeId node, const Deployment&) { return node == kStore; }}};
constexpr TraitorInfo kTraitors[] = {
    {"guesses", "answers from its cache", kMake<AnswersFromCache>}};

}  // namespace

SEEDBED_PLUGIN(
    define_protocol<Proxy>({.name = "tally",
                            .about = "A store behind caching proxies. It keeps nothing on disk.",
                            .workload = "additions",
                            .workloads = kWorkloads,
                            .traitors = kTraitors,
                            .node_classes = kClasses})
        .invariant<CacheLags>("No proxy caches a sum that the store has not reached.")
        .mutant<Inflates>("inflates", "announces a sum that is too high", "cache_lags", "Add")
        .mutant<AnswersFromCache>("uses-cache", "answers from its cache", "linearizable", "Add"));
