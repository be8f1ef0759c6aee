// Explores every order of events of a scenario within its `exhaust:` bounds. README.md explains the
// model and the reductions.
//
//   const ExhaustResult result = exhaust(*open_scenario("small.yaml"));
//   if (result.violation) std::cout << counterexample_document(file, tree, result);
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/scenario.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed {

struct ExhaustProgress {
  std::uint64_t states = 0;
  std::uint64_t transitions = 0;  // Without those that the partial-order reduction skipped.
  std::uint64_t unexpanded = 0;
  std::uint32_t depth = 0;          // Every schedule of up to this many steps has been checked.
  std::uint64_t visited_bytes = 0;  // Everything but the unexpanded states.
  std::uint64_t frontier_bytes = 0;
};

/// When to stop before the bounds are exhausted, which makes the verdict unknown.
struct ExhaustLimits {
  std::optional<std::uint32_t> depth = {};
  std::uint64_t memory = 0;  // In bytes; 0 means unlimited.
  /// Called often. The search stops when it returns false.
  std::function<bool(const ExhaustProgress&)> goes_on = {};
  /// The number of random schedules on which a complete search is compared with real runs.
  std::uint32_t audits = 200;
};

enum class ExhaustEnd : std::uint8_t {
  kComplete,
  kViolation,
  kDepth,
  kTime,
  kMemory,
  kNotReproduced,  // The search found a violation that an ordinary run of its schedule does not.
};

struct ExhaustResult {
  Verdict verdict = Verdict::kPass;
  bool as_expected = false;
  ExhaustEnd end = ExhaustEnd::kComplete;
  /// What was explored: the scenario without its timing and faults, with every bound set. After a
  /// violation, it has the schedule, and expects the checks that fail in it.
  std::shared_ptr<const Scenario> scenario;
  bool tears_writes = false;  // A crash may keep any prefix of the writes that are being synced.
  ExhaustProgress progress;
  std::uint64_t executed = 0;      // The transitions that ran the protocol's code.
  std::uint64_t fingerprints = 0;  // The number of 64-bit hashes that had to be distinct.
  std::uint32_t audits = 0;
  std::vector<std::vector<NodeId>> interchangeable;
  std::uint64_t renamings = 1;

  std::vector<std::string> checked;
  std::vector<NotChecked> not_checked;
  std::vector<std::string> undecided;  // Those of `not_checked` that make the verdict unknown.
  std::vector<std::string> ignored;    // The keys of the scenario that had no effect.
  /// Why a complete search without a violation is not a pass: "no write succeeds in any schedule".
  std::vector<std::string> gaps;
  std::vector<std::string> untaken_actions;  // No schedule has a call of them with any effect.

  std::optional<Violation> violation;  // As the ordinary run reports it.
  /// The counterexample. A step is an event with the syncs and crashes that follow it at once; the
  /// first one holds those that follow the boots, and may be empty.
  std::vector<std::vector<ScheduleStep>> steps;
  /// A shortest schedule after which a `sometimes` holds. Its steps are grouped in the same way.
  struct Goal {
    std::string name;
    std::vector<std::vector<ScheduleStep>> steps;
  };
  std::vector<Goal> goals = {};
  /// The steps of the scenario's own `schedule`, with which all of these schedules begin.
  std::size_t given_steps = 0;
};

/// Throws CannotRun, with advice, if the scenario or its protocol cannot be explored soundly.
ExhaustResult exhaust(const Scenario& scenario, const ExhaustLimits& limits = {});

/// The counterexample as a scenario file. `root` is the tree of the scenario that was explored.
/// Reads and runs the text, and asserts that it violates the same check.
std::string counterexample_document(const std::string& file, YamlNode root,
                                    const ExhaustResult& result);
/// The schedule of a goal as a scenario file, from whose end another search can start.
std::string goal_document(YamlNode root, const ExhaustResult& result,
                          const ExhaustResult::Goal& goal);
/// "{ deliver: Ping round=1, from: n1, to: n2 }".
std::string line_of(const ScheduleStep& step, const NodeNames& names);

}  // namespace seedbed
