// Builds the Protocol of a design at compile time. Clients call the first component by default.
//
//   SEEDBED_PLUGIN(define_design<Parameters>({.name = "orders", .workload = "txn"})
//                      .component<Gateway>("gateway", "runs transactions")
//                      .service<Shard>("shard", "holds a part of the keys", {.count = 2})
//                      .invariant<Shard, Atomicity>("all keys of a transaction have one fate")
//                      .mutant("blind-retry", "repeats its writes", "serializable"));
#pragma once

#include <array>
#include <memory>
#include <string_view>
#include <type_traits>

#include "sim/protocol/builder.h"
#include "sim/protocol/design/components.h"
#include "sim/protocol/design/invariants.h"

namespace seedbed {

struct ComponentOptions {
  std::uint32_t count = 1;
  Needs needs = Needs::kAll;  // A service's form decides this instead.
};

/// Each function returns a new builder, as those of ProtocolBuilder do.
template <class Parameters>
class DesignBuilder {
 public:
  constexpr explicit DesignBuilder(const Protocol& base) {
    builder_.base = base;
    Protocol& design = builder_.base;
    design.parameters = kParametersOf<Parameters>;
    design.max_nodes = ServerSet::kMost;
    if (design.title.empty()) design.title = design.name;
    if (design.promise.tolerance == nullptr) design.promise.tolerance = &detail::design_tolerance;
    for (const RoleInfo& role : base.roles) roles_.add(role);
    for (const FaultPointInfo& point : base.fault_points) builder_.lists.fault_points.add(point);
    for (const MetricInfo& metric : base.metrics) builder_.lists.metrics.add(metric);
    builder_ = builder_.exclude(base.beyond_its_model);
  }

  /// Adds a sequential component (component.h), or an ordinary Process.
  template <class C>
  constexpr DesignBuilder component(std::string_view name, std::string_view about = "",
                                    ComponentOptions options = {}) const {
    DesignBuilder next = *this;
    ComponentInfo info = info_of<C>(name, about, options);
    info.make = [](const ComponentInfo::Settings& settings) -> std::unique_ptr<ProcessBase> {
      if constexpr (std::derived_from<C, ProcessBase>) {
        return make_process<C>(settings->values());
      } else {
        return std::make_unique<detail::SequentialProcess>(
            std::make_unique<detail::ComponentOf<C>>(), settings);
      }
    };
    if constexpr (std::derived_from<C, ProcessBase>) {
      static_assert(std::same_as<ParametersOf<C>, Parameters> ||
                        std::same_as<ParametersOf<C>, detail::NoParameters>,
                    "a component's configure() must take the design's parameters");
      detail::check_handlers(static_cast<const C*>(nullptr));
      next.has_processes_ = true;
    }
    next.components_.add(info);
    return next;
  }

  /// Adds a state machine (machine.h), whose form the scenario chooses.
  template <class M>
  constexpr DesignBuilder service(std::string_view name, std::string_view about = "",
                                  ComponentOptions options = {}) const {
    return with_service<M>(info_of<M>(name, about, options));
  }
  /// Adds a state machine that each of the scenario's `groups` replicates with `form`. That takes
  /// its parameters from those of the design that have the same names.
  template <class M>
  constexpr DesignBuilder group_service(std::string_view name, std::string_view about,
                                        const Protocol& form) const {
    ComponentInfo info = info_of<M>(name, about, {});
    info.group_form = &form;
    return with_service<M>(info);
  }

  /// Adds an invariant of the component or service C (invariants.h), which must have been added.
  template <class C, class I>
  constexpr DesignBuilder invariant(std::string_view about, std::string_view source = "") const {
    if constexpr (std::derived_from<C, ProcessBase>) {
      const auto lists =
          ProtocolBuilder<C>{{}, builder_.lists}.template invariant<I>(about, source).lists;
      return with({builder_.base, lists});
    } else if constexpr (kIsMachine<C>) {
      return watching<detail::ServiceProcess, detail::ServiceInvariant<C, I>>(about, source);
    } else {
      return watching<detail::SequentialProcess, detail::ComponentInvariant<C, I>>(about, source);
    }
  }

  /// Adds several invariants of the Process P, as ProtocolBuilder::invariants does.
  template <class P, class... I>
  constexpr DesignBuilder invariants(Invariant<I>... each) const {
    return with(builder_.template invariants<P>(each...));
  }

  /// Declares a name for `is_mutant`. `killed_by` names the check that must detect it.
  constexpr DesignBuilder mutant(std::string_view name, std::string_view about,
                                 std::string_view killed_by) const {
    return with(builder_.mutant(MutantInfo{name, about, killed_by, nullptr}));
  }
  /// The rest do what their namesakes in ProtocolBuilder do.
  template <class M>
  constexpr DesignBuilder mutant(std::string_view name, std::string_view about,
                                 std::string_view killed_by, std::string_view breaks = "") const {
    return with(builder_.template mutant<M>(name, about, killed_by, breaks));
  }
  constexpr DesignBuilder exclude(const auto& faults) const {
    return with(builder_.exclude(faults));
  }
  constexpr DesignBuilder fault_point(std::string_view name, std::string_view about) const {
    return with(builder_.fault_point(name, about));
  }
  constexpr DesignBuilder metric(std::string_view name, std::string_view about) const {
    return with(builder_.metric(name, about));
  }

  constexpr operator Protocol() const& {  // NOLINT(google-explicit-constructor): it initializes one
    Protocol design = builder_;
    design.components = components_.view();
    design.roles = roles_.view();
    // Sequential components have generators of their own, and forms draw only delays.
    design.draws_may_repeat |= !has_processes_;
    return design;
  }
  operator Protocol() const&& = delete;

 private:
  using Lists = ProtocolBuilder<detail::ServiceProcess>;

  template <class C>
  static constexpr bool kIsMachine = requires(C& machine, MachineContext& ctx) {
    requires requires {
      machine.apply(std::get<0>(std::declval<typename C::Operation&>()));
    } || requires { machine.apply(std::get<0>(std::declval<typename C::Operation&>()), ctx); };
  };

  template <class C>
  static constexpr ComponentInfo info_of(std::string_view name, std::string_view about,
                                         ComponentOptions options) {
    const auto bind = [](std::span<const Value> values) -> std::shared_ptr<const void> {
      return std::make_shared<const Parameters>(bind_parameters<Parameters>(values));
    };
    return {name,
            about,
            options.count,
            options.needs,
            &detail::kTagOf<C>,
            bind,
            &detail::kTagOf<Parameters>};
  }
  constexpr DesignBuilder with(const Lists& builder) const {
    DesignBuilder next = *this;
    next.builder_ = builder;
    return next;
  }
  template <class P, class I>
  constexpr DesignBuilder watching(std::string_view about, std::string_view source) const {
    return invariants<P>(Invariant<I>{about, source});
  }
  template <class M>
  constexpr DesignBuilder with_service(ComponentInfo info) const {
    DesignBuilder next = has_services_ ? *this : with_services();
    // A role of a replica would be hidden by that of the component beside it.
    if (info.group_form == nullptr || roles_.size == 0) next.add_roles_of_replicas();
    info.make_machine = []() -> std::unique_ptr<detail::AnyMachine> {
      return std::make_unique<detail::MachineOf<M>>();
    };
    next.components_.add(info);
    return next;
  }
  /// No replication survives disks that forget what they have synced.
  constexpr DesignBuilder with_services() const {
    using detail::ActsAsOneCopy;
    DesignBuilder next = watching<detail::ServiceProcess, ActsAsOneCopy>(
                             ActsAsOneCopy::kAbout, "Schneider 1990, section 2")
                             .exclude(faults::kWipe)
                             .exclude(faults::kSyncLies);
    for (const FaultPointInfo& point : detail::kCallFaultPoints)
      next.builder_.lists.fault_points.add(point);
    next.has_services_ = true;
    return next;
  }
  constexpr void add_roles_of_replicas() {
    for (const RoleInfo role : {RoleInfo{"leader", "leaders"}, RoleInfo{"follower", "followers"}}) {
      if (std::ranges::count(roles_.view(), role.name, &RoleInfo::name) == 0) roles_.add(role);
    }
  }

  Lists builder_{};
  detail::BoundedList<ComponentInfo> components_;
  detail::BoundedList<RoleInfo> roles_;
  bool has_services_ = false;
  bool has_processes_ = false;
};

/// Starts a builder from the members in `base`.
template <class Parameters = detail::NoParameters>
constexpr DesignBuilder<Parameters> define_design(const Protocol& base) {
  return DesignBuilder<Parameters>(base);
}

}  // namespace seedbed
