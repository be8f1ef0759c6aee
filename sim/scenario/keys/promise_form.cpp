#include "sim/scenario/keys/promise_form.h"

#include <vector>

#include "sim/chaos/fault.h"
#include "sim/scenario/forms/reader.h"

namespace seedbed {

namespace {

constexpr Choice<bool> kNoRecovery[] = {{"none", false, "`recovery` is not checked"}};

constexpr Choice<PromisedServers> kPromisedServers[] = {
    {"all", PromisedServers::kAll, "every server runs, and serves every kind of operation"},
    {"any", PromisedServers::kAny, "one server that serves is enough"},
};

struct RecoveryTimeForm {
  void read(const Cursor& at, ScenarioPromise& out) const {
    const auto text = at.scalar("a duration or `none`");
    if (!text) return;
    out.recovers = *text != kNoRecovery[0].name;
    if (!out.recovers) return;
    if (text->find_first_of("0123456789") == text->npos) {
      return at.error("expected a duration, such as 10s, or `none`, got " + in_quotes(*text));
    }
    DurationForm{}.read(at, out.recovery_time.emplace());
  }
  Shape shape() const {
    return Shape::either({DurationForm{}.shape(), ChoiceForm<bool>{kNoRecovery}.shape()});
  }
};

/// The name of a fault that can persist.
struct FaultKindForm {
  static std::vector<Choice<const FaultInfo*>> kinds() {
    std::vector<Choice<const FaultInfo*>> all;
    for (const FaultInfo* kind : all_faults()) {
      if (kind->end != nullptr) all.push_back({kind->name, kind, ""});
    }
    return all;
  }
  void read(const Cursor& at, const FaultInfo*& out) const {
    const auto all = kinds();
    ChoiceForm<const FaultInfo*>{all, "fault"}.read(at, out);
  }
  Shape shape() const { return TextForm{true}.shape(); }
};

constexpr Choice<detail::PromisedFaults> kPromisedFaults[] = {
    {"all", detail::PromisedFaults::kAll, "any, including a power failure of all servers"},
    {"minority", detail::PromisedFaults::kMinority, "one server fails at a time"},
    {"deployments", detail::PromisedFaults::kDeployments,
     "only graceful restarts, of one instance at a time, in services that have several"}};

}  // namespace

template <class F>
void fields(F& f, ScenarioPromise& promise) {
  f("recovery", promise,
    "time after each fault within which the service works again (default: the protocol's)",
    RecoveryTimeForm{});
  f("survives", promise.survives,
    "number of servers whose permanent loss the service survives (default: the protocol's)",
    IntegerForm{0, 10'000'000});
  f("serves_through", promise.serves_through,
    "faults that may persist at that many servers without stopping the service (default: the "
    "protocol's)",
    ListForm<FaultKindForm>{"a list of faults, such as [isolate, one_way]"});
  f("serving", promise.serving,
    "which servers must serve at the end (default: a server may be passive, unless that "
    "leaves a client without service)",
    ChoiceForm<PromisedServers>{kPromisedServers});
  f("faults", promise.faults,
    "with real servers: the faults that a swarm may choose (default: all)",
    ChoiceForm<detail::PromisedFaults>{kPromisedFaults});
  f("repair", promise.repair,
    "with real servers: the action of `with.actions` that a swarm runs on each server after most "
    "of "
    "them have failed at once",
    TextForm{true});
  f("interruption", promise.interruption,
    "with real servers: longest time for which a fault of a minority without the leader, or its "
    "end, may keep another server from serving (default: no limit)",
    DurationForm{1_ms});
  f("changes_at_once", promise.changes_at_once,
    "with real servers: number of `add_member` and `remove_member` that may overlap (default: 1)",
    IntegerForm{1, 64});
}

static constexpr MapForm<ScenarioPromise> kPromiseMap = {
    "a map such as { recovery: 5s, survives: 1 }"};

void PromiseForm::read(const Cursor& at, ScenarioPromise& out) const { kPromiseMap.read(at, out); }

Shape PromiseForm::shape() const { return kPromiseMap.shape(); }

}  // namespace seedbed
