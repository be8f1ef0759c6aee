#include "sim/programs/tracer/environment.h"

#include <fmt/format.h>

#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::tracer {

namespace {

std::vector<std::string> environment_with(const std::string& path, const std::string& home) {
  std::vector<std::string> variables = {
      "PATH=" + path,
      "HOME=" + home,
      "LANG=C.UTF-8",
      "TZ=UTC",
  };
  variables.append_range(runtime_variables());
  variables.insert(variables.end(), inherited_variables().begin(), inherited_variables().end());
  return variables;
}

}  // namespace

std::vector<std::string> runtime_variables() {
  return {
      "PYTHONDONTWRITEBYTECODE=1",
      // Avoids a file named after the pid, and the optimising compiler, which no run repays.
      "JAVA_TOOL_OPTIONS=-XX:-UsePerfData -XX:TieredStopAtLevel=1",
      // Erlang's schedulers then neither spin nor poll, which halves their system calls.
      "ERL_AFLAGS=+IOs false +sbwt none +sbwtdcpu none +sbwtdio none",
      "OPENSSL_ia32cap=~0x4000000000000000:~0x40000",  // Disables rdrand and rdseed.
  };
}

const std::vector<std::string>& inherited_variables() {
  static const std::vector<std::string> all = [] {
    std::vector<std::string> variables;
    for (const char* name : {"JAVA_HOME", "PYTHONPATH", "VIRTUAL_ENV", "NODE_PATH", "GEM_HOME",
                             "GEM_PATH", "RUBYLIB", "LD_LIBRARY_PATH"}) {
      const std::string value = callers_variable(name);
      if (!value.empty()) variables.push_back(fmt::format("{}={}", name, value));
    }
    return variables;
  }();
  return all;
}

const std::vector<std::string>& environment() {
  static const auto all = environment_with(callers_path(), callers_variable("HOME"));
  return all;
}

std::vector<std::string> node_environment() { return environment_with(kNodePath, kCallersHome); }

bool is_from_us(std::string_view line) { return line.starts_with("Picked up JAVA_TOOL_OPTIONS"); }

}  // namespace seedbed::tracer
