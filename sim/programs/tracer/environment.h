// The environment variables of a real program, which are the same in every run.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace seedbed::tracer {

/// The variables that make language runtimes deterministic or cheap.
std::vector<std::string> runtime_variables();
/// Returns NAME=value entries for all programs on a machine. PATH and HOME have the constant values
/// of machine/host_paths.h.
std::vector<std::string> node_environment();
/// The same with the caller's own PATH and HOME, whose folders are those of the host.
const std::vector<std::string>& environment();
/// The entries of both that come from the caller, because they locate runtimes and libraries.
const std::vector<std::string>& inherited_variables();

/// Whether a runtime wrote this line to standard error because of a variable that Seedbed sets.
bool is_from_us(std::string_view line);

}  // namespace seedbed::tracer
