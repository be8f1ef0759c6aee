// Messages between programs, and the server's timers.
#pragma once

#include <string>

#include "sim/base/time.h"
#include "sim/programs/nodes/json.h"
#include "sim/programs/nodes/log.h"

namespace seedbed::maelstrom {

using history::Value;
using nodes::json_of;
using nodes::json_of_edn;
using nodes::json_text;
using nodes::printable;
using nodes::read_object;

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

/// The deadline for the program to report that it is ready.
struct InitOverdue {};
/// The program's processing time has elapsed.
struct Processed {};

}  // namespace seedbed::maelstrom
