// What real programs do that properties and triggers can name.
#pragma once

#include <string>

#include "sim/base/known_secrets.h"

namespace seedbed::programs {

/// A line that the program wrote to its log. It is a timer, so that traces and digests contain it.
struct Said {
  static constexpr auto kName = "Said";
  std::string text;  // As written, for properties. Messages quote `brief_text`.
  constexpr void describe(auto& d) const { d("text", text); }
};
inline std::string brief_text(const Said& said) { return detail::without_secrets(said.text); }

/// A thread of the program is about to make the system call that is this point.
struct Reached {
  static constexpr auto kName = "Reached";
  /// The stack is no part of a digest, because not every machine can read it.
  struct Point {
    std::string call, with_stack = call;
  } point;
  constexpr void describe(auto& d) const { d("point", point.call); }
};
inline std::string brief_text(const Reached& reached) { return reached.point.call; }

}  // namespace seedbed::programs
