#include "tools/cli/run/run_streams.h"

#include <chrono>
#include <csignal>
#include <optional>

#include "sim/report/span_file.h"
#include "sim/run/plugin.h"
#include "sim/trace/text_trace.h"
#include "tools/cli/common/command.h"
#include "tools/cli/common/core_files.h"
#include "tools/cli/text/run_progress.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/syscall_logs.h"

namespace seedbed::cli {

namespace {

/// Where a debugger stops.
class Breakpoint : public Observer {
 public:
  explicit Breakpoint(std::uint64_t event) : event_(event) {}

  void on_event(std::uint64_t number, Time, const Event&, const PayloadHeader*,
                std::uint64_t) override {
    if (number != event_) return;
    std::fflush(nullptr);  // without a debugger the process ends here
    std::raise(SIGTRAP);
  }

 private:
  std::uint64_t event_;
};

/// Runs it to its end, and writes --data on the way.
void run_copying_data(const DataOptions& options, Run& run, RunCosts& costs) {
  if (options.directory.empty()) return run_to_end(run, costs);
  const DataFolders folders(options, run);
  const auto start = std::chrono::steady_clock::now();
  run.to(folders.due());
  const double before_copy =
      std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  folders.copy();
  run_to_end(run, costs);
  costs.wall_s += before_copy;
}

}  // namespace

bool has_streams(const RunOptions& options) {
  return !options.trace.empty() || !options.spans.empty() || options.logs.any() ||
         !options.syscalls.empty() || !options.data.directory.empty();
}

RunOptions without_streams(RunOptions options) {
  options.trace = options.spans = options.syscalls = "";
  options.logs = {};
  options.data = {};
  return options;
}

Streamed run_streaming(const RunOptions& options, const RunFiles& files, Run& run, RunCosts& costs,
                       bool repeated) {
  const Output& to = files.trace;
  const bool may_crash = !loaded_plugins().empty() || options.break_at;
  const auto flush = may_crash ? OutputFile::Flush::kEachLine : OutputFile::Flush::kWhenFull;
  // The process that ran this before has written to stdout all that there is.
  const bool wanted = to && has_streams(options) && !(repeated && to.is_stdout());
  std::optional<IgnoredSigpipe> ignored;  // Only the reader of stdout may end a command.
  if (wanted && !to.is_stdout()) ignored.emplace();
  std::unique_ptr<OutputFile> file;
  const auto write = [&](std::string_view text) { file->write(text); };
  std::optional<TextTrace> trace;
  std::optional<SpanFile> spans;
  if (wanted && options.spans.empty()) {
    file = to.stream(flush);
    run.observers().add(trace.emplace(run.world().names(), write));
  } else if (wanted) {
    const Probability sampled = share_of(options.sampled, "--sampled");
    file = to.stream(flush);
    run.observers().add(spans.emplace(run, sampled, write).observer());
  }
  std::optional<Breakpoint> breakpoint;
  if (options.break_at) run.observers().add(breakpoint.emplace(*options.break_at));
  std::optional<NodeLogs> logs;
  // The process that ran this before has printed all that there is, but may have lost the files.
  const LogOptions logged = repeated ? LogOptions{options.logs.directory} : options.logs;
  if (logged.any()) run.observers().add(logs.emplace(run.world(), logged));
  std::optional<CrashCores> cores;
  if (!logged.directory.empty()) cores.emplace(logged.directory);
  std::optional<SyscallLogs> syscalls;
  if (!options.syscalls.empty()) {
    files.syscalls.create_folder();
    run.observers().add(syscalls.emplace(run.scenario(), options.syscalls));
  }
  // The process that ran this before may have made the copies, which are never overwritten.
  run_copying_data(repeated ? DataOptions{} : options.data, run, costs);
  run.observe(nullptr);
  Streamed streamed = {cores ? cores->lines() : "", ""};
  const auto close = [&](auto& output) {
    try {
      if (output) output->close();
    } catch (const LostResult& e) {
      streamed.errors += fmt::format("{}\n", e.what());
    }
  };
  close(spans), close(file), close(logs), close(syscalls);
  return streamed;
}

}  // namespace seedbed::cli
