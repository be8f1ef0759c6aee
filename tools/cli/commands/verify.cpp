// seedbed verify SCENARIO: every seed twice, in separate processes; equal digests or the first
// event that differs.
#include <fmt/format.h>

#include "sim/host/diff/run_trace.h"
#include "sim/host/process.h"
#include "sim/run/plugin.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/parting_text.h"

namespace seedbed::cli {

namespace {

struct VerifyOptions {
  ScenarioOptions scenario;
  std::string seeds = "1..10";
  std::string after;
};

constexpr int kMostPairs = 5;

/// Two more runs, event by event, up to where they part. What is drawn by chance may need several.
/// Digests at checkpoints and a search between them would need runs that part at the same event
/// each time, which those that differ by an address do not: one pair in step is exact, and costs
/// two runs.
void print_first_difference(const RunName& one, const RunName& other) {
  for (int pair = 1; pair <= kMostPairs; ++pair) {
    RunTrace left(one.options, one.seed);
    RunTrace right(other.options, other.seed);
    const auto parting = find_parting([&](auto& line) { return left.next(line); },
                                      [&](auto& line) { return right.next(line); });
    if (!parting) continue;
    print_parting(*parting);
    print_states(*parting, one, other);
    return;
  }
  fmt::print(result_stream(),
             "  {} further pairs of runs matched, so the difference is intermittent\n", kMostPairs);
}

/// Whether the seed has one history. Where a plugin takes part its second run comes after another
/// one in the same process, so that what outlives a run, such as a static variable, shows.
bool has_one_history(const ScenarioOptions& options, const std::string& after, std::uint64_t seed,
                     const Replay& first) {
  ScenarioOptions later = options;
  later.after = after.empty() && !loaded_plugins().empty() ? std::to_string(seed + 1) : after;
  const auto [second, breakdown] = replay_in_fresh_process(later, seed);
  if (breakdown != first.breakdown && !breakdown.empty() && !later.after.empty())
    fmt::print(result_stream(), "seed {} after seed {}: {}\n", seed, later.after, breakdown);
  if (first.digest == second) return true;
  const std::string alone =
      later.after.empty() ? second : replay_in_fresh_process(options, seed).digest;
  if (alone != first.digest) {
    fmt::print(result_stream(), "seed {}: digests {} and {}\n", seed, first.digest, alone);
    print_first_difference({options, seed}, {options, seed});
  } else {
    fmt::print(result_stream(),
               "seed {}: digest {} alone, but {} after seed {} in the same process: {}\n", seed,
               first.digest, second, later.after,
               breakdown.starts_with(name_of(Ending::kMemory))
                   ? "memory leaks between runs"
                   : "state leaks between runs, for example through a static variable");
    print_first_difference({options, seed}, {later, seed});
  }
  return false;
}

}  // namespace

static int verify(const VerifyOptions& options) {
  const SeedRange seeds = parse_seeds(options.seeds);
  load(options.scenario);  // errors once, before any process is started
  std::uint64_t differing = 0;
  bool broke_down = false;
  for (std::uint64_t seed = seeds.first;; ++seed) {
    const Replay first = replay_in_fresh_process(options.scenario, seed);
    if (!first.breakdown.empty()) {
      broke_down = true;
      fmt::print(result_stream(), "seed {}: {}\n", seed, first.breakdown);
    }
    if (!has_one_history(options.scenario, options.after, seed, first)) ++differing;
    if (seed == seeds.last) break;
  }
  const std::uint64_t count = seeds.last - seeds.first + 1;
  fmt::print(result_stream(), "{} of {} seeds replayed identically\n", count - differing, count);
  return differing == 0 && !broke_down ? kAsExpected : kNotAsExpected;
}

void add_verify_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "verify", "Check determinism by running each seed in two separate processes",
                  verify, exit_code);
  add_scenario(*command, options.scenario, false);
  command->add_option("--seeds", options.seeds, "seed range A..B")->capture_default_str();
  command
      ->add_option("--after", options.after,
                   "seeds that precede the second run in its process, such as 1..5,9 (default: "
                   "with a plugin, the next seed)")
      ->type_name("SEEDS");
}

}  // namespace seedbed::cli
