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
inline constexpr std::string_view kServing = "serving";
inline constexpr std::string_view kDurability = "durability";
inline constexpr std::string_view kRunning = "running";
inline constexpr std::string_view kHealthy = "healthy";
inline constexpr std::string_view kCommands = "commands";
inline constexpr std::string_view kActions = "actions";
inline constexpr std::string_view kUpgrades = "upgrades";
inline constexpr std::string_view kReplicas = "replicas";
inline constexpr std::string_view kViews = "views";
inline constexpr std::string_view kMemberChanges = "member_changes";
inline constexpr std::string_view kNoCrash = "no_crash";
inline constexpr std::string_view kContainment = "containment";
inline constexpr std::string_view kAssertions = "assertions";
inline constexpr std::string_view kRequests = "requests";
inline constexpr std::string_view kAvailability = "availability";
inline constexpr std::string_view kSlo = "slo";
inline constexpr std::string_view kSimulation = "simulation";
inline constexpr std::string_view kSchedule = "schedule";
inline constexpr std::string_view kServerErrors = "server_errors";
inline constexpr std::string_view kLeaks = "leaks";
inline constexpr std::string_view kInterleavings = "interleavings";
inline constexpr std::string_view kNoDeadlock = "no_deadlock";
inline constexpr std::string_view kAssert = "assert";
/// The rules under each of these names decide all checks of that kind.
inline constexpr std::string_view kTemporal = "temporal property";
inline constexpr std::string_view kTestCommand = "test command";
inline constexpr std::string_view kSdkAssertion = "assertion";
inline constexpr std::string_view kUntested = "untested check";
inline constexpr std::string_view kInvariant = "invariant";
inline constexpr std::string_view kHistory = "history check";
/// Test commands record no requests, so their `recovery` has rules of its own.
inline constexpr std::string_view kRecoveryOfCommands = "recovery, with test commands";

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

/// Those of the checks that are decided from `Evidence::observed`.
std::vector<Rule> rules_of_observers();

struct Decision {
  const Rule* rule = nullptr;  // Null if the check passes.
  std::string note = {};       // The reason, unless it fails.
  std::vector<Violation> violations = {};
  detail::Doubt doubt = {};
};

Decision decide(std::string_view check, const Case& c);

}  // namespace seedbed::verdict
