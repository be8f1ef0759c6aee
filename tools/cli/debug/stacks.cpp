// The debugger's commands that list processes, write their core files, and start gdb.
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <limits>
#include <map>

#include "sim/base/os/scratch.h"
#include "sim/base/text.h"
#include "sim/programs/nodes/host.h"
#include "tools/cli/common/core_files.h"
#include "tools/cli/debug/commands.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/secret_files.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli::debugger {

namespace {

void run_gdb(std::string command) {
  constexpr int kNotFound = 127;
  std::string shell = "/bin/sh", option = "-c";
  char* const words[] = {shell.data(), option.data(), command.data(), nullptr};
  std::fflush(nullptr);
  // While gdb has the terminal, Ctrl-C is meant for it. A handler is not inherited.
  const auto handler = signal(SIGINT, [](int) {});
  pid_t child = 0;
  int status = 0;
  if (posix_spawn(&child, words[0], nullptr, nullptr, words, environ) == 0) {
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  }
  signal(SIGINT, handler);
  if (WIFEXITED(status) && WEXITSTATUS(status) == kNotFound)
    throw BadInput("this command needs gdb; install it with: apt-get install gdb");
}

/// Returns the crashes on the node so far, with the latest first.
std::vector<Recording::Crash> crashes_on(const Session& session, NodeId node) {
  const auto& all = session.recording().crashes;
  std::vector<Recording::Crash> crashes(all.rbegin(), all.rend());
  std::erase_if(crashes, [&](const Recording::Crash& crash) {
    return crash.node != session.name(node) || crash.moment > session.moment();
  });
  return crashes;
}

/// A process that has crashed exists once more during a replay.
tracer::CoreFile core_of_crash(Session& session, NodeId node, int process,
                               const std::string& path) {
  tracer::CoreFile core;
  const tracer::CrashWatch watch([&](const tracer::CrashWatch::Crash& crash) {
    if (crash.node == session.name(node) && crash.process == process) core = crash.write_core(path);
  });
  session.return_to(session.moment());
  started_machine(session, session.present(), node).list_processes();
  session.status.clear();
  if (core.path.empty()) throw BadInput("the process did not crash again in the replay");
  return core;
}

/// Without a number, the process is one that has just crashed, or else the node's first.
/// `path_of` receives a name for the file.
tracer::CoreFile core_of(Session& session, std::string_view node_and_process,
                         const std::function<std::string(const std::string&)>& path_of) {
  const NodeId node = session.node(take_word(node_and_process));
  const tracer::RealNode& machine = started_machine(session, session.present(), node);
  const std::vector<tracer::ProcessInfo> running = machine.list_processes();
  session.status.clear();
  const std::vector<Recording::Crash> crashes = crashes_on(session, node);
  const bool has_just_crashed =
      !crashes.empty() &&
      (running.empty() || session.recording().time_of(crashes[0].moment) == session.now());
  int process = has_just_crashed ? crashes[0].process : running.empty() ? 0 : running[0].id;
  if (!node_and_process.empty()) {
    process =
        static_cast<int>(number_in(node_and_process, "a process", std::numeric_limits<int>::max()));
  }
  const std::string name = fmt::format("{}.{}.core", session.name(node), process);
  const bool is_running = std::ranges::count(running, process, &tracer::ProcessInfo::id) > 0;
  if (!is_running && std::ranges::count(crashes, process, &Recording::Crash::process) == 0) {
    throw BadInput(
        fmt::format("{0} has no such process at this moment; see `ps {0}`", session.name(node)));
  }
  tracer::CoreFile core = is_running ? machine.write_core(process, path_of(name))
                                     : core_of_crash(session, node, process, path_of(name));
  overwrite_secrets_in(core.path);
  return core;
}

/// Each file replaces the previous one, and the last disappears with the debugger.
std::string temporary_core(const std::string& /*name*/) {
  static const std::string kPath =
      os::own_folder(std::filesystem::temp_directory_path().string()) + "/core";
  return kPath;
}

/// "3 in futex, 1 in epoll_wait"
std::string threads_text(const tracer::ProcessInfo& process) {
  std::map<std::string, int> counts;
  for (const std::string& call : process.waits) ++counts[call.empty() ? "running" : "in " + call];
  std::string text;
  for (const auto& [state, count] : counts) {
    text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, state);
  }
  return text;
}

}  // namespace

void list_processes(Session& session, std::string_view node_name) {
  const NodeId node = session.node(node_name);
  const auto running = started_machine(session, session.present(), node).list_processes();
  session.status.clear();
  fmt::print(result_stream(), "{:>7} {:>7}  {:<26} COMMAND\n", "PID", "PARENT", "THREADS");
  const std::size_t width = screen_width(result_stream());
  for (const tracer::ProcessInfo& process : running) {
    const std::string row =
        fmt::format("{:>7} {:>7}  {:<26} {}", process.id, process.parent, threads_text(process),
                    shown(detail::without_secrets(process.command)));
    fmt::print(result_stream(), "{}\n", nodes::printable(row, width == 0 ? row.size() : width - 4));
  }
  for (const Recording::Crash& crash : crashes_on(session, node)) {
    fmt::print(result_stream(), "{:>7} {:>7}  {} at {}\n", crash.process, "",
               nodes::death_by(crash.signal), to_text(session.recording().time_of(crash.moment)));
  }
}

void save_core(Session& session, std::string_view node_and_process) {
  const tracer::CoreFile core = core_of(session, node_and_process, [](const std::string& name) {
    return Outputs().open("core", name, FileKind::kCore).path();
  });
  fmt::print(result_stream(), "{}\n", gdb_command(core));
}

void show_stacks(Session& session, std::string_view node_and_process) {
  const tracer::CoreFile core = core_of(session, node_and_process, temporary_core);
  run_gdb(gdb_command(core) +
          " -batch -iex 'set print thread-events off' -ex 'thread apply all -ascending backtrace'");
}

void open_gdb(Session& session, std::string_view process_or_event) {
  const Recording& recording = session.recording();
  if (recording.has_programs())
    return run_gdb(gdb_command(core_of(session, process_or_event, temporary_core)));
  const std::optional<ScenarioOptions> options = session.options();
  if (!options) throw BadInput("gdb needs the changed scenario in a file; use `save FILE` first");
  const Moment event = process_or_event.empty()
                           ? std::max<Moment>(session.moment(), 1)
                           : number_in(process_or_event, "an event", recording.end());
  run_gdb(debug_command(*options, recording.source.seed, event));
}

}  // namespace seedbed::cli::debugger
