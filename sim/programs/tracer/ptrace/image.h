// Patches the memory of a program that has just been loaded.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <span>
#include <string>

#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer {

/// Call this at the exec stop. It maps the clock page from `clock_file`, redirects the vDSO to it,
/// moves all mappings to fixed addresses, and replaces the kernel's 16 random bytes. Throws
/// std::runtime_error.
void prepare_image(pid_t thread, const std::string& clock_file, const Machine& machine,
                   std::span<const std::uint8_t, 16> random, bool is_sanitized);

/// Where the host cannot trap them, rdtsc and rdtscp are replaced with 0x0f and one of these. No
/// compiler emits these invalid opcodes, whereas it does emit ud2 for a failed assertion.
constexpr unsigned char kHiddenRdtsc = 0x04, kHiddenRdtscp = 0x0a;

}  // namespace seedbed::tracer
