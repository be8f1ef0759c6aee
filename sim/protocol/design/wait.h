// What a suspended task waits for. It is plain data, so it can be copied without the task.
#pragma once

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

#include "sim/protocol/design/messages.h"

namespace seedbed {

struct CallOptions {
  Duration timeout = 1_s;      // It applies to each attempt.
  std::uint32_t attempts = 1;  // A late response to an earlier attempt counts too.
  std::uint64_t instance = 0;  // It is taken modulo the number of instances.
  NodeId node = {};            // By default, any node of the instance may respond.
  std::string_view name = {};  // The component, if several have the same class.
};

namespace detail {

struct OutgoingCall {
  ServiceId to;
  NodeId node;  // As in CallOptions.
  Boxed operation;
  void (*send)(Context& ctx, Address to, CallNumber call, const Boxed& operation) = nullptr;
  Duration timeout;
  std::uint32_t attempts_left = 0;
  TimerId timer = {};  // It is pending exactly while the call is open.
  Boxed result = {};

  bool is_open() const { return attempts_left > 0 && result.empty(); }
  void identity(auto& h) const { h(to, node, operation, attempts_left, timer, result); }
};

struct Wait {
  enum class Kind : std::uint8_t { kCalls, kSleep, kSync };

  Kind kind = Kind::kCalls;
  std::source_location where;
  Duration delay = {};
  std::vector<OutgoingCall> calls = {};
  /// It ends when this many calls have a result. If `ends_when_hopeless`, it also ends once too
  /// few are open for that, and otherwise once none is.
  std::size_t needed = 0;
  bool ends_when_hopeless = false;
  std::uint32_t first_call = 0;
  /// Under a schedule: the hash of all inputs and states that the task has seen, which determine
  /// what is in its frames.
  std::uint64_t past = 0;

  bool is_over() const;
  void identity(auto& h) const { h(past, calls); }
};

/// "at design.cpp:88 for 2 of 3 Prewrite".
std::string brief_text(const Wait& wait);

}  // namespace detail
}  // namespace seedbed
