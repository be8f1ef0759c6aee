// Explains the rules of sim/verdict.
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "sim/verdict/rules.h"

namespace seedbed::cli {

/// Returns "" for a check that the table does not decide.
inline std::string explain_rules(std::string_view check) {
  std::string text;
  for (const verdict::Rule& rule : verdict::rules()) {
    if (rule.check != check) continue;
    text += fmt::format("  {} ({})\n      {}\n", rule.name, name_of(rule.effect), rule.text);
  }
  return text.empty() ? ""
                      : "\nThe first rule that matches decides. If none does, it passes.\n" + text;
}

}  // namespace seedbed::cli
