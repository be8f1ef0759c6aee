// poll and select.
#include <poll.h>
#include <sys/select.h>

#include <algorithm>
#include <array>
#include <vector>

#include "sim/programs/tracer/syscalls/readiness.h"

namespace seedbed::tracer {

namespace {

using WatchedFiles = std::vector<WatchedFile>;

Blocked wait_for_any(WatchedFiles files, std::optional<SignalSet> mask) {
  Blocked blocked = {.mask = mask, .is_io = true};
  blocked.is_ready = [files = std::move(files)] {
    return std::ranges::any_of(files, [](const WatchedFile& file) { return file.events() != 0; });
  };
  return blocked;
}

/// A wait for no descriptor is a sleep.
os::Nanoseconds length_of_sleep(const Task& task, os::Nanoseconds timeout) {
  if (timeout == 0 || timeout == os::kNever) return timeout;
  return task.clocks().left_until(with_slack(task, task.clocks().after(timeout)));
}

/// `report_time` tells the program how much of its timeout is left.
SyscallResult poll_files(Task& task, UserPtr<pollfd> list, Flags count, os::Nanoseconds timeout,
                         std::optional<SignalSet> mask, const std::function<void()>& report_time) {
  if (count > kMostFiles) return Errno{EINVAL};
  std::vector<pollfd> requests = task.read(list, count);
  WatchedFiles watched;
  int found = 0;
  for (pollfd& request : requests) {
    request.revents = 0;
    if (request.fd < 0) continue;
    if (task.find_file(request.fd) == nullptr) {
      request.revents = POLLNVAL;
    } else {
      watched.emplace_back(task, request.fd, static_cast<unsigned short>(request.events));
      request.revents = static_cast<short>(watched.back().events());
    }
    found += request.revents != 0 ? 1 : 0;
  }
  task.copy_to(list.address, requests.data(), requests.size() * sizeof(pollfd));
  if (found == 0) {
    if (watched.empty()) timeout = length_of_sleep(task, timeout);
    Blocked blocked = wait_for_any(std::move(watched), mask);
    blocked.on_end = report_time;
    return wait_for_events(task, timeout, std::move(blocked));
  }
  task.idle_polls = 0;
  if (report_time) report_time();
  return found;
}

using DescriptorSets = std::array<UserPtr<fd_set>, 3>;  // For reading, writing and exceptions.

SyscallResult select_files(Task& task, int count, const DescriptorSets& sets,
                           os::Nanoseconds timeout, std::optional<SignalSet> mask,
                           const std::function<void()>& report_time) {
  constexpr os::Events kEventsOf[] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (count < 0) return Errno{EINVAL};
  count = std::min(count, kMostFiles);
  const auto words = static_cast<std::size_t>(count + 63) / 64;
  std::array<std::vector<std::uint64_t>, 3> ready;
  WatchedFiles watched;
  int found = 0;
  for (std::size_t set = 0; set < sets.size(); ++set) {
    if (!sets[set]) continue;
    const std::vector<std::uint64_t> asked = task.read(sets[set].at<std::uint64_t>(0), words);
    ready[set].resize(words);
    for (int descriptor = 0; descriptor < count; ++descriptor) {
      const auto word = static_cast<std::size_t>(descriptor / 64);
      const std::uint64_t bit = std::uint64_t{1} << descriptor % 64;
      if ((asked[word] & bit) == 0) continue;
      if ((watched.emplace_back(task, descriptor, kEventsOf[set]).events() & kEventsOf[set]) == 0) {
        continue;
      }
      ready[set][word] |= bit;
      ++found;
    }
  }
  const auto report = [&task, sets, ready, report_time] {
    for (std::size_t set = 0; set < sets.size(); ++set) {
      task.copy_to(sets[set].address, ready[set].data(), ready[set].size() * sizeof(std::uint64_t));
    }
    report_time();
  };
  if (found != 0) return task.idle_polls = 0, report(), found;
  if (watched.empty()) timeout = length_of_sleep(task, timeout);
  Blocked blocked = wait_for_any(std::move(watched), mask);
  // After a signal, the sets stay as they were.
  blocked.on_end = [&task, report, report_time] {
    task.clocks().has_passed(*task.progress.deadline) ? report() : report_time();
  };
  return wait_for_events(task, timeout, std::move(blocked));
}

/// Returns a function that writes the rest of the timeout back, in the program's own format.
template <class Time>
std::function<void()> time_reporter(Task& task, UserPtr<Time> timeout,
                                    Time (*convert)(os::Nanoseconds)) {
  return [&task, timeout, convert] {
    if (!timeout || !task.progress.deadline || task.progress.deadline->time == os::kNever) return;
    try {
      const os::Nanoseconds left = task.clocks().left_until(*task.progress.deadline);
      task.write(timeout, convert(std::min(left, os::nanoseconds(task.read(timeout)))));
    } catch (const Errno&) {
      return;  // Linux allows the timeout to be in read-only memory.
    }
  };
}

}  // namespace

SyscallResult sys_poll(Task& task, UserPtr<pollfd> list, Flags count, int milliseconds) {
  const os::Nanoseconds timeout = milliseconds < 0 ? os::kNever : milliseconds * os::kMillisecond;
  return poll_files(task, list, count, timeout, std::nullopt, nullptr);
}

SyscallResult sys_ppoll(Task& task, UserPtr<pollfd> list, Flags count, UserPtr<timespec> timeout,
                        UserPtr<SignalSet> mask, std::size_t mask_size) {
  const os::Nanoseconds duration = timeout ? read_time(task, timeout) : os::kNever;
  return poll_files(task, list, count, duration, read_wait_mask(task, mask, mask_size),
                    time_reporter(task, timeout, os::to_timespec));
}

SyscallResult sys_select(Task& task, int count, UserPtr<fd_set> readable, UserPtr<fd_set> writable,
                         UserPtr<fd_set> urgent, UserPtr<timeval> timeout) {
  const timeval time = timeout ? task.read(timeout) : timeval{};
  if (time.tv_sec < 0 || time.tv_usec < 0) return Errno{EINVAL};
  return select_files(task, count, {readable, writable, urgent},
                      timeout ? os::nanoseconds(time) : os::kNever, std::nullopt,
                      time_reporter(task, timeout, os::to_timeval));
}

/// The last argument points to the address and the size of the signal mask.
SyscallResult sys_pselect6(Task& task, int count, UserPtr<fd_set> readable,
                           UserPtr<fd_set> writable, UserPtr<fd_set> urgent,
                           UserPtr<timespec> timeout, UserPtr<iovec> mask) {
  const iovec signals = mask ? task.read(mask) : iovec{};
  const os::Nanoseconds duration = timeout ? read_time(task, timeout) : os::kNever;
  return select_files(
      task, count, {readable, writable, urgent}, duration,
      read_wait_mask(task, UserPtr<SignalSet>::of(signals.iov_base), signals.iov_len),
      time_reporter(task, timeout, os::to_timespec));
}

}  // namespace seedbed::tracer
