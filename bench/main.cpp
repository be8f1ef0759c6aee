// seedbed_bench: measures, prints the table, keeps the JSON; or compares two that were kept.
// tools/bench builds and starts it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <span>
#include <stdexcept>

#include "bench/figures.h"
#include "bench/in_turn.h"
#include "bench/report.h"

namespace seedbed::bench {
namespace {

Suite everything() {
  Suite suite;
  add_memory(suite);
  add_crowds(suite);
  add_holds(suite);
  add_messages(suite);
  add_pieces(suite);
  add_runs(suite);
  add_programs(suite);
  add_transactions(suite);
  add_linearizability(suite);
  return suite;
}

void keep(const std::string& path, const std::string& commit, std::span<const Measured> figures) {
  std::ofstream file(path);
  if (!(file << to_json(commit, figures))) throw std::runtime_error("cannot write " + path);
}

int print(const Comparison& comparison) {
  fmt::print("{}", comparison.text);
  return comparison.worse == 0 ? 0 : 1;
}

int measure(const Suite::Options& asked, const std::string& commit, const std::string& json) {
  const Suite suite = everything();
  fmt::print("{}", table_head());
  Suite::Options options = asked;
  options.done = [](const Measured& figure) {
    fmt::print("{}", table_lines(figure));
    std::fflush(stdout);
  };
  const std::vector<Measured> figures = suite.run(options);
  if (figures.empty()) {
    throw std::runtime_error(fmt::format("--only: no figure's name contains \"{}\"", options.only));
  }
  if (!json.empty()) keep(json, commit, figures);
  return 0;
}

/// What was measured, and where its figures go; nowhere if `json` is empty.
struct Kept {
  std::string commit;
  std::string json;
};

int measure_against(const std::string& program, const Suite::Options& options, const Kept& theirs,
                    const Kept& ours) {
  const std::vector<std::string> names = everything().names(options.only);
  const auto [before, after] = measure_in_turn(
      {program, std::filesystem::read_symlink("/proc/self/exe")}, names, options.rounds);
  if (!theirs.json.empty()) keep(theirs.json, theirs.commit, before);
  if (!ours.json.empty()) keep(ours.json, ours.commit, after);
  return print(compare(before, after));
}

int run(int argc, char** argv) {
  CLI::App app("Measures Seedbed against bare loops and peers.");
  Suite::Options options;
  std::string commit;
  std::string json;
  std::string against;
  Kept theirs;
  std::vector<std::string> files;
  app.add_option("--rounds", options.rounds, "How often each figure is measured")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  app.add_option("--only", options.only, "Only the figures whose name contains this");
  app.add_option("--commit", commit, "What was measured, for the JSON");
  app.add_option("--json", json, "Where the figures go");
  app.add_option("--against", against, "Another build of this program, measured in turn with it")
      ->check(CLI::ExistingFile);
  app.add_option("--against-commit", theirs.commit, "As --commit, of the other build");
  app.add_option("--against-json", theirs.json, "As --json, of the other build");
  app.add_option("--compare", files, "Two files that --json wrote")->expected(2);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2;
  }
  if (!files.empty()) return print(compare(read_json(files[0]), read_json(files[1])));
  if (!against.empty()) return measure_against(against, options, theirs, {commit, json});
  return measure(options, commit, json);
}

}  // namespace
}  // namespace seedbed::bench

int main(int argc, char** argv) {
  try {
    return seedbed::bench::run(argc, argv);
  } catch (const std::exception& e) {
    fmt::print(stderr, "seedbed_bench: {}\n", e.what());
    return 2;
  }
}
