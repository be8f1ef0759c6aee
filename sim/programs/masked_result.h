// Checks quote what programs have printed and sent, so their messages may hold secrets.
#pragma once

#include "sim/base/known_secrets.h"
#include "sim/run/result.h"

namespace seedbed::programs {

/// Masks the messages before anything prints or stores them.
inline void mask_secrets(Result& result) {
  const auto mask = [](std::string& text) { text = detail::without_secrets(text); };
  const auto mask_violation = [&](Violation& violation) {
    mask(violation.message), mask(violation.shape);
  };
  for (CheckResult& check : result.checks) {
    mask(check.note);
    for (Violation& violation : check.violations) mask_violation(violation);
  }
  if (result.first_violation) mask_violation(*result.first_violation);
  for (NotChecked& check : result.not_checked) mask(check.reason);
  for (std::string& note : result.notes) mask(note);
  for (auto& [shape, text] : result.warnings) mask(shape), mask(text);
  for (ServerStatus& server : result.servers) {
    mask(server.image);
    for (std::string& path : server.outside_paths) mask(path);
  }
}

}  // namespace seedbed::programs
