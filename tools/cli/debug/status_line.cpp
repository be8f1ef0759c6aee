#include "tools/cli/debug/status_line.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/host/interrupts.h"
#include "tools/cli/text/progress.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

void throw_if_cancelled() {
  if (interrupted()) throw Cancelled{};
}

void StatusLine::show(std::string_view work, double fraction) {
  constexpr std::chrono::milliseconds kInterval{100};
  throw_if_cancelled();
  const auto now = std::chrono::steady_clock::now();
  if (now < next_) return;
  next_ = now + kInterval;
  if (!takes_escapes(STDERR_FILENO)) return;
  print_diagnostic("\r\033[K{}{}{}", bar(std::min(fraction, 1.0)), stage, work);
  is_shown_ = true;
}

void StatusLine::clear() {
  if (!std::exchange(is_shown_, false)) return;
  print_diagnostic("\r\033[K");
  next_ = {};
}

}  // namespace seedbed::cli
