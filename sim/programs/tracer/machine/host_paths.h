// Constant names for the host's folders whose real paths differ between users and checkouts. A
// program that saw the real ones would run differently in each shell.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed::tracer {

/// The standard folders, between two that merge the other folders of the caller's PATH: those
/// before /usr/bin and those after it. A folder there affects a run only if a program is taken
/// from it.
inline constexpr const char* kNodePath =
    "/.seedbed/first/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:"
    "/.seedbed/last/bin";
inline constexpr const char* kCallersHome = "/.seedbed/home";
/// The folder of the module `seedbed_adapter`.
inline constexpr const char* kPythonModules = "/.seedbed/python";
inline constexpr const char* kHttpProgram = "/.seedbed/http";  // tools/http
/// The library that replaces libstdc++'s random_device, which uses the CPU's generator.
inline constexpr const char* kRandomDeviceLibrary = "/.seedbed/random_device.so";
/// Each of the three folders above it is a real parent, so that a path such as ../lib works.
inline constexpr const char* kNestedProject = "/.seedbed/up/up/up/project";

/// Returns "" if the caller's environment lacks the variable.
std::string callers_variable(std::string_view name);
/// The caller's PATH, with the real folder of each version manager before its shims. The first call
/// starts processes, so make it before any program is traced.
const std::string& callers_path();

/// Returns the real path for one in the caller's home or in a merged folder of kNodePath.
std::optional<std::string> callers_file(const std::string& path);
/// Whether the path lies in a merged folder of kNodePath.
bool is_callers_program(std::string_view path);
/// Returns the paths of the files that Seedbed provides with their real ones, if they exist.
const std::vector<std::pair<std::string, std::string>>& seedbed_files();

}  // namespace seedbed::tracer
