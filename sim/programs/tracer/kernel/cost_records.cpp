// Measures and writes what ../base/costs.h describes.
#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include "sim/programs/os/costs.h"
#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::tracer {

namespace {

std::string file_of_costs() { return callers_variable("SEEDBED_COSTS"); }

}  // namespace

void Kernel::begin_costs() {
  if (!file_of_costs().empty()) os::Costs::begin();
}

void Kernel::measure_cost(TracedProcess& process) {
  os::Costs* const costs = os::Costs::of_this_thread();
  if (costs == nullptr) return;
  const os::Nanoseconds now = std::max(os::cpu_time_of(process.id), process.measured_time);
  costs->uncharged += now - std::exchange(process.measured_time, now);
}

/// A single write keeps the lines of several workers apart.
void Kernel::write_costs() const {
  os::Costs* const costs = os::Costs::of_this_thread();
  if (costs == nullptr) return;
  std::string lines;
  const auto add = [&](std::string_view kind, auto& table, const auto& name_of) {
    for (const auto& [key, amount] : std::exchange(table, {}))
      lines += fmt::format("{} {} {}\n", kind, name_of(key), amount);
  };
  add("programs", costs->programs, std::identity());
  add("tracer", costs->tracer, std::identity());
  add("stops", costs->stops, syscalls_.name_of);
  add("shortcuts", costs->shortcuts, syscalls_.name_of);
  const os::Descriptor file(
      open(file_of_costs().c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644));
  (void)!write(*file, lines.data(), lines.size());
}

}  // namespace seedbed::tracer
