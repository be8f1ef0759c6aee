// Measures the order of experiments against records of known bugs. order.py prints the results.
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <CLI/CLI.hpp>

#include "bench/order/recorder.h"
#include "bench/order/replay.h"
#include "sim/base/hash.h"

namespace seedbed::bench {

/// Prints a line for each first seed: the CPU milliseconds until the bug is found, or "inf".
static void print_times(const BugRecord& bug, std::uint64_t sweeps, std::int64_t limit_ms) {
  Replay replay(bug);
  if (!replay.can_find()) return;
  Rng seeds(hash_text(bug.file.filename().string()));
  for (std::uint64_t i = 0; i < sweeps; ++i) {
    // Building the table takes longer than most sweeps, so each gets a copy of this process.
    const std::uint64_t first_seed = 1 + seeds.below(1'000'000);
    const pid_t child = fork();
    if (child == 0) {
      const auto ms = std::move(replay).time_to_find(first_seed, limit_ms);
      fmt::print("{}\n", ms ? std::to_string(*ms) : "inf");
      _exit(std::fflush(stdout));
    }
    if (int status = 0; child < 0 || waitpid(child, &status, 0) < 0 || status != 0)
      throw std::runtime_error(fmt::format("the sweep from seed {} has failed", first_seed));
  }
}

}  // namespace seedbed::bench

int main(int argc, char** argv) try {
  using namespace seedbed::bench;
  std::string file;
  std::int64_t seconds = 0;
  std::uint64_t number = 0;
  seedbed::host::ScenarioOptions installed = {.swarm = true, .memory = "3GB"};
  CLI::App app("The benchmark of the order of experiments; run it with tools/bench --order");
  app.require_subcommand(1);
  const auto command = [&](const char* name, const char* about, auto action) {
    CLI::App* const added = app.add_subcommand(name, about)->callback(action);
    added->add_option("record", file)->required();
    return added;
  };
  CLI::App* const record = command("record", "Run a sample of the experiments",
                                   [&] { extend_record(file, installed, seconds * 1000, number); });
  record->add_option("seconds", seconds)->required();
  record->add_option("seed", number)->required();
  record->add_option("scenario", installed.file)->required();
  record->add_option("settings", installed.settings);
  CLI::App* const replay = command("replay", "Print how soon each sweep finds the bug",
                                   [&] { print_times(BugRecord(file), number, seconds * 1000); });
  replay->add_option("seconds", seconds)->required();
  replay->add_option("sweeps", number)->required();
  command("table", "List the experiments and their results",
          [&] { fmt::print("{}", Replay(BugRecord(file)).table()); });
  CLI11_PARSE(app, argc, argv);
  return 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", error.what());
  return 2;
}
