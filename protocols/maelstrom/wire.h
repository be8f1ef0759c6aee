// Messages between programs, and the server's timers.
#pragma once

#include <string>
#include <string_view>

namespace seedbed::maelstrom {

/// A JSON object on one line: `{"src": "n1", "dest": "n2", "body": {"type": "gossip", ...}}`.
struct Line {
  static constexpr auto kName = "Line";
  std::string text;
  constexpr void describe(auto& d) const { d("text", text); }
};
/// Returns the body, for traces, which already show the sender and the receiver.
std::string brief_text(const Line& line);

/// Sends `init` to the program, after all programs have started.
struct Initialise {};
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
