// Creates the first process of a traced program.
#pragma once

#include <sys/types.h>

#include <span>

#include "sim/programs/tracer/kernel/standard_streams.h"
#include "sim/programs/tracer/ptrace/filter.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

/// The number of descriptors that the host allows a program, up to kMostFiles.
int descriptor_limit();
/// Describes a hard limit of the host that is lower than what programs are told, or returns "".
std::string low_host_limit();
/// Returns a traced child that is about to execute the command. Throws ProgramFailed.
pid_t spawn(ProgramOptions options, std::span<const FilterRule> rules, StandardStreams& streams);
/// Throws the ProgramFailed that explains why this child exited before it executed the command.
[[noreturn]] void fail_to_spawn(const ProgramOptions& options, int status);

}  // namespace seedbed::tracer
