// Programs that were built with a sanitizer.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

namespace seedbed::tracer {

/// A sanitizer's report ends the process with this code. Unlike SIGABRT, it cannot be taken for a
/// server's deliberate stop after a disk error.
constexpr int kSanitizerExitCode = 97;

/// Whether the program that this process has just loaded uses AddressSanitizer or LeakSanitizer.
/// Throws NotSimulated for a sanitizer that cannot work under the tracer.
bool has_supported_sanitizer(pid_t process);
/// Appends the options that such a program needs to its environment. They override its own.
void add_sanitizer_options(std::vector<std::string>& environment);

}  // namespace seedbed::tracer
