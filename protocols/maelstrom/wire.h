// Messages between programs, and the server's timers.
#pragma once

#include <string>
#include <string_view>

#include "sim/base/time.h"

namespace seedbed::maelstrom {

/// The time in which a program must respond to `init` and `topology`.
inline constexpr Duration kInitWithin = 10_s;

/// A JSON object on one line: `{"src": "n1", "dest": "n2", "body": {"type": "gossip", ...}}`.
struct Line {
  static constexpr auto kName = "Line";
  std::string text;
  constexpr void describe(auto& d) const { d("text", text); }
};
/// Returns the body, for traces, which already show the sender and the receiver.
std::string brief_text(const Line& line);
/// Returns the start of the text as valid UTF-8, whatever the program wrote.
std::string shown(std::string_view text, std::size_t most = 300);

/// The deadline for the program to report that it is ready.
struct InitOverdue {};
/// The program's wake-up time has come, or its processing time has elapsed.
struct Wake {};
struct Processed {};
/// A line that the program wrote to its standard error.
struct Said {
  static constexpr auto kName = "Said";
  std::string text;
  constexpr void describe(auto& d) const { d("text", text); }
};
inline std::string brief_text(const Said& said) { return said.text; }

}  // namespace seedbed::maelstrom
