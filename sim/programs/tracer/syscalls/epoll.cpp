// epoll. The kernel's instance holds the real files, and the tracer adds the simulated ones.
#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <vector>

#include "sim/programs/tracer/syscalls/go_runtime.h"
#include "sim/programs/tracer/syscalls/readiness.h"

namespace seedbed::tracer {

namespace {

class Epoll final : public os::Pollable {
 public:
  /// `real` is the tracer's descriptor of the kernel's instance.
  explicit Epoll(int real) : real_(real) {}

  /// Returns 0 or an errno.
  int control(int operation, int descriptor, const std::shared_ptr<os::Pollable>& file,
              epoll_event event) {
    std::erase_if(interests_,
                  [](const Interest& interest) { return interest.open_file() == nullptr; });
    const auto known = std::ranges::find_if(interests_, [&](const Interest& interest) {
      return interest.descriptor == descriptor && interest.file.lock() == file;
    });
    if (operation != EPOLL_CTL_ADD && known == interests_.end()) return ENOENT;
    if (operation == EPOLL_CTL_ADD && known != interests_.end()) return EEXIST;
    if (operation == EPOLL_CTL_DEL) return interests_.erase(known), 0;
    if (operation == EPOLL_CTL_MOD && (known->events & EPOLLEXCLUSIVE) != 0) return EINVAL;
    const Interest interest = {descriptor, file, event.events | os::kAlwaysReported, event.data.u64,
                               next_wake()};
    if (operation == EPOLL_CTL_ADD) interests_.push_back(interest);
    else *known = interest;
    return 0;
  }

  /// Returns at most this many events, oldest first, and consumes them as epoll_wait does.
  std::vector<epoll_event> take(std::size_t most) {
    std::vector<epoll_event> found;
    // The two kinds of file take turns, so that neither can starve the other.
    if (std::exchange(is_turn_of_real_files_, false)) take_real(found, most);
    std::vector<Interest*> ready;
    for (Interest& interest : interests_) {
      if (pending_events(interest) != 0) ready.push_back(&interest);
    }
    std::ranges::stable_sort(ready, {}, &Interest::queued_at);
    const bool has_taken_real = !found.empty();
    for (Interest* const interest : ready) {
      if (found.size() == most) break;
      found.push_back({pending_events(*interest), {.u64 = interest->data}});
      interest->seen_wake = latest_wake();
      interest->queued_at = (interest->events & EPOLLET) != 0 ? 0 : next_wake();
      if ((interest->events & EPOLLONESHOT) != 0) interest->events &= EPOLLEXCLUSIVE;
    }
    is_turn_of_real_files_ = found.size() == most && !has_taken_real;
    if (!has_taken_real) take_real(found, most);
    return found;
  }

  os::Events events() override {
    const auto is_pending = [](Interest& interest) { return pending_events(interest) != 0; };
    return std::ranges::any_of(interests_, is_pending) || has_real_events() ? os::kReadable : 0;
  }

  std::uint64_t last_wake(os::Events) override {
    if (has_new_real_events()) real_wake_ = next_wake();
    std::uint64_t last = real_wake_;
    for (const Interest& interest : interests_) {
      const auto file = interest.open_file();
      if (file != nullptr) last = std::max(last, file->last_wake(interest.events));
    }
    return last;
  }

  /// Whether `other` is this instance or is nested in it.
  bool contains(const os::Pollable* other) const {
    return other == this || std::ranges::any_of(interests_, [&](const Interest& interest) {
             const auto* const inner = dynamic_cast<const Epoll*>(interest.file.lock().get());
             return inner != nullptr && inner->contains(other);
           });
  }

 private:
  struct Interest {
    std::shared_ptr<os::Pollable> open_file() const {
      std::shared_ptr<os::Pollable> alive = file.lock();
      return alive != nullptr && !alive->is_closed() ? alive : nullptr;
    }

    int descriptor = 0;
    std::weak_ptr<os::Pollable> file;
    os::Events events = 0;
    std::uint64_t data = 0;
    std::uint64_t queued_at = 0;  // The wake-up that has put it on the ready list, or 0.
    std::uint64_t seen_wake = 0;
  };

  /// As in Linux, a wake-up puts a file on the ready list, and it leaves if it has no events.
  static os::Events pending_events(Interest& interest) {
    const std::shared_ptr<os::Pollable> file = interest.open_file();
    if (file == nullptr) return 0;
    const std::uint64_t wake = file->last_wake(interest.events);
    if (interest.queued_at == 0 && wake > interest.seen_wake) interest.queued_at = wake;
    if (interest.queued_at == 0) return 0;
    const os::Events events = file->events() & interest.events;
    if (events == 0) interest.queued_at = 0, interest.seen_wake = wake;
    return events;
  }

  bool has_real_events() const {
    pollfd request = {real_, POLLIN, 0};
    return poll(&request, 1, 0) > 0;
  }

  /// An edge-triggered instance of the tracer's own tells whether the kernel's events are new.
  bool has_new_real_events() {
    epoll_event event = {EPOLLIN | EPOLLET, {}};
    if (!edges_) {
      edges_ = os::Descriptor(epoll_create1(EPOLL_CLOEXEC));
      if (epoll_ctl(*edges_, EPOLL_CTL_ADD, real_, &event) != 0) os::fail("epoll_ctl");
    }
    return epoll_wait(*edges_, &event, 1, 0) > 0;
  }

  void take_real(std::vector<epoll_event>& found, std::size_t most) const {
    constexpr std::size_t kBatch = 1024;
    epoll_event events[kBatch];
    const auto room = static_cast<int>(std::min(most - found.size(), kBatch));
    const int count = room == 0 ? 0 : epoll_wait(real_, events, room, 0);
    found.insert(found.end(), events, events + std::max(count, 0));
  }

  int real_;
  os::Descriptor edges_;
  std::uint64_t real_wake_ = 0;
  std::vector<Interest> interests_;
  bool is_turn_of_real_files_ = false;
};

SyscallResult wait_on_epoll(Task& task, int descriptor, UserPtr<epoll_event> out, int most,
                            os::Nanoseconds timeout, std::optional<SignalSet> mask) {
  if (most <= 0 || most > INT_MAX / int{sizeof(epoll_event)}) return Errno{EINVAL};
  const std::shared_ptr<File> file = task.file(descriptor);
  Epoll* const epoll = file->as<Epoll>();
  if (epoll == nullptr) return Errno{EINVAL};
  const std::vector<epoll_event> events = epoll->take(static_cast<std::size_t>(most));
  if (events.empty()) {
    task.hold_file(descriptor);
    if (timeout == 0) mask.reset();  // Unlike ppoll, it then does not look for signals.
    return wait_for_events(task, timeout,
                           {.is_ready = [epoll] { return epoll->events() != 0; }, .mask = mask});
  }
  task.idle_polls = 0;
  task.copy_to(out.address, events.data(), events.size() * sizeof(epoll_event));
  return events.size();
}

}  // namespace

SyscallResult sys_epoll_create1(Task& task, Flags flags) {
  const std::int64_t made = task.execute(SYS_epoll_create1, flags);
  if (made < 0) return made;
  const int descriptor =
      go::move_to_direct_range(task, static_cast<int>(made), (flags & EPOLL_CLOEXEC) != 0);
  File& file = task.add_simulated(descriptor, File::kEvents, nullptr);
  file.simulated = std::make_shared<Epoll>(task.duplicate_of(descriptor));
  return descriptor;
}

SyscallResult sys_epoll_create(Task& task, int size) {
  return size > 0 ? sys_epoll_create1(task, 0) : Errno{EINVAL};
}

SyscallResult sys_epoll_ctl(Task& task, int descriptor, int operation, int target,
                            UserPtr<epoll_event> in) {
  const std::shared_ptr<File> file = task.find_file(target);
  if (file == nullptr || simulated_readiness(task, *file) == nullptr) return Native{};
  const epoll_event event = operation == EPOLL_CTL_DEL ? epoll_event{} : task.read(in);
  Epoll* const epoll = task.file(descriptor)->as<Epoll>();
  const Epoll* const inner = file->as<Epoll>();
  if (epoll == nullptr || epoll == inner) return Errno{EINVAL};
  if (operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return Errno{EINVAL};
  if ((event.events & EPOLLEXCLUSIVE) != 0) {
    constexpr os::Events kAllowed =
        EPOLLEXCLUSIVE | EPOLLIN | EPOLLOUT | EPOLLWAKEUP | EPOLLET | os::kAlwaysReported;
    const bool is_valid = operation == EPOLL_CTL_ADD && (event.events & ~kAllowed) == 0;
    if (!is_valid || inner != nullptr) return Errno{EINVAL};
  }
  if (operation == EPOLL_CTL_ADD && inner != nullptr && inner->contains(epoll)) return Errno{ELOOP};
  return -epoll->control(operation, target, file->simulated, event);
}

SyscallResult sys_epoll_pwait(Task& task, int descriptor, UserPtr<epoll_event> out, int most,
                              int milliseconds, UserPtr<SignalSet> mask, std::size_t mask_size) {
  return wait_on_epoll(
      task, descriptor, out, most,
      milliseconds < 0 ? os::kNever : go::poll_timeout(task, milliseconds * os::kMillisecond),
      read_wait_mask(task, mask, mask_size));
}

SyscallResult sys_epoll_wait(Task& task, int descriptor, UserPtr<epoll_event> out, int most,
                             int milliseconds) {
  return sys_epoll_pwait(task, descriptor, out, most, milliseconds, {}, 0);
}

SyscallResult sys_epoll_pwait2(Task& task, int descriptor, UserPtr<epoll_event> out, int most,
                               UserPtr<timespec> timeout, UserPtr<SignalSet> mask,
                               std::size_t mask_size) {
  const os::Nanoseconds duration = timeout ? read_time(task, timeout) : os::kNever;
  return wait_on_epoll(task, descriptor, out, most, duration,
                       read_wait_mask(task, mask, mask_size));
}

}  // namespace seedbed::tracer
