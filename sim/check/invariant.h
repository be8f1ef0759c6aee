// Invariants look at a protocol's own state after each event that touched a node. They are
// incremental: they keep what they need from one event to the next and never scan everything. They
// are values and part of the run.
//
//   class ElectionSafety {
//    public:
//     static constexpr std::string_view kName = "election_safety";
//     static constexpr std::string_view kVacuousIf = "no leader was elected";
//     bool concerned(NodeId n, const Server& s);
//     void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);
//   };
//   ... .invariant<ElectionSafety>("at most one leader per term")   // sim/protocol/builder.h
//
// An invariant passes only if it calls `report.examined()`, which it does wherever it compares
// something. Otherwise the result lists it as not checked, with `kVacuousIf` as the reason.
//
// These members are optional:
//
//   bool concerned(NodeId, const Server&)
//       Whether anything that it looks at has changed. It runs after every event, so keep it short.
//   void after(const Servers<Server>&, NodeId, const Server&, Report&)
//       Checks the node that the last event touched.
//   using Tracker = T;
//       Replaces those two for invariants that compare a process before and after each event. They
//       share one T, whose `advance` has the parameters of `after`, and returns what has changed.
//       That is passed to `bool is_affected(changes)`, and if so to `void check(changes)`.
//   void at_end(const Servers<Server>&, Report&)
//       Checks what only the end of a run can show.
//   void when_settled(const Servers<Server>&, Report&)
//       Checks liveness: every live node has caught up, and everything started has finished. It is
//       called at the end of a run with a calm phase, if the protocol's recovery promise holds.
//   void eventually(const Servers<Server>&, Report&)
//       Checks liveness that needs neither a calm phase nor that promise. It is called at the end
//       of every run in which no fault persists. For both, `World::settled_since` tells when the
//       faults ended, and a finding counts only after the engine has continued a copy of the run.
//   void on_fault(const Servers<Server>&, const FaultRecord&, Report&)
//       Called after each fault or administrative action that took effect. An invariant whose
//       assumptions the fault breaks calls `report.skip`, and is not evaluated again.
//   static constexpr bool kSeesMessages = true;
//       Lets `after` use `servers.handled<M>()`, `servers.sent<M>()` and `World::timer_due`.
//   void configure(const Parameters&, const WorldConfig&)
//       Called before the run.
//   static std::string_view waived_by(const Parameters&)
//       Why these parameters do not promise the invariant, or "". A waived invariant is evaluated
//       only if the scenario names it under `check:`.
//   void be_strict()
//       Called before the run if the scenario names it: stop excusing what the parameters allow.
#pragma once

#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/parameters.h"
#include "sim/base/text.h"
#include "sim/check/verdict/liveness.h"
#include "sim/check/verdict/subjects.h"
#include "sim/world/world.h"

namespace seedbed {

struct FaultRecord;

/// What an invariant has examined so far in a run.
struct Coverage {
  bool examined = false;
  bool assumed = false;         // Its watch reports no coverage, so `examined` is an assumption.
  std::string_view vacuous_if;  // The reason to report if it examined nothing.
  std::string skipped;          // Why it cannot pass, whatever it examined; "" if it can.
};

/// Where an invariant says that it is broken. `shape` is the way of failing, without ids, numbers
/// or times.
class Report {
 public:
  struct Finding {
    std::string_view invariant;
    std::string message;
    std::string shape;
    std::vector<NodeId> nodes;
    std::string state = {};  // The state of the failing process, if it explains the failure.
    detail::Liveness liveness = detail::Liveness::kNone;
  };

  void fail(std::string shape, std::vector<NodeId> nodes, std::string message,
            std::string state = "") {
    findings_.push_back(
        {asked_, std::move(message), std::move(shape), std::move(nodes), std::move(state)});
  }
  /// Names a field that `why` should follow; call it next to `fail`. The message's own "slot 5",
  /// "term=3" and identifiers such as "c1#7" are followed without this call.
  void about(std::string_view field) { subjects_.push_back({asked_, {std::string(field), ""}}); }
  /// The same, but only where the field has this value.
  template <class T>
  void about(std::string_view field, const T& value) {
    about(field);
    TextWriter(subjects_.back().second.value).write(value);
  }
  /// The invariant has compared something, so a run without a violation is evidence for it.
  void examined() {
    if (coverage_ != nullptr) coverage_->examined = true;
  }
  /// The invariant cannot decide this run. `reason` completes "It was not checked because ...".
  void skip(std::string_view reason) {
    if (coverage_ != nullptr) coverage_->skipped = reason;
  }
  /// Whose findings those are that come now.
  void asks(std::string_view invariant, Coverage* coverage = nullptr) {
    asked_ = invariant;
    coverage_ = coverage;
  }
  bool empty() const { return findings_.empty(); }
  std::vector<Finding> take() { return std::exchange(findings_, {}); }
  /// Removes and returns what this invariant has passed to `about`.
  std::vector<Subject> take_subjects(std::string_view invariant) {
    std::vector<Subject> taken;
    for (const auto& [asked, subject] : subjects_) {
      if (asked == invariant) taken.push_back(subject);
    }
    std::erase_if(subjects_, [&](const auto& named) { return named.first == invariant; });
    return taken;
  }

 private:
  std::vector<Finding> findings_;
  std::string_view asked_;
  Coverage* coverage_ = nullptr;  // Valid only while the invariant runs.
  std::vector<std::pair<std::string_view, Subject>> subjects_;  // With their invariants.
};

/// The processes of type P that are up, and no traitors.
template <class P>
class Servers {
 public:
  explicit Servers(const World& world, ServiceId service = {}) : world_(world), service_(service) {}
  std::uint32_t count() const { return world_.servers(); }
  /// Null while `n` is down, or if it is none of them.
  const P* operator[](NodeId n) const {
    world_.note_inspected(n);
    return static_cast<const P*>(world_.process(n, service_, P::kType));
  }
  /// Counts the boots of a node.
  std::uint32_t incarnation(NodeId n) const {
    world_.note_inspected(n);
    return world_.incarnation(n);
  }
  /// What a crash would leave on the node's disk now.
  Recovered durable(NodeId n) const {
    world_.note_inspected(n);
    return world_.durable(n, service_);
  }
  /// Whether all that the node has written is durable.
  bool is_synced(NodeId n) const {
    world_.note_inspected(n);
    return world_.is_synced(n, service_);
  }
  /// Gives access to the time, the disks and the history.
  const World& world() const {
    world_.note_all_inspected();
    return world_;
  }

  /// The message or timer that the last event handled; null if it is not an M, or at a boot.
  template <class M>
  const M* handled() const {
    return as<M>(exchange().handled);
  }
  /// Who sent that message.
  NodeId sender() const { return exchange().sender; }
  /// The messages of this type that the handler sent, with their receivers. They may still be
  /// waiting for the disk.
  template <class M>
  std::vector<std::pair<NodeId, const M*>> sent() const {
    std::vector<std::pair<NodeId, const M*>> found;
    for (const Exchange::Sent& sent : exchange().sent) {
      if (const M* message = as<M>(sent.payload)) found.emplace_back(sent.to, message);
    }
    return found;
  }
  /// Whether the handler has sent a message ahead of writes of this node that are not durable yet.
  bool overtakes_disk(NodeId n) const {
    return !is_synced(n) && std::ranges::any_of(exchange().sent, &Exchange::Sent::unsynced);
  }
  const Exchange& exchange() const {
    SEEDBED_ASSERT(world_.records_exchanges(), "an invariant needs kSeesMessages to see messages");
    return world_.exchange();
  }
  /// Null if the payload is not an M.
  template <class M>
  const M* as(Payload payload) const {
    if (!payload) return nullptr;
    const PayloadHeader& header = world_.payloads().header(payload);
    return header.type == &kPayloadType<M> ? static_cast<const M*>(header.object()) : nullptr;
  }

 private:
  const World& world_;
  ServiceId service_;
};

/// Whom the last event touched: `process` runs as `service` on `node`.
struct Touched {
  const World& world;
  NodeId node;
  ServiceId service;
  const ProcessBase& process;
};

/// All invariants of a protocol that look at processes of one type: asked in one call, since most
/// events concern none of them.
class WatchBase {
 public:
  virtual ~WatchBase() = default;
  virtual std::unique_ptr<WatchBase> clone() const = 0;
  /// Whose state they look at.
  const ProcessType& type() const { return *type_; }
  /// In a design, each instance of a component has a watch of its own. Call this before the run.
  void watch_only(ServiceId component) { component_ = component; }
  ServiceId component() const { return component_; }
  virtual bool has(std::string_view invariant) const = 0;
  /// This one is asked no more.
  virtual void leave_out(std::string_view invariant) = 0;
  /// Before the run: leaves the invariant out if the protocol's parameters waive it.
  virtual void apply_waiver(std::string_view /*invariant*/, std::span<const Value> /*parameters*/) {
  }
  /// Before the run, instead of `apply_waiver`: the scenario names the invariant.
  virtual void be_strict(std::string_view /*invariant*/) {}
  virtual Coverage coverage(std::string_view /*invariant*/) const { return {true, true, {}, {}}; }
  /// At a process of that type.
  virtual void look(const Touched& touched, Report& report) = 0;
  /// At all of them, when the run has come to its end.
  virtual void end(const World& world, Report& report) = 0;
  /// These three call the optional members `configure`, `on_fault` and `when_settled`.
  virtual void configure(std::span<const Value> /*parameters*/, const WorldConfig& /*world*/) {}
  virtual void fault(const World& /*world*/, const FaultRecord& /*fault*/, Report& /*report*/) {}
  virtual void settled(const World& /*world*/, Report& /*report*/) {}
  /// Calls `eventually`, or skips the invariants that have it if `why_not_due` is not empty.
  virtual void eventually(const World& /*world*/, std::string_view /*why_not_due*/,
                          Report& /*report*/) {}
  /// Whether an invariant that is evaluated has `kSeesMessages`.
  virtual bool sees_messages() const { return false; }
  /// Hashes what the invariants that are evaluated remember (sim/base/identity.h).
  virtual void identify(StateHasher& h) const { h.reject(typeid(*this)); }

 protected:
  explicit WatchBase(const ProcessType& type) : type_(&type) {}

 private:
  const ProcessType* type_;
  ServiceId component_;
};

namespace detail {

// Both test the whole signature, because an invariant may use these names for members of its own.
template <class Invariant, class P>
concept HasTracker = requires(
    Invariant& invariant, typename Invariant::Tracker& tracker, const Servers<P>& all, const P& one,
    Report& report, const decltype(tracker.advance(all, NodeId{}, one, report))& changes) {
  invariant.is_affected(changes);
  invariant.check(changes);
};
template <class Invariant, class P>
concept HasEventually = requires(Invariant& invariant, const World& world, Report& report) {
  invariant.eventually(Servers<P>(world), report);
};

/// The `Tracker` of the first invariant that has one.
template <class P, class... Invariants>
struct TrackerOf {
  struct Type {};
};
template <class P, class First, class... Rest>
struct TrackerOf<P, First, Rest...> : TrackerOf<P, Rest...> {};
template <class P, HasTracker<P> First, class... Rest>
struct TrackerOf<P, First, Rest...> {
  using Type = typename First::Tracker;
};

}  // namespace detail

template <class P, class... Invariants>
class Watch final : public WatchBase {
 public:
  Watch() : WatchBase(P::kType) { asked_.fill(true); }
  std::unique_ptr<WatchBase> clone() const override { return std::make_unique<Watch>(*this); }
  bool has(std::string_view invariant) const override {
    return ((Invariants::kName == invariant) || ...);
  }
  void leave_out(std::string_view invariant) override {
    std::size_t i = 0;
    ((Invariants::kName == invariant ? void(asked_[i++] = false) : void(++i)), ...);
  }
  void apply_waiver(std::string_view name, std::span<const Value> parameters) override {
    for_each([&]<class I>(I&, std::size_t i) {
      if constexpr (requires { &I::waived_by; }) {
        if (I::kName != name) return;
        coverage_[i].skipped = call(&I::waived_by, parameters);
        if (!coverage_[i].skipped.empty()) asked_[i] = false;
      }
    });
  }
  void be_strict(std::string_view name) override {
    for_each([&]<class I>(I& invariant, std::size_t) {
      if constexpr (requires { invariant.be_strict(); }) {
        if (I::kName == name) invariant.be_strict();
      }
    });
  }
  Coverage coverage(std::string_view name) const override {
    Coverage found;
    std::size_t i = 0;
    ((Invariants::kName == name ? void(found = coverage_[i++]) : void(++i)), ...);
    return found;
  }
  void look(const Touched& touched, Report& report) override {
    ask_all(touched, static_cast<const P&>(touched.process), report,
            std::index_sequence_for<Invariants...>());
  }
  void end(const World& world, Report& report) override {
    for_each([&]<class I>(I& invariant, std::size_t i) {
      if constexpr (requires(const Servers<P>& servers) { invariant.at_end(servers, report); }) {
        if (!asked_[i]) return;
        report.asks(I::kName, &coverage_[i]);
        invariant.at_end(Servers<P>(world, component()), report);
      }
    });
  }
  void configure(std::span<const Value> parameters, const WorldConfig& world) override {
    for_each([&]<class I>(I& invariant, std::size_t) {
      if constexpr (requires { Watch::call(invariant, &I::configure, parameters, world); }) {
        call(invariant, &I::configure, parameters, world);
      }
    });
  }
  void fault(const World& world, const FaultRecord& fault, Report& report) override {
    for_each([&]<class I>(I& invariant, std::size_t i) {
      if constexpr (requires { &I::on_fault; }) {
        if (!asked_[i]) return;
        report.asks(I::kName, &coverage_[i]);
        invariant.on_fault(Servers<P>(world, component()), fault, report);
        asked_[i] = coverage_[i].skipped.empty();
      }
    });
  }
  bool sees_messages() const override {
    std::size_t i = 0;
    return ((asked_[i++] && kAsksForMessages<Invariants>) || ...);
  }
  void identify(StateHasher& h) const override {
    if constexpr (HasIdentity<P>) {
      std::size_t i = 0;
      const auto add = [&](const auto& invariant) {
        h(asked_[i], coverage_[i].skipped);
        if (asked_[i++]) h(invariant);
      };
      std::apply([&](const auto&... each) { (add(each), ...); }, invariants_);
      if constexpr (kHasTracker) {
        if (is_tracking()) h(tracker_);
      }
    } else {
      h.reject(typeid(P));
    }
  }
  void settled(const World& world, Report& report) override {
    for_each([&]<class I>(I& invariant, std::size_t i) {
      if constexpr (requires { &I::when_settled; }) {
        if (!asked_[i]) return;
        report.asks(I::kName, &coverage_[i]);
        invariant.when_settled(Servers<P>(world, component()), report);
      }
    });
  }
  void eventually(const World& world, std::string_view why_not_due, Report& report) override {
    for_each([&]<class I>(I& invariant, std::size_t i) {
      if constexpr (detail::HasEventually<I, P>) {
        if (!asked_[i]) return;
        report.asks(I::kName, &coverage_[i]);
        if (why_not_due.empty()) invariant.eventually(Servers<P>(world, component()), report);
        else report.skip(why_not_due);
      }
    });
  }

 private:
  using Tracker = typename detail::TrackerOf<P, Invariants...>::Type;
  static constexpr bool kHasTracker = (detail::HasTracker<Invariants, P> || ...);
  bool is_tracking() const {
    std::size_t i = 0;
    return ((asked_[i++] && detail::HasTracker<Invariants, P>) || ...);
  }

  template <class I>
  static constexpr bool kReportsCoverage = requires { I::kVacuousIf; };

  template <class I>
  static constexpr bool kAsksForMessages = requires { I::kSeesMessages; };
  template <class I>
  static constexpr bool kHasAfter = requires { &I::after; };
  template <class I>
  static constexpr bool kChecksLater = requires { &I::when_settled; } || requires { &I::on_fault; };
  template <class I>
  static constexpr bool kChecksAtEnd = detail::HasEventually<I, P> || requires { &I::at_end; };
  template <class I>
  static constexpr bool kAfterIsCallable = requires(I& i, const Servers<P>& all, const P& one,
                                                    Report& report) {
    i.after(all, NodeId{}, one, report);
  };
  /// A misspelled or mistyped `after` must not compile, or the invariant would never run.
  template <class I>
  static constexpr bool kLooksAtEvents =
      kHasAfter<I> || kAfterIsCallable<I> || !(kChecksLater<I> || kChecksAtEnd<I>);

  template <class I>
  static Coverage initial_coverage() {
    if constexpr (kReportsCoverage<I>) {
      return {false, false, I::kVacuousIf, {}};
    } else {
      return {false, false, "it never called `report.examined()`", {}};
    }
  }
  template <class Parameters>
  static std::string_view call(std::string_view (*waived_by)(const Parameters&),
                               std::span<const Value> values) {
    return waived_by(bind_parameters<Parameters>(values));
  }
  template <class I, class Base, class Parameters>
  static void call(I& invariant, void (Base::*member)(const Parameters&, const WorldConfig&),
                   std::span<const Value> values, const WorldConfig& world) {
    (invariant.*member)(bind_parameters<Parameters>(values), world);
  }
  template <class Visit>
  void for_each(Visit visit) {
    std::size_t i = 0;
    std::apply([&](auto&... invariants) { (visit(invariants, i++), ...); }, invariants_);
  }
  template <std::size_t... Is>
  void ask_all(const Touched& touched, const P& process, Report& report,
               std::index_sequence<Is...>) {
    ((asked_[Is] ? ask(std::get<Is>(invariants_), coverage_[Is], touched, process, report)
                 : void()),
     ...);
    if constexpr (kHasTracker) {
      if (!is_tracking()) return;
      const Servers<P> servers(touched.world, touched.service);
      const auto changes = tracker_.advance(servers, touched.node, process, report);
      ((asked_[Is] ? tell(std::get<Is>(invariants_), coverage_[Is], changes, report) : void()),
       ...);
    }
  }
  template <class I>
  static void tell(I& invariant, Coverage& coverage, const auto& changes, Report& report) {
    if constexpr (detail::HasTracker<I, P>) {
      static_assert(std::same_as<typename I::Tracker, Tracker>, "a process has one tracker");
      if (!invariant.is_affected(changes)) return;
      report.asks(I::kName, &coverage);
      invariant.check(changes);
    }
  }
  template <class I>
  static void ask(I& invariant, Coverage& coverage, const Touched& touched, const P& process,
                  Report& report) {
    if constexpr (kLooksAtEvents<I> && !detail::HasTracker<I, P>) {
      if constexpr (requires { invariant.concerned(touched.node, process); }) {
        if (!invariant.concerned(touched.node, process)) return;
      }
      report.asks(I::kName, &coverage);
      invariant.after(Servers<P>(touched.world, touched.service), touched.node, process, report);
    }
  }

  std::tuple<Invariants...> invariants_;
  Tracker tracker_;
  std::array<bool, sizeof...(Invariants)> asked_;
  std::array<Coverage, sizeof...(Invariants)> coverage_ = {initial_coverage<Invariants>()...};
};

/// For the protocol's table.
using MakeWatch = std::unique_ptr<WatchBase> (*)();
template <class P, class... Invariants>
std::unique_ptr<WatchBase> make_watch() {
  return std::make_unique<Watch<P, Invariants...>>();
}

}  // namespace seedbed
