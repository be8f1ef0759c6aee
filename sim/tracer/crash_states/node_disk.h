// Gives a node's power failures the states of MachineOptions::file_system, if that names one.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/tracer/crash_states/plans.h"
#include "sim/tracer/crash_states/recorder.h"

namespace seedbed::external::crash {

class NodeDisk {
 public:
  explicit NodeDisk(Machine& machine) : machine_(machine) {}

  /// Call this before a program starts.
  void record() {
    if (recorder_ || machine_.options().file_system == detail::FileSystem::kGeneric) return;
    recorder_.emplace(machine_, mirror_.emplace(machine_), Recorder::Detail::kCalls);
  }
  /// Call this after a change that no program has made. It makes everything durable, as the kernel
  /// may at any time.
  void restart() {
    if (recorder_) recorder_->restart();
  }
  void limit_memory() {
    if (recorder_ && recorder_->bytes() > std::uint64_t{128} << 20) restart();
  }

  void load(const DiskImage& image) {
    recorder_.reset();
    machine_.load_disk(image);
  }
  void lose_power(std::uint64_t bits, bool torn) {
    if (!recorder_ || !mirror_) return machine_.lose_power(bits, torn);
    const Model model(std::make_shared<const Recording>(recorder_->finish()),
                      rules_of(machine_.options().file_system));
    recorder_.reset();
    machine_.disk().forget();
    machine_.lose_power(bits, false);
    mirror_->update(machine_, model.state(random_crash(model, bits)));
  }

 private:
  Machine& machine_;
  std::optional<Mirror> mirror_;
  std::optional<Recorder> recorder_;
};

}  // namespace seedbed::external::crash
