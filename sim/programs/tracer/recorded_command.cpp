#include "sim/programs/tracer/recorded_command.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "sim/base/os/scratch.h"
#include "sim/programs/os/output_file.h"
#include "sim/programs/tracer/crash_states/recorder.h"
#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer::crash {

namespace {

class CommandRun {
 public:
  CommandRun(const Command& command, Machine& machine, Mirror& mirror)
      : command_(command),
        machine_(machine),
        log_(machine_.root() + "/log"),
        output_(
            open(machine_.real("/.seedbed/output").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644)),
        recorder_(machine, mirror,
                  command.is_recorded ? Recorder::Detail::kEverything : Recorder::Detail::kFiles),
        now_(command.starts_at - command.booted_at) {
    constexpr int kUsedByEarlierCommand = 10'000;
    if (now_ > 0) machine.used_ids = kUsedByEarlierCommand, machine.uuids = kUsedByEarlierCommand;
    const os::OutputFile input(machine_.real("/.seedbed/input"));
    os::write_at(*os::open_own(input.path(), O_WRONLY), 0, command.input);
    recorder_.printed = [this] { return os::size_of(*output_); };
    recorder_.refused_allocation = command.refused_allocation;
    recorder_.guard = command.guard;
    recorder_.traps_stores = command.traps_stores;
    recorder_.on_look_up = [this](const std::string& real) {
      result_.used_paths.insert(machine_.seen(real));
    };
  }

  CommandResult run() {
    try {
      const int status = run_to_end();
      if (WIFSIGNALED(status))
        result_.failure = fmt::format("was ended by {}", strsignal(WTERMSIG(status)));
      else if (status != 0)
        result_.failure = fmt::format("exited with code {}", WEXITSTATUS(status));
    } catch (const os::NotTraceable&) {
      throw;
    } catch (const os::OutOfCpuTime& limit) {
      check_limits();
      throw os::NotSimulated(limit.what());
    } catch (const os::ProgramFailed& failed) {
      check_limits();
      result_.failure = failed.what();
    }
    result_.output = os::read_at(*output_, 0, os::size_of(*output_));
    result_.errors = log_.take();
    result_.allocations = recorder_.allocations;
    result_.may_lack_stores = recorder_.neglects_stores() || recorder_.has_untrapped_stores;
    result_.recording = recorder_.finish();
    result_.recording.output = result_.output;
    result_.recording.ended_at = command_.booted_at + now_;
    return std::move(result_);
  }

 private:
  struct Sync {
    int number = 0;
    UndoLog::Mark mark;
    os::Nanoseconds ends = 0;
  };

  ProgramOptions program_options() {
    constexpr os::Nanoseconds kSyncTime =
        20'000 * os::kMicrosecond;  // Other threads can get ahead meanwhile.
    // Output that waits in a buffer would make the check demand too little.
    const bool unbuffers = command_.is_recorded && access("/usr/bin/stdbuf", X_OK) == 0;
    const std::string shell = "exec </.seedbed/input >>/.seedbed/output; " + command_.text;
    ProgramOptions options = {
        .command = {"/bin/sh", "-c", shell},
        .environment = node_environment(),
        .directory = machine_.data(),
        .log = log_.path(),
        .seed = command_.seed,
        .cpu_limit = static_cast<int>(std::clamp(seconds_left() + 1, 1.0, kMostSeconds)),
        .machine = &machine_};
    if (unbuffers) options.command.insert(options.command.begin(), {"/usr/bin/stdbuf", "-oL"});
    options.environment.emplace_back("PYTHONUNBUFFERED=1");
    options.on_sync = [this](const SyncScope& scope, int sync) {
      syncs_.push_back({sync, machine_.disk().begin_sync(scope), now_ + kSyncTime});
    };
    return options;
  }

  int run_to_end() {
    constexpr os::Nanoseconds kLongest = 600 * os::kSecond;
    const std::unique_ptr<RunningProgram> program = traced_program(program_options());
    const os::Nanoseconds deadline = now_ + kLongest;
    const auto clocks = [this] { return Clocks{now_, command_.booted_at + now_}; };
    for (program->start(clocks());; program->run(clocks())) {
      Incidents incidents = program->take_incidents();
      for (const auto& [path, change] : incidents.outside_paths) result_.outside_paths.insert(path);
      result_.gaps.merge(incidents.gaps);
      recorder_.look_for_stores();
      machine_.network().take();
      check_limits();
      if (program->ended()) return *program->ended();
      const os::Nanoseconds next = std::min({program->wakes(), machine_.network().wakes(),
                                             syncs_.empty() ? os::kNever : syncs_.front().ends});
      if (next > deadline) throw os::ProgramFailed("did not end within ten simulated minutes");
      now_ = std::max(now_ + 1, next);
      for (; !syncs_.empty() && syncs_.front().ends <= now_; syncs_.pop_front()) {
        const bool fails = result_.syncs++ == command_.failed_sync;
        machine_.disk().end_sync(syncs_.front().mark, fails);
        program->synced(syncs_.front().number, fails ? EIO : 0);
      }
    }
  }

  double seconds_left() const {
    return command_.seconds_left ? command_.seconds_left() : kMostSeconds;
  }

  void check_limits() const {
    const std::uint64_t mebibytes = command_.is_recorded ? 256 : 2'048;
    if (recorder_.calls() > 20'000)
      throw os::NotSimulated("made more than 20,000 changes, which is too much to check");
    if (recorder_.bytes() > mebibytes << 20)
      throw os::NotSimulated(
          fmt::format("wrote more than {} MiB, which is too much to check", mebibytes));
    if (seconds_left() <= 0) throw os::NotSimulated("did not end within the budget");
  }

  static constexpr double kMostSeconds = 60;  // For which a command may compute without waiting.

  const Command& command_;
  Machine& machine_;
  os::OutputFile log_;
  os::Descriptor output_;
  Recorder recorder_;
  std::deque<Sync> syncs_;
  os::Nanoseconds now_ = 0;
  CommandResult result_;
};

/// Returns false if a program has removed one of the two folders, or made it read-only.
bool move_disk(const std::string& from, const std::string& to) {
  return std::ranges::all_of(std::array{"/data", "/disk"}, [&](const char* top) {
    os::remove_tree(to + top);
    return std::rename((from + top).c_str(), (to + top).c_str()) == 0;
  });
}

}  // namespace

Workbench::Workbench(std::string project, std::vector<std::string> disk, std::uint64_t seed)
    : options_{.ip = kLocalhost + 0x100,
               .seed = seed,
               .disk = std::move(disk),
               .project = std::move(project)},
      root_(os::new_name("n1")),
      shelf_(os::new_name("shelf")) {
  std::filesystem::create_directory(shelf_);
}

Workbench::~Workbench() { os::remove_tree(shelf_); }

DiskState Workbench::state_of(const DiskImage& image) const {
  Machine machine(options_, root_);
  machine.load_disk(image);
  return Mirror(machine).disk;
}

CommandResult Workbench::run(const Command& command, const DiskState& disk) try {
  options_.life = command.boot;
  Machine machine(options_, root_);
  std::unique_ptr<Mirror> mirror = std::move(mirror_);
  if (!mirror || !move_disk(shelf_, root_)) mirror = std::make_unique<Mirror>(machine);
  mirror->update(machine, disk);
  CommandResult result = CommandRun(command, machine, *mirror).run();
  result.disk = mirror->disk;
  if (move_disk(root_, shelf_)) mirror_ = std::move(mirror);
  return result;
} catch (const os::NotSimulated& gap) {
  throw os::NotSimulated(command.name + " " + gap.what());
}

}  // namespace seedbed::tracer::crash
