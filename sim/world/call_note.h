// What the components of a design tell observers about their tasks and calls. Traces print these
// notes, and `why` follows an operation through them instead of through the messages below.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/ids.h"

namespace seedbed::detail {

/// A task of sequential code, unique within a run.
struct TaskId {
  Address component;
  std::uint32_t boot = 0;
  std::uint32_t number = 0;
  constexpr auto operator<=>(const TaskId&) const = default;
};

struct CallNote {
  enum class Kind : std::uint8_t {
    kWorksFor,  // The handler continues `task`, or begins to serve one of its calls.
    kWaits,     // `task` is suspended. The text says where, and for what.
    kServes,    // A call of `task` has taken effect. The text is the operation.
    kGivesUp,   // A call of `task` has had no response. The text is the operation and its target.
  };
  Kind kind = Kind::kWorksFor;
  TaskId task;
  std::string_view component;  // The one that is running. The placement owns the name.
  std::string text = {};
  std::string result = {};  // Only kServes has one.
};

}  // namespace seedbed::detail
