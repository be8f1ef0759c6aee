#include "sim/programs/tracer/ptrace/sanitizers.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "sim/base/os/errors.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

/// This is how an interpreter runs an extension that was built with the sanitizer.
bool preloads_address_sanitizer(pid_t process) {
  std::ifstream environment(fmt::format("/proc/{}/environ", process));
  for (std::string variable; std::getline(environment, variable, '\0');) {
    if (variable.starts_with("LD_PRELOAD=")) return variable.contains("asan");
  }
  return false;
}

void append_options(std::vector<std::string>& environment, const std::string& prefix,
                    const std::string& options) {
  const auto own = std::ranges::find_if(
      environment, [&](const std::string& variable) { return variable.starts_with(prefix); });
  if (own == environment.end()) environment.push_back(prefix + options);
  else if (!own->ends_with(options)) *own += ":" + options;
}

}  // namespace

bool has_supported_sanitizer(pid_t process) {
  // Sanitizers start from this section, which few other programs have.
  const bool starts_early = section_names(process).contains(".preinit_array");
  const std::string symbols = starts_early ? section_contents(process, ".dynstr") : "";
  const auto has = [&](const char* symbol) { return symbols.contains(symbol); };
  if (has("__tsan_init") || has("__msan_init")) {
    throw os::NotSimulated(fmt::format(
        "was built with -fsanitize={}, whose memory layout conflicts with the tracer's; build it "
        "without that option (-fsanitize=address works)",
        has("__tsan_init") ? "thread" : "memory"));
  }
  return has("__asan_init") || has("__lsan_init") || preloads_address_sanitizer(process);
}

void add_sanitizer_options(std::vector<std::string>& environment) {
  // The check for leaks uses ptrace, which a traced process cannot.
  const std::string common =
      fmt::format("detect_leaks=0:abort_on_error=0:exitcode={}", kSanitizerExitCode);
  append_options(environment,
                 "ASAN_OPTIONS=", "verify_asan_link_order=0:halt_on_error=1:" + common);
  append_options(environment, "LSAN_OPTIONS=", common);
}

}  // namespace seedbed::tracer
