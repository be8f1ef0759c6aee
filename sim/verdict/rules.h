// Decides the checks of a run from a promise and the evidence of that run.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/verdict/verdict.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

inline constexpr std::string_view kProgress = "progress";
inline constexpr std::string_view kRecovery = "recovery";
inline constexpr std::string_view kDurability = "durability";
inline constexpr std::string_view kAvailability = "availability";
inline constexpr std::string_view kSlo = "slo";
inline constexpr std::string_view kSimulation = "simulation";
inline constexpr std::string_view kSchedule = "schedule";
inline constexpr std::string_view kAssert = "assert";
/// The rules under each of these names decide all checks of that kind.
inline constexpr std::string_view kTemporal = "temporal property";
inline constexpr std::string_view kUntested = "untested check";
inline constexpr std::string_view kInvariant = "invariant";
inline constexpr std::string_view kHistory = "history check";

/// What follows if a rule matches.
enum class Effect : std::uint8_t { kFail, kUnknown, kNotChecked };
std::string_view name_of(Effect effect);

struct Rule {
  std::string_view check;
  std::string_view name;
  Effect effect;
  Found (*find)(const Case&);
  std::string text;  // When it matches, for the manual and for `explain`.
};

/// The first rule of a check that matches decides it. If none does, the check passes.
std::span<const Rule> rules();

/// Those that `rules` has without any runtime for real programs.
std::vector<Rule> engine_rules();

// --- What the tables of rules share

/// A check that is decided from `Evidence::observed`. It has no rule for an empty text.
struct ObservedCheck {
  std::string_view name;
  std::string fails, is_unknown = {}, is_not_checked = {};  // When each effect follows.
};
std::vector<Rule> rules_of_observers(const std::vector<ObservedCheck>& checks);
std::vector<Rule> rules_of_engine_observers();

/// Returns what the check would fail for, if an exemption might apply.
Found possibly_excused_failure(std::string_view check, const Case& c);
template <const std::string_view& kCheck>
Rule rule_of_possible_exemption() {
  return {kCheck, "possible exemption", Effect::kUnknown,
          [](const Case& c) { return possibly_excused_failure(kCheck, c); },
          "The check would fail, but the faults may exceed what the system has to tolerate, and "
          "the scenario does not decide that."};
}

Rule rule_of_late_recovery(std::string_view check);
Rule rule_of_intermittent_errors(std::string_view check);

struct Decision {
  const Rule* rule = nullptr;  // Null if the check passes.
  std::string note = {};       // The reason, unless it fails.
  std::vector<Violation> violations = {};
  detail::Doubt doubt = {};
};

Decision decide(std::string_view check, const Case& c);

}  // namespace seedbed::verdict
