// A failure quotes what the commands have printed and written, which may hold secrets.
#pragma once

#include "sim/base/known_secrets.h"
#include "sim/programs/crashes/crashes.h"

namespace seedbed::crashes {

/// Masks the texts before anything prints or stores them. The files on the disks remain.
inline void mask_secrets(CrashResult& result) {
  const auto mask = [](std::string& text) { text = detail::without_secrets(text); };
  mask(result.reason);
  for (std::string& note : result.notes) mask(note);
  for (CrashFailure& failure : result.failures) {
    mask(failure.title), mask(failure.message), mask(failure.missing_sync), mask(failure.input);
    for (CrashStep& step : failure.steps) mask(step.what);
  }
}

}  // namespace seedbed::crashes
