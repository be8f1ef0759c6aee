// The state machine of a service: a plain struct with one `apply` for each operation. It must be
// deterministic, so it has no clock and no random numbers.
//
//   struct Counter {
//     using Operation = std::variant<Add>;
//     std::int64_t sum = 0;
//     std::int64_t apply(const Add& add) { return sum += add.amount; }
//   };
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "sim/base/cloned.h"
#include "sim/protocol/design/messages.h"
#include "sim/protocol/design/settings.h"

namespace seedbed {

namespace detail {

/// An operation that a machine has asked to have applied later.
struct Alarm {
  std::uint64_t number = 0;  // It tells this alarm from earlier ones with the same key.
  Duration delay;
  Boxed operation;
};
struct Alarms {
  std::map<std::string, Alarm> pending;
  std::uint64_t changes = 0;
};

}  // namespace detail

/// The optional second parameter of `apply`.
class MachineContext {
 public:
  MachineContext(const detail::DesignSettings& settings, detail::Alarms& alarms)
      : settings_(settings), alarms_(alarms) {}

  template <class P>
  const P& parameters() const {
    return settings_.parameters<P>();
  }
  bool is_mutant(std::string_view name) const { return settings_.is_mutant(name); }

  /// Applies `operation` once, after at least `delay`, in place of an earlier one with this key.
  /// The delay starts again whenever the service restarts or changes its leader.
  template <Described Op>
  void after(const std::string& key, Duration delay, Op operation) {
    alarms_.pending[key] = {++alarms_.changes, delay, Boxed::of(std::move(operation))};
  }
  void cancel(const std::string& key) { alarms_.changes += alarms_.pending.erase(key); }

 private:
  const detail::DesignSettings& settings_;
  detail::Alarms& alarms_;
};

namespace detail {

template <class M, class Op>
decltype(auto) call_apply(M& machine, const Op& op, MachineContext& ctx) {
  if constexpr (requires { machine.apply(op, ctx); }) return machine.apply(op, ctx);
  else return machine.apply(op);
}

/// Turns `void` into Done.
template <class R>
using Returned = std::conditional_t<std::is_void_v<R>, Done, std::remove_cvref_t<R>>;

template <class M, class Op>
using AppliedResult = Returned<decltype(call_apply(std::declval<M&>(), std::declval<const Op&>(),
                                                   std::declval<MachineContext&>()))>;

/// A machine whose type is known only at run time, so that each form is compiled once.
class AnyMachine {
 public:
  virtual ~AnyMachine() = default;
  virtual std::unique_ptr<AnyMachine> clone() const = 0;
  virtual std::span<const OperationType> operations() const = 0;
  virtual Boxed apply(const Boxed& operation, MachineContext& ctx) = 0;
  virtual Boxed snapshot() const = 0;
  virtual void restore(const Boxed& snapshot) = 0;
  virtual void describe(TextWriter& writer) const = 0;
  virtual void describe(FieldWriter& writer) const = 0;
  virtual void identify(StateHasher& h) const = 0;
};

template <class M>
class MachineOf final : public AnyMachine {
  static_assert(std::is_aggregate_v<M>, "a machine must be a plain struct with public fields");
  using Operations = OperationTypes<typename M::Operation>;

 public:
  const M& state() const { return state_; }

  std::unique_ptr<AnyMachine> clone() const override { return std::make_unique<MachineOf>(*this); }
  std::span<const OperationType> operations() const override { return Operations::kAll; }
  Boxed apply(const Boxed& operation, MachineContext& ctx) override {
    Boxed result;
    Operations::visit(operation, [&]<class Op>(const Op& op) {
      if constexpr (std::is_void_v<decltype(call_apply(state_, op, ctx))>) {
        call_apply(state_, op, ctx);
        result = Boxed::of(CallResult<Done>{});
      } else {
        result = Boxed::of(CallResult<AppliedResult<M, Op>>{call_apply(state_, op, ctx)});
      }
    });
    return result;
  }
  Boxed snapshot() const override { return Boxed::of(state_); }
  void restore(const Boxed& snapshot) override { state_ = snapshot.get<M>(); }
  void describe(TextWriter& writer) const override { visit_fields(state_, writer); }
  void describe(FieldWriter& writer) const override { visit_fields(state_, writer); }
  void identify(StateHasher& h) const override { h(state_); }

 private:
  M state_{};
};

/// The command with which a leader makes an alarm take effect.
struct AlarmDue {
  static constexpr auto kName = "Alarm";
  std::string key;
  std::uint64_t number = 0;
};

/// Everything that the replicas of a service agree on.
class ServiceState {
 public:
  struct Effect {
    Boxed operation;  // It is empty if the command was an alarm that had been replaced.
    Boxed result;
  };

  ServiceState(std::unique_ptr<AnyMachine> machine, ComponentInfo::Settings settings)
      : machine_(std::move(machine)), settings_(std::move(settings)) {}

  /// A command is an AnyCall or an AlarmDue.
  Effect apply(const Boxed& command);
  Boxed snapshot() const;
  void restore(const Boxed& snapshot);

  const AnyMachine& machine() const { return *machine_; }
  const Alarms& alarms() const { return alarms_; }
  const ComponentInfo::Settings& settings() const { return settings_; }
  /// Later commands are applied with these parameters and this mutant.
  void upgrade(const ComponentInfo::Settings& settings) { settings_ = settings; }
  void identity(auto& h) const { machine_->identify(h), h(alarms_); }

 private:
  Cloned<AnyMachine> machine_;
  Alarms alarms_;
  ComponentInfo::Settings settings_;
};

}  // namespace detail
}  // namespace seedbed
