// Invariants of a design, which are the same in every form. One of a service sees each operation
// once, with the machine as that operation has left it, and spans all instances of the service:
//
//   void after(const Shard& shard, const Commit& op, const Answer& result, Report& report)
//
// One of a sequential component has a copy for each instance, and sees each event at its nodes:
//
//   void after(const Oracle& oracle, NodeId node, Report& report)
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <string_view>
#include <variant>

#include "sim/check/invariant.h"
#include "sim/protocol/design/sequential_process.h"
#include "sim/protocol/design/service_process.h"

namespace seedbed::detail {

/// Applies the commands of each replicated service to a single copy, when a replica first does.
class SingleCopies {
 public:
  /// Calls `use(machine, effect, applied)` for each command that is new in the process's last
  /// event. `effect` is that on the single copy, which an ideal service is itself.
  void follow(const ServiceProcess& process, auto use) {
    for (const ServiceProcess::Applied& applied : process.just_applied()) {
      if (applied.index == 0) {
        use(process.state().machine(), applied.effect, applied);
        continue;
      }
      auto copy = copies_.find(process.id());
      if (copy == copies_.end()) {
        const ServiceState initial(process.kind().make_machine(), process.state().settings());
        copy = copies_.emplace(process.id(), Copy{initial}).first;
      }
      if (applied.index <= copy->second.index) continue;
      copy->second.index = applied.index;
      copy->second.state.upgrade(process.state().settings());
      const ServiceState::Effect effect = copy->second.state.apply(applied.command);
      use(copy->second.state.machine(), effect, applied);
    }
  }
  void identity(auto& h) const { h(copies_); }

 private:
  struct Copy {
    ServiceState state;
    std::uint64_t index = 0;
    void identity(auto& h) const { h(state, index); }
  };
  std::map<ServiceId, Copy> copies_;
};

/// Shows that a replicated service has only outcomes which its ideal form has too.
class ActsAsOneCopy {
 public:
  static constexpr std::string_view kName = "acts_as_one_copy";
  static constexpr std::string_view kAbout =
      "a replicated service returns what its ideal form would for the same order of calls";
  static constexpr std::string_view kVacuousIf = "no replicated service applied a call";
  static constexpr bool kSeesMessages = true;

  void after(const Servers<ServiceProcess>& /*all*/, NodeId n, const ServiceProcess& process,
             Report& report) {
    copies_.follow(process, [&](const AnyMachine&, const ServiceState::Effect& single,
                                const ServiceProcess::Applied& applied) {
      if (applied.index == 0) return;
      report.examined();
      if (single.result == applied.effect.result) return;
      report.fail("another result", {n},
                  fmt::format("{} returned {} for {}, but a single copy returns {}",
                              process.kind().name, brief_text(applied.effect.result),
                              brief_text(applied.effect.operation), brief_text(single.result)));
    });
  }
  void identity(auto& h) const { h(copies_); }

 private:
  SingleCopies copies_;
};

/// The members that the adapters below take from the user's invariant.
template <class I>
struct NamedLike {
  static constexpr std::string_view kName = I::kName;
  static constexpr std::string_view kVacuousIf = [] {
    if constexpr (requires { I::kVacuousIf; }) return std::string_view(I::kVacuousIf);
    else return std::string_view("it never called `report.examined()`");
  }();
};

template <class M, class I>
class ServiceInvariant : public NamedLike<I> {
  template <class Op>
  static constexpr bool kSees =
      requires(I& i, const M& machine, const Op& op, const AppliedResult<M, Op>& result,
               Report& report) { i.after(machine, op, result, report); };
  template <class... Ops>
  static constexpr bool sees_any(const std::variant<Ops...>* /*operation*/) {
    return (kSees<Ops> || ...);
  }

 public:
  /// It depends on the event, and not only on the state in which that leaves the node.
  static constexpr bool kSeesMessages = true;

  void after(const Servers<ServiceProcess>& /*all*/, NodeId /*n*/, const ServiceProcess& process,
             Report& report) {
    static_assert(sees_any(static_cast<const typename M::Operation*>(nullptr)),
                  "a service's invariant needs after(const Machine&, const Op&, const Result&, "
                  "Report&) for at least one operation");
    if (process.kind().tag != &kTagOf<M>) return;
    copies_.follow(process, [&](const AnyMachine& any, const ServiceState::Effect& effect,
                                const ServiceProcess::Applied&) {
      if (effect.operation.empty()) return;
      OperationTypes<typename M::Operation>::visit(effect.operation, [&]<class Op>(const Op& op) {
        if constexpr (kSees<Op>) {
          invariant_.after(static_cast<const MachineOf<M>&>(any).state(), op,
                           effect.result.get<CallResult<AppliedResult<M, Op>>>().value, report);
        }
      });
    });
  }
  void identity(auto& h) const { h(invariant_, copies_); }

 private:
  I invariant_{};
  SingleCopies copies_;
};

template <class C, class I>
class ComponentInvariant : public NamedLike<I> {
 public:
  void after(const Servers<SequentialProcess>& /*all*/, NodeId n, const SequentialProcess& process,
             Report& report) {
    if (const auto* own = dynamic_cast<const ComponentOf<C>*>(&process.component()))
      invariant_.after(own->state(), n, report);
  }
  void identity(auto& h) const { h(invariant_); }

 private:
  I invariant_{};
};

}  // namespace seedbed::detail
