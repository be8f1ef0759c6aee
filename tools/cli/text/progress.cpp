#include "tools/cli/text/progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::milliseconds kEachMove{100};
constexpr std::chrono::seconds kEachLine{10};
constexpr int kBarWidth = 24;

}  // namespace

std::string bar(double share) {
  const int full = static_cast<int>(std::clamp(share, 0.0, 1.0) * kBarWidth);
  std::string text = "[";
  for (int i = 0; i < kBarWidth; ++i) text += i < full ? '#' : '.';
  return text + "] ";
}

std::string rough_time(double seconds) {
  const auto s = static_cast<std::uint64_t>(std::clamp(seconds + 0.5, 0.0, 1e9));
  if (s < 60) return fmt::format("{} s", s);
  if (s < 3600) return fmt::format("{} min {} s", s / 60, s % 60);
  return fmt::format("{} h {} min", s / 3600, s / 60 % 60);
}

Progress::Progress(std::optional<std::uint64_t> total, std::uint64_t already,
                   std::optional<std::chrono::nanoseconds> budget)
    : total_(total),
      already_(already),
      budget_(budget),
      terminal_(isatty(STDERR_FILENO) != 0),
      start_(Clock::now()),
      last_(start_) {}

double Progress::seconds() const {
  return std::chrono::duration<double>(Clock::now() - start_).count();
}

double Progress::rate(std::uint64_t done) const {
  return static_cast<double>(done - already_) / std::max(seconds(), 1e-6);
}

std::string Progress::time_left(std::uint64_t done) const {
  double left = 1e18;
  if (total_ && done > already_) left = static_cast<double>(*total_ - done) / rate(done);
  if (budget_) left = std::min(left, std::chrono::duration<double>(*budget_).count() - seconds());
  return left > 1e17 ? "" : fmt::format(", {} left", rough_time(left));
}

std::string Progress::line(std::uint64_t done, std::optional<std::uint64_t> failures) const {
  std::string text = grouped(done);
  if (total_) text += " of " + grouped(*total_);
  text += fmt::format(" runs, {:.{}f}/s", rate(done), rate(done) < 10 ? 1 : 0);
  if (failures) text += fmt::format(", {} failed", grouped(*failures));
  text += time_left(done);
  if (!run_.empty()) text += "; " + run_;
  if (!terminal_) return experiments_.empty() ? text : text + "\n  experiments: " + experiments_;
  // A terminal has only one line, so the two take turns.
  if (!experiments_.empty() && static_cast<int>(seconds()) / 3 % 2 == 1)
    text = "experiments: " + experiments_;
  std::string share;
  if (total_ && *total_ > 0) {
    share = bar(static_cast<double>(done) / static_cast<double>(*total_));
  } else if (budget_) {
    share = bar(seconds() / std::chrono::duration<double>(*budget_).count());
  }
  // A line that goes on in the next row cannot be cleared; the window may have another width by
  // now.
  const std::size_t most = screen_width(stderr) - 1;
  return share.size() + text.size() <= most ? share + text : text.substr(0, most);
}

void Progress::tick(std::uint64_t done, std::optional<std::uint64_t> failures) {
  const auto now = Clock::now();
  if (now - last_ < (terminal_ ? Clock::duration(kEachMove) : Clock::duration(kEachLine))) return;
  last_ = now;
  if (terminal_) {
    print_diagnostic("\r\033[K{}", line(done, failures));
  } else {
    print_diagnostic("{}\n", line(done, failures));
  }
}

void Progress::end() {
  if (terminal_) print_diagnostic("\r\033[K");
}

}  // namespace seedbed::cli
