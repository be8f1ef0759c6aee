#include "sim/programs/tracer/kernel/spawn.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <sstream>

#include "sim/programs/tracer/kernel/file.h"
#include "sim/programs/tracer/kernel/write_barrier.h"
#include "sim/programs/tracer/machine/executable.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

namespace {

enum SpawnFailure : int { kTooLarge = 123, kNoNamespace, kNoFilter, kNoFolder, kNoProgram };

constexpr rlim_t kUsualStack = 8 << 20;

rlim_t hard_limit(decltype(RLIMIT_AS) resource) {
  rlimit limit = {};
  getrlimit(resource, &limit);
  return limit.rlim_max;
}

/// Returns the real path of the command's first word, which is searched in the program's PATH. As
/// in sys_execve, a program from the caller's PATH gets its full path as that word.
std::string find_executable(ProgramOptions& options) {
  std::string& name = options.command[0];
  if (name.contains('/')) return options.machine->real(name);
  std::string folders = "/usr/local/bin:/usr/bin:/bin";
  for (const std::string& variable : options.environment) {
    if (variable.starts_with("PATH=")) folders = variable.substr(variable.find('=') + 1);
  }
  std::istringstream list(folders);
  for (std::string folder; std::getline(list, folder, ':');) {
    std::string path = options.machine->real(fmt::format("{}/{}", folder, name));
    struct stat status = {};
    const bool is_file = stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode);
    if (!is_file || access(path.c_str(), X_OK) != 0) continue;
    if (is_callers_program(folder)) name = options.machine->seen(path);
    return path;
  }
  throw os::ProgramFailed(name + ": not found or not executable");
}

/// The first execve is not translated, so this does for an image what sys_execve would do.
std::string find_in_image(Overlay& overlay, ProgramOptions& options) {
  const Machine& machine = *options.machine;
  std::vector<std::string>& words = options.command;
  for (int depth = 0; depth <= kMostInterpreters; ++depth) {
    const std::string given = words[0];
    if (given.contains('/') && !given.starts_with('/')) {
      words[0] = machine.seen(options.directory) + "/" + given;
    }
    const std::string real = find_executable(options);
    if (access(real.c_str(), X_OK) != 0) break;
    words[0] = given;
    const std::vector<std::string> interpreter = interpreter_in(head_of(real));
    if (interpreter.empty()) return overlay.executable_for(real);
    if (!given.contains('/')) words[0] = machine.seen(real);
    words.insert(words.begin(), interpreter.begin(), interpreter.end());
  }
  throw os::ProgramFailed(words[0] + ": not found in the image, or not executable");
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
  return pointers;
}

/// Undoes in the child what it has inherited from the tracer.
void reset_process(const int (&streams)[3], rlim_t descriptors) {
  for (int s = 1; s < NSIG; ++s) signal(s, SIG_DFL);
  sigset_t none = {};
  sigprocmask(SIG_SETMASK, &none, nullptr);
  for (const auto resource : {RLIMIT_AS, RLIMIT_CPU, RLIMIT_DATA, RLIMIT_FSIZE, RLIMIT_NPROC,
                              RLIMIT_SIGPENDING, RLIMIT_STACK}) {
    const rlim_t most = hard_limit(resource);
    // The kernel lays out the memory differently for a very large stack.
    const rlimit limit = {resource == RLIMIT_STACK ? std::min(most, kUsualStack) : most, most};
    setrlimit(resource, &limit);
  }
  personality(PER_LINUX);  // A debugger or `setarch` changes the layout, too.
  const rlimit no_core = {};
  setrlimit(RLIMIT_CORE, &no_core);
  umask(022);
  // A program that root starts may still read everything, but must respect the modes of files.
  if (prctl(PR_CAPBSET_READ, CAP_DAC_READ_SEARCH) == 1) prctl(PR_CAPBSET_DROP, CAP_DAC_OVERRIDE);
  for (int i = 0; i < 3; ++i) dup2(streams[i], i);
  close_range(3, ~0U, 0);  // Inherited descriptors would change the numbers that it gets.
  const rlimit files = {descriptors, descriptors};
  setrlimit(RLIMIT_NOFILE, &files);
}

/// An empty network namespace has no interface that is up, so not even a real socket could send a
/// packet from it. A user without privileges needs a user namespace for it, and keeps their ids.
class NetworkIsolation {
 public:
  /// Moves the calling process. It allocates no memory.
  bool enter() const {
    if (unshare(CLONE_NEWNET) == 0) return true;
    if (unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) return false;
    write_setting("/proc/self/setgroups", "deny");
    write_setting("/proc/self/uid_map", user_map_);
    write_setting("/proc/self/gid_map", group_map_);
    return true;
  }

 private:
  /// Programs work without the maps too, which some hosts forbid.
  static void write_setting(const char* path, std::string_view text) {
    const os::Descriptor file(open(path, O_WRONLY | O_CLOEXEC));
    (void)!write(*file, text.data(), text.size());
  }

  std::string user_map_ = fmt::format("{0} {0} 1", geteuid());
  std::string group_map_ = fmt::format("{0} {0} 1", getegid());
};

}  // namespace

int descriptor_limit() {
  return static_cast<int>(std::min<rlim_t>(hard_limit(RLIMIT_NOFILE), kMostFiles));
}

std::string low_host_limit() {
  if (const int limit = descriptor_limit(); limit < kMostFiles) {
    return fmt::format("may open only {} files on this host instead of {} (ulimit -Hn)", limit,
                       kMostFiles);
  }
  for (const auto& [resource, option] :
       {std::pair(RLIMIT_CPU, 't'), {RLIMIT_DATA, 'd'}, {RLIMIT_FSIZE, 'f'}}) {
    if (hard_limit(resource) == RLIM_INFINITY) continue;
    return fmt::format("has a limit that other hosts may lack (ulimit -H{})", option);
  }
  return "";
}

pid_t spawn(ProgramOptions options, std::span<const FilterRule> rules, StandardStreams& streams) {
  if (hard_limit(RLIMIT_AS) < rlim_t{1} << 46) {
    throw os::ProgramFailed("cannot be traced with a limited address space (ulimit -Hv)");
  }
  Overlay* const overlay = options.machine->overlay();
  const std::string executable =
      overlay ? find_in_image(*overlay, options) : find_executable(options);
  const std::string folder =
      options.directory.empty() ? options.machine->data() : options.directory;
  const std::vector<char*> arguments = pointers_to(options.command);
  const std::vector<char*> environment = pointers_to(options.environment);
  std::vector<sock_filter> filter = make_filter(rules);
  const os::Descriptor output = streams.take_program_output();
  const os::Descriptor log(open(options.log.empty() ? "/dev/null" : options.log.c_str(),
                                O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644));
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) os::fail("pipe");
  const os::Descriptor awaits_tracer(ends[0]), releases_child(ends[1]);
  const bool needs_isolation = options.machine->network().has_ethernet();
  const NetworkIsolation isolation;
  std::vector<std::string> changeable = options.machine->host_files().changeable_folders();
  changeable.push_back(options.log);
  const WriteBarrier barrier(changeable);
  const pid_t child = fork();
  if (child < 0) os::fail("fork");
  if (child == 0) {
    // The child must not allocate memory, because another thread may hold the allocator's lock.
    // A session of its own would be scheduled as a separate group, which slows every stop.
    setpgid(0, 0);
    close(*releases_child);
    if (char c = 0; read(*awaits_tracer, &c, 1) != 1) _exit(kNoProgram);
    if (needs_isolation && !isolation.enter()) _exit(kNoNamespace);
    barrier.enter();
    reset_process({streams.program_input(), options.output_to_log ? *log : *output, *log},
                  static_cast<rlim_t>(descriptor_limit()));
    if (chdir(folder.c_str()) != 0) _exit(kNoFolder);
    if (!install_filter(filter)) _exit(kNoFilter);
    execvpe(executable.c_str(), arguments.data(), environment.data());
    _exit(errno == E2BIG ? kTooLarge : kNoProgram);
  }
  if (!Tracee::seize(child)) {
    const int why = errno;
    kill(child, SIGKILL);
    waitpid(child, nullptr, 0);
    throw os::NotTraceable(fmt::format("ptrace: {}", strerror(why)));
  }
  (void)!write(*releases_child, "", 1);
  return child;
}

void fail_to_spawn(const ProgramOptions& options, int status) {
  switch (WIFEXITED(status) ? WEXITSTATUS(status) : 0) {
    case kNoNamespace:
      throw os::NotTraceable(
          "addresses other than loopback require an empty network namespace for each node, and "
          "this host does not permit creating one");
    case kTooLarge:
      throw os::ProgramFailed(
          "cannot be started: its environment or arguments are too large (Linux allows 128 KiB "
          "for each value)");
    case kNoFilter: throw os::NotTraceable("seccomp is not permitted");
    case kNoFolder:
      throw os::ProgramFailed("has no working directory " +
                              options.machine->seen(options.directory));
    case kNoProgram: throw os::ProgramFailed(options.command[0] + ": not found or not executable");
    default: throw os::ProgramFailed(options.command[0] + ": exited during startup");
  }
}

}  // namespace seedbed::tracer
