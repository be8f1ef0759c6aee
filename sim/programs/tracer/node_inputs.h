// Hashes of what can be done to a real node. They are the keys of turn_cache.h.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/identity.h"
#include "sim/interfaces/packets.h"
#include "sim/programs/tracer/machine/options.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

std::uint64_t hash_numbers(auto... numbers) {
  return hash_of(static_cast<std::uint64_t>(numbers)...);
}

/// Covers all fields of plain structs, so that a new field cannot be forgotten.
std::uint64_t hash_fields(const auto&... values) {
  StateHasher hasher({});
  hasher(values...);
  SEEDBED_ASSERT(hasher.rejected() == nullptr, "an input of a real node has no identity");
  return hasher.hash();
}

/// The bindings stop compiling when a field is added.
inline std::uint64_t input_hash(const SwitchOptions& options) {
  const auto& [hold, names, lengths, odds, is_everywhere, includes_jobs, is_steady, at_inversion,
               steps, calls] = options;
  return hash_fields(hold, names, lengths, odds, is_everywhere, includes_jobs, is_steady,
                     at_inversion, steps, calls.of_boot, calls.all);
}
/// The path of a log does not affect a program.
inline std::uint64_t input_hash(const ProgramOptions& options) {
  const auto& [command, environment, directory, log, seed, first_id, processors, shuffle, memory,
               threads, cpu_limit, go_sleep, go_io, output_to_log, logs_syscalls, pauses_after_line,
               pauses_at_points, machine, on_sync, holds, charges_computing, keeps_output] =
      options;
  return hash_fields(command, environment, directory, seed, first_id, processors, shuffle, memory,
                     threads, cpu_limit, go_sleep, go_io, output_to_log, logs_syscalls,
                     pauses_after_line, pauses_at_points, input_hash(holds), charges_computing,
                     keeps_output);
}
inline std::uint64_t input_hash(const JobOptions& options) {
  const auto& [number, command, environment, directory, log, seed, parent] = options;
  return hash_fields(number, command, environment, directory, seed, parent);
}
inline std::uint64_t input_hash(const MachineOptions& options) { return hash_fields(options); }

inline std::uint64_t input_hash(const ip::Packet& packet) { return hash_fields(packet); }

}  // namespace seedbed::tracer
