// Runs a program that prepares a machine's disk, such as initdb, outside any simulation. The result
// depends on the program and the machine, but on no run's seed, so all workers of a sweep share it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/programs/tracer/machine/options.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

struct DiskImage;

struct Installation {
  int status = 0;                         // Of waitpid.
  std::shared_ptr<const DiskImage> disk;  // Null unless the program has succeeded.
  std::vector<std::string> log;
  Incidents incidents;
  std::string nondeterminism;
  std::string sdk_output;
};

/// The machine reaches no other one, and its syncs take no time. Its clocks begin an hour before
/// the run's, which is also the time limit. Throws ProgramFailed or NotSimulated.
std::shared_ptr<const Installation> install(MachineOptions machine, ProgramOptions program);

}  // namespace seedbed::tracer
