#include "sim/host/input/timed_check.h"

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <future>
#include <memory>
#include <system_error>
#include <thread>

namespace seedbed::host {

namespace {

/// Keeps the destructors of static objects from running beside an abandoned thread.
void exit_at_once(int code, void*) {
  static_cast<void>(std::fflush(nullptr));
  std::_Exit(code);
}

}  // namespace

CheckReport check_within(std::chrono::nanoseconds limit, CheckOptions options, Check check) {
  using Clock = std::chrono::steady_clock;
  using std::chrono::nanoseconds;
  limit = std::min<nanoseconds>(limit, std::chrono::years(100));  // The sums must not overflow.
  const Clock::time_point end = Clock::now() + limit;
  const auto has_failed = std::make_shared<std::atomic<bool>>(false);
  options.budget.expired = [end] { return Clock::now() > end; };
  options.budget.failed = [has_failed] { *has_failed = true; };
  const auto task = std::make_shared<std::packaged_task<CheckReport()>>(
      [options = std::move(options), check = std::move(check)] { return check(options); });
  std::future<CheckReport> result = task->get_future();
  std::thread worker;
  try {
    worker = std::thread([task] { (*task)(); });
  } catch (const std::system_error&) {  // A limit on memory or processes allows no thread.
    (*task)();
    return result.get();
  }
  const auto grace = std::max<nanoseconds>(limit / 20, std::chrono::milliseconds(20));
  if (result.wait_until(end + grace) == std::future_status::ready) {
    worker.join();
    return result.get();
  }
  worker.detach();
  on_exit(exit_at_once, nullptr);
  CheckReport report;
  report.verdict = *has_failed ? Verdict::kFail : Verdict::kUnknown;
  report.message = report.verdict == Verdict::kFail
                       ? "the history fails, but the time ran out before a witness was found"
                       : "undecided: the time ran out";
  report.message += "; raise --budget";
  return report;
}

}  // namespace seedbed::host
