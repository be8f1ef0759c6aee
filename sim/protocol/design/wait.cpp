#include "sim/protocol/design/wait.h"

#include <algorithm>

namespace seedbed::detail {

bool Wait::is_over() const {
  const auto count = [this](auto holds) {
    return static_cast<std::size_t>(std::ranges::count_if(calls, holds));
  };
  const std::size_t results = count([](const OutgoingCall& c) { return !c.result.empty(); });
  const std::size_t open = count(&OutgoingCall::is_open);
  return results >= needed || open == 0 || (ends_when_hopeless && results + open < needed);
}

std::string brief_text(const Wait& wait) {
  const std::string_view path = wait.where.file_name();
  const std::string place =
      fmt::format("at {}:{}", path.substr(path.rfind('/') + 1), wait.where.line());
  if (wait.kind == Wait::Kind::kSleep) return fmt::format("{} for {}", place, wait.delay);
  if (wait.kind == Wait::Kind::kSync) return place + " for the disk";
  const std::string_view name = wait.calls.front().operation.name();
  if (wait.calls.size() == 1) return fmt::format("{} for {}", place, name);
  return fmt::format("{} for {} of {} {}", place, wait.needed, wait.calls.size(), name);
}

}  // namespace seedbed::detail
