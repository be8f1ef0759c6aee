// The lines of `run --syscalls`.
#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/un.h>

#include <algorithm>
#include <cstring>

#include "sim/base/known_secrets.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

std::string quoted_bytes(std::string_view bytes) {
  std::string text = "\"";
  for (const char c : detail::without_secrets(bytes)) {
    if (c == '\n') text += "\\n";
    else if (c == '\r') text += "\\r";
    else if (c == '"' || c == '\\') text += {'\\', c};
    else if (c >= ' ' && c <= '~') text += c;
    else text += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return text + '"';
}

std::string socket_address_text(const Task& task, std::uint64_t at) {
  char ip[INET6_ADDRSTRLEN] = {};
  const sa_family_t family = task.read(UserPtr<sa_family_t>{at});
  if (family == AF_INET) {
    const auto address = task.read(UserPtr<sockaddr_in>{at});
    inet_ntop(family, &address.sin_addr, ip, sizeof ip);
    return fmt::format("{}:{}", ip, ntohs(address.sin_port));
  }
  if (family == AF_INET6) {
    const auto address = task.read(UserPtr<sockaddr_in6>{at});
    inet_ntop(family, &address.sin6_addr, ip, sizeof ip);
    return fmt::format("[{}]:{}", ip, ntohs(address.sin6_port));
  }
  if (family != AF_UNIX) return fmt::format("{{family {}}}", family);
  return quoted_bytes(task.read_string({{at + offsetof(sockaddr_un, sun_path)}}));
}

/// A buffer is shown with as many bytes as the call has transferred.
std::string argument_text(const Task& task, ArgumentKind kind, std::uint64_t word,
                          std::int64_t result) {
  constexpr std::int64_t kMostBytes = 48;
  if (kind == ArgumentKind::kInt) return std::to_string(static_cast<int>(word));
  if (kind == ArgumentKind::kLong) return std::to_string(static_cast<std::int64_t>(word));
  if (kind == ArgumentKind::kFlags) return fmt::format("{:#x}", static_cast<Flags>(word));
  if (word == 0) return "NULL";
  try {
    if (kind == ArgumentKind::kString) return quoted_bytes(task.read_string({{word}}));
    if (kind == ArgumentKind::kAddress) return socket_address_text(task, word);
    if (kind == ArgumentKind::kTime) {
      const timespec time = task.read(UserPtr<timespec>{word});
      return fmt::format("{}.{:09}s", time.tv_sec, time.tv_nsec);
    }
    if (kind == ArgumentKind::kBytes && result > 0) {
      const auto size = static_cast<std::size_t>(std::min(result, kMostBytes));
      const std::vector<char> bytes = task.read(UserPtr<char>{word}, size);
      const std::string shown = detail::without_secrets({bytes.data(), size});
      return quoted_bytes(detail::without_cut_secrets(shown)) + (result > kMostBytes ? "..." : "");
    }
  } catch (const Errno&) {
    return fmt::format("{:#x} (not readable)", word);
  }
  return fmt::format("{:#x}", word);
}

std::string result_text(std::int64_t result) {
  constexpr std::int64_t kMostErrors = 4095;
  if (result == kRestartIfAllowed || result == kRestartWithoutHandler) return "? (interrupted)";
  if (result > UINT32_MAX) return fmt::format("{:#x}", result);
  if (result >= 0 || result < -kMostErrors) return std::to_string(result);
  const char* const name = strerrorname_np(static_cast<int>(-result));
  return fmt::format("-1 {}", name != nullptr ? name : std::to_string(-result));
}

}  // namespace

std::string describe_call(const Task& task, std::optional<std::int64_t> result) {
  std::string text = syscall_name(task.call.number) + "(";
  const Syscall* const row = find_syscall(task.call.number);
  if (row == nullptr || row->handler == nullptr) text += "...";
  for (std::size_t i = 0; row != nullptr && i < row->arguments.size(); ++i) {
    text += i == 0 ? "" : ", ";
    text += argument_text(task, row->arguments[i], task.call.arguments[i], result.value_or(0));
  }
  return text + (result ? ") = " + result_text(*result) : ")");
}

}  // namespace seedbed::tracer
