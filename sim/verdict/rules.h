// Decides the checks `progress` and `recovery` from a promise and the evidence of a run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/verdict/verdict.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

inline constexpr std::string_view kProgress = "progress";
inline constexpr std::string_view kRecovery = "recovery";

/// What follows if a rule matches.
enum class Effect : std::uint8_t { kFail, kUnknown, kNotChecked };
std::string_view name_of(Effect effect);

enum class Scope : std::uint8_t {
  kRun,     // It applies unless an earlier rule has matched.
  kWindow,  // The same, and unless the recovery has been shown in another way (`has_other_proof`).
  kAlways,  // It is also reported beside an earlier failure.
};

struct Rule {
  std::string_view check;
  std::string_view name;
  Effect effect;
  Scope scope;
  Found (*find)(const Case&);
  std::string text;  // When it matches, for the manual and for `explain`.
};

/// The first rule of a check that matches decides it. If none does, the check passes.
std::span<const Rule> rules();

struct Decision {
  const Rule* rule = nullptr;  // Null if the check passes.
  std::string note = {};       // The reason, unless it fails.
  std::vector<Violation> violations = {};
};

Decision decide(std::string_view check, const Promise& promise, const Evidence& evidence);

/// Whether `recovery` needs `Evidence::undisturbed_successes`.
bool needs_comparison(const Promise& promise, const Evidence& evidence);

/// What the operations of a window show, for a run that decides whether to continue.
struct Examination {
  std::size_t operations = 0;
  bool fails = false;
  bool is_doubtful = false;  // A kind of operation or a client has had no success yet.

  bool is_conclusive() const { return operations >= kEnoughOperations && (fails || !is_doubtful); }
};

Examination examine(const Promise& promise, const Evidence& evidence, const Window& window);

Violation violation_of(std::string_view check, const Evidence& evidence, Finding finding);

}  // namespace seedbed::verdict
