// A monitor watches a run: it counts, measures or reacts. It is part of the run's value, and the
// run calls it without knowing what it does. monitor_list.cpp says which ones a run has.
//
//   class BootCounter : public MonitorOf<BootCounter> {
//    public:
//     bool on_event(Run&, const Step& step) override {
//       boots += step.kind == Event::Kind::kBoot;
//       return true;
//     }
//     int boots = 0;
//   };
//   run.monitors().add<BootCounter>();
#pragma once

#include <bit>
#include <cstdint>
#include <memory>
#include <typeinfo>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/cloned.h"

namespace seedbed {

class Run;
struct Step;

namespace detail {

enum class Milestone : std::uint8_t {
  kChaosHasActed,   // A fault has begun, changed or ended.
  kFaultsEnd,       // The faults are about to be healed.
  kClientsAreDue,   // The clients would stop now, unless the audit extends the run.
  kRecoveryBegins,  // The network has become reliable, and the clients continue.
  kEnd,             // The final checks come next.
};

class Monitor {
 public:
  virtual ~Monitor() = default;
  virtual std::unique_ptr<Monitor> clone() const = 0;

  /// A hook that returns false is not called again until the next milestone. This one runs right
  /// after each event, while the world's `exchange` is valid.
  virtual bool on_event(Run& /*run*/, const Step& /*step*/) { return false; }
  /// This one runs when the run has reacted to the event, with its actions and its checks.
  virtual bool after_event(Run& /*run*/, const Step& /*step*/) { return false; }
  virtual void on_milestone(Run& /*run*/, Milestone /*milestone*/) {}
  /// It is called once in Monitors::kSampleEvery events.
  virtual void sample(Run& /*run*/) {}
};

template <class Derived>
class MonitorOf : public Monitor {
 public:
  std::unique_ptr<Monitor> clone() const final {
    return std::make_unique<Derived>(static_cast<const Derived&>(*this));
  }
};

/// It calls its monitors in the order in which they were added.
class Monitors {
 public:
  static constexpr std::uint64_t kSampleEvery = 1024;

  /// The result lives as long as the run. Hooks must not add or remove monitors.
  template <class M, class... Arguments>
  M& add(Arguments&&... arguments) {
    SEEDBED_ASSERT(all_.size() < 31 && find<M>() == nullptr, "a run has few monitors, each once");
    all_.emplace_back(std::make_unique<M>(std::forward<Arguments>(arguments)...));
    wake_all();
    return static_cast<M&>(*all_.back());
  }
  template <class M>
  void remove() {
    std::erase_if(all_, [](const Cloned<Monitor>& monitor) { return is<M>(*monitor); });
    wake_all();
  }
  template <class M>
  const M* find() const {
    for (const Cloned<Monitor>& monitor : all_) {
      if (is<M>(*monitor)) return static_cast<const M*>(monitor.get());
    }
    return nullptr;
  }
  template <class M>
  M& find_or_add() {
    const M* const found = find<M>();
    return found != nullptr ? const_cast<M&>(*found) : add<M>();
  }

  [[gnu::always_inline]] void on_event(Run& run, const Step& step) {
    call<&Monitor::on_event>(awake_on_event_, run, step);
  }
  [[gnu::always_inline]] void after_event(Run& run, const Step& step) {
    call<&Monitor::after_event>(awake_after_event_, run, step);
  }
  void reach(Run& run, Milestone milestone) {
    for (Cloned<Monitor>& monitor : all_) monitor->on_milestone(run, milestone);
    wake_all();
  }
  void sample(Run& run) {
    for (Cloned<Monitor>& monitor : all_) monitor->sample(run);
  }

 private:
  template <class M>
  static bool is(const Monitor& monitor) {
    return typeid(monitor) == typeid(M);
  }
  template <auto kHook>
  [[gnu::always_inline]] void call(std::uint32_t& awake, Run& run, const Step& step) {
    for (std::uint32_t left = awake; left != 0; left &= left - 1) {
      Monitor& monitor = *all_[static_cast<unsigned>(std::countr_zero(left))];
      if (!(monitor.*kHook)(run, step)) [[unlikely]]
        awake &= ~(left & -left);
    }
  }
  void wake_all() { awake_on_event_ = awake_after_event_ = (1U << all_.size()) - 1; }

  std::vector<Cloned<Monitor>> all_;
  std::uint32_t awake_on_event_ = 0, awake_after_event_ = 0;  // A bit for each monitor.
};

/// Adds the monitors that the run's scenario needs. Its nodes must exist.
void add_monitors(Run& run);

}  // namespace detail
}  // namespace seedbed
