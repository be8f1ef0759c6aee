// /proc/PID/stat, statm and status. CPU times and counts of faults are 0, as in getrusage.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <csignal>

#include "sim/programs/tracer/kernel/resource_limits.h"
#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

namespace {

constexpr int kPageKiB = 4;
/// The parts of the fixed sizes, in KiB.
constexpr int kCodeSize = 1'024, kDataSize = 65'536, kResidentFileSize = 4'096;

/// Real threads are all stopped by the tracer, so the state comes from the scheduler.
std::string_view state_of(const Process& process) {
  const Task* const task = process.task;
  if (process.is_init()) return "S (sleeping)";
  if (task == nullptr || task->has_left) return "Z (zombie)";
  if (task->process.is_stopped) return "T (stopped)";
  if (task == process.caller || task->is_queued || !task->blocked) return "R (running)";
  if (task->waits_for<Blocked::Sync>() || task->waits_for<Blocked::Vfork>())
    return "D (disk sleep)";
  return task->waits_for<Blocked::Paused>() ? "R (running)" : "S (sleeping)";
}

/// The kernel's own status of a thread.
class KernelStatus {
 public:
  explicit KernelStatus(const Process& process) : text_(process.read("status")) {}

  std::uint64_t operator()(const std::string& name, int base) const {
    const std::size_t at = text_.find("\n" + name + ":");
    return at == text_.npos ? 0 : std::strtoull(&text_[at + name.size() + 2], nullptr, base);
  }

 private:
  std::string text_;
};

/// Translates the id of a process group or a session.
int visible_group(const Process& process, const std::string& real) {
  return process.is_init() ? kInitId : process.caller->kernel.visible_id_of(std::stoi(real));
}

std::string memory_status() {
  constexpr std::pair<const char*, int> kSizes[] = {{"VmPeak", kVirtualSize},
                                                    {"VmSize", kVirtualSize},
                                                    {"VmLck", 0},
                                                    {"VmPin", 0},
                                                    {"VmHWM", kResidentSize},
                                                    {"VmRSS", kResidentSize},
                                                    {"RssAnon", kResidentSize - kResidentFileSize},
                                                    {"RssFile", kResidentFileSize},
                                                    {"RssShmem", 0},
                                                    {"VmData", kDataSize - 132},
                                                    {"VmStk", 132},
                                                    {"VmExe", kCodeSize},
                                                    {"VmLib", 2'048},
                                                    {"VmPTE", 128},
                                                    {"VmSwap", 0},
                                                    {"HugetlbPages", 0}};
  std::string text;
  for (const auto& [name, size] : kSizes) text += fmt::format("{}:\t{:8} kB\n", name, size);
  return text + "CoreDumping:\t0\nTHP_enabled:\t1\n";
}

}  // namespace

std::string process_name(const Process& process) {
  if (process.is_init()) return "init";
  const pid_t thread = process.task != nullptr ? process.task->id() : process.real_id;
  std::string name = read_kernel_file(fmt::format("/proc/{}/comm", thread));
  if (!name.empty()) name.pop_back();
  return name;
}

std::string process_stat(const Process& process) {
  const std::vector<std::string> real = kernel_stat(process.real_thread);
  std::vector<std::string> fields(real.size(), "0");
  const auto set = [&](std::size_t index, const auto& to) { fields[index] = fmt::to_string(to); };
  const int nice = process.task != nullptr ? process.task->process.nice : 0;
  set(1, process.thread);
  set(2, "(" + process_name(process) + ")");
  set(3, state_of(process)[0]);
  set(4, process.parent);
  set(5, visible_group(process, real[5]));
  set(6, visible_group(process, real[6]));
  set(8, -1);  // It has no terminal.
  set(9, 0x400000);
  set(18, 20 + nice);
  set(19, nice);
  set(20, thread_ids(process).size());
  set(22, process.started / kTick);
  set(23, process.is_zombie() ? 0 : kVirtualSize * 1024);
  set(24, process.is_zombie() ? 0 : kResidentSize / kPageKiB);
  set(25, RLIM_INFINITY);
  set(38, process.thread == process.id ? SIGCHLD : -1);
  // The addresses, which the tracer has fixed, and the signals.
  constexpr std::size_t kSame[] = {26, 27, 28, 31, 32, 33, 34, 45, 46, 47, 48, 49, 50, 51};
  for (const std::size_t same : kSame) {
    if (process.task != nullptr) fields[same] = real[same];
  }
  if (process.is_zombie()) fields[52] = real[52];
  return fmt::format("{}\n", fmt::join(fields.begin() + 1, fields.end(), " "));
}

std::string process_statm(const Process& process) {
  if (process.is_zombie()) return "0 0 0 0 0 0 0\n";
  return fmt::format("{} {} {} {} 0 {} 0\n", kVirtualSize / kPageKiB, kResidentSize / kPageKiB,
                     kResidentFileSize / kPageKiB, kCodeSize / kPageKiB, kDataSize / kPageKiB);
}

std::string process_status(const Process& process) {
  const KernelStatus real(process);
  const std::vector<std::string> fields = kernel_stat(process.real_thread);
  std::string text = "Name:\t";
  for (const char c : process_name(process)) {
    text += c == '\n' ? "\\n" : c == '\\' ? "\\\\" : std::string(1, c);
  }
  if (!process.is_zombie()) {
    text += fmt::format("\nUmask:\t{:04o}", process.is_init() ? 022 : real("Umask", 8));
  }
  // The kernel's table may have been inherited from the tracer, so its size varies.
  const std::vector<int> open = descriptors_of(process);
  const unsigned table = std::bit_ceil(open.empty() ? 0U : static_cast<unsigned>(open.back()) + 1);
  Account account = (process.task != nullptr ? process.task : process.caller)->process.account;
  if (process.is_init()) account = {0, 0};
  text += fmt::format(
      "\nState:\t{0}\nTgid:\t{1}\nNgid:\t0\nPid:\t{2}\nPPid:\t{3}\nTracerPid:\t0\n"
      "Uid:\t{4}\t{4}\t{4}\t{4}\nGid:\t{8}\t{8}\t{8}\t{8}\nFDSize:\t{5}\nGroups:\t \n"
      "NStgid:\t{1}\nNSpid:\t{2}\nNSpgid:\t{6}\nNSsid:\t{7}\n",
      state_of(process), process.id, process.thread, process.parent, account.user,
      process.is_zombie() ? 0 : std::max(table, 64U), visible_group(process, fields[5]),
      visible_group(process, fields[6]), account.group);
  if (!process.is_zombie()) text += memory_status();
  text += fmt::format("Threads:\t{}\nSigQ:\t0/{}\n", thread_ids(process).size(),
                      resource_limit({}, RLIMIT_SIGPENDING).rlim_cur);
  // Programs inherit these two as ignored if posix_spawn has started Seedbed.
  constexpr SignalSet kOfTheCLibrary = SignalSet{3} << 31;
  for (const std::string set : {"SigPnd", "ShdPnd", "SigBlk", "SigIgn", "SigCgt"}) {
    const SignalSet hidden = set == "SigIgn" ? kOfTheCLibrary : 0;
    text += fmt::format("{}:\t{:016x}\n", set, real(set, 16) & ~hidden);
  }
  const Machine& machine = process.caller->machine();
  return text + fmt::format(
                    "CapInh:\t{0:016}\nCapPrm:\t{0:016}\nCapEff:\t{0:016}\n"
                    "CapBnd:\t000001ffffffffff\nCapAmb:\t{0:016}\nNoNewPrivs:\t0\nSeccomp:\t0\n"
                    "Seccomp_filters:\t0\nCpus_allowed:\t{1}\nCpus_allowed_list:\t{2}\n"
                    "Mems_allowed:\t00000000,00000001\nMems_allowed_list:\t0\n"
                    "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n",
                    0, cpu_mask(machine), cpu_list(machine));
}

}  // namespace seedbed::tracer::proc
