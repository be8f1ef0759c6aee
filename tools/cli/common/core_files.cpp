#include "tools/cli/common/core_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "tools/cli/text/secret_files.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

std::string gdb_command(const tracer::CoreFile& core) {
  std::string text = "gdb -q";
  const auto set = [&](const std::string& setting) {
    text += " -iex " + shell_quoted("set " + setting);
  };
  // gdb searches the folders only for the libraries that it does not find below the system root.
  if (core.is_of_image) set("sysroot /dev/null");
  if (!core.library_folders.empty())
    set(fmt::format("solib-search-path {}", fmt::join(core.library_folders, ":")));
  return fmt::format("{} {} {}", text, shell_quoted(core.executable), shell_quoted(core.path));
}

CrashCores::CrashCores(std::string folder)
    : folder_(std::move(folder)), watch_([this](const auto& crash) { write(crash); }) {}

/// An exception would change the run.
void CrashCores::write(const tracer::CrashWatch::Crash& crash) {
  if (std::ranges::count(nodes_, crash.node) > 0) return;
  nodes_.push_back(crash.node);
  try {
    const std::string path = fmt::format("{}/{}.core", folder_, crash.node);
    const Output file = Outputs().open("--logs", path, FileKind::kCore);
    lines_ += fmt::format("core:   {}\n", gdb_command(crash.write_core(file.path())));
    overwrite_secrets_in(file.path());
  } catch (const std::runtime_error& error) {
    lines_ += fmt::format("core:   none, because of {}\n", error.what());
  }
}

}  // namespace seedbed::cli
