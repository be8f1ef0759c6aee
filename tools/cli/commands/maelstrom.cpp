// seedbed maelstrom test: writes the scenario that Maelstrom's options describe, and runs it.
#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/text_encoding.h"
#include "sim/host/format.h"
#include "sim/programs/maelstrom/options.h"
#include "sim/scenario/yaml/text_file.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"

namespace seedbed::cli {

namespace {

struct MaelstromTestOptions : maelstrom::MaelstromOptions {
  std::string bin;
  std::string node_list;
  std::string nodes_file;
  std::uint32_t test_count = 1;
  std::uint64_t seed = 1;
  std::string seeds;
  std::string store = "store";
  std::string scenario;
  std::string logs;
  std::string report;
  std::vector<std::string> passed_on;  // Options for `run` or `sweep`.
};

/// Maelstrom does not search PATH either.
std::string program_at(const std::string& path) {
  std::error_code failed;
  const std::filesystem::path program = std::filesystem::canonical(path, failed);
  if (failed) throw BadInput(fmt::format("--bin: {}: {}", shown(path), failed.message()));
  if (!std::filesystem::is_regular_file(program, failed) || access(program.c_str(), X_OK) != 0) {
    throw BadInput(fmt::format("--bin: expected an executable file, got '{}'", shown(path)));
  }
  return program.string();
}

std::string scenario_text(const MaelstromTestOptions& options) {
  MaelstromTestOptions test = options;
  test.command.insert(test.command.begin(), program_at(options.bin));
  std::string listed = options.node_list;
  if (!options.nodes_file.empty()) {
    const FileText file = read_text_file(options.nodes_file, kMostBytes);
    const DecodedText decoded = decode_text(file.text);
    if (const std::string error = file.error + decoded.error; !error.empty())
      throw BadInput(fmt::format("--nodes-file: {}: {}", shown(options.nodes_file), error));
    listed = decoded.text + "," + listed;
  }
  const std::vector<std::string> names = maelstrom::split_option_list(listed);
  test.nodes.insert(test.nodes.begin(), names.begin(), names.end());
  return maelstrom::maelstrom_scenario(test);
}

/// Named after the scenario and the seed, so that another test cannot break this one's commands.
std::filesystem::path name_in_store(const MaelstromTestOptions& options,
                                    const std::string& scenario) {
  return fmt::format("{}/{:08x}", options.workload,
                     hash_of(hash_text(scenario), options.seed) >> 32);
}

/// The link is only a convenience, so it does not matter if the file system has none.
void link_as_latest(const std::filesystem::path& store, const std::filesystem::path& test) {
  std::error_code failed;
  const std::filesystem::path latest = store / "latest";
  if (std::filesystem::is_symlink(latest, failed)) std::filesystem::remove(latest, failed);
  std::filesystem::create_directory_symlink(test, latest, failed);
}

struct TestFiles {
  std::string scenario;
  std::string logs;
};

/// Writes the scenario, but only once all outputs of the run or the sweep have been accepted.
TestFiles write_scenario(const MaelstromTestOptions& options, const std::string& text) {
  const std::filesystem::path test = name_in_store(options, text);
  const std::filesystem::path directory = options.store / test;
  TestFiles files{options.scenario, options.logs};
  const bool stores_logs = files.logs.empty() && options.seeds.empty();
  const bool uses_store = files.scenario.empty() || stores_logs;
  if (files.scenario.empty()) files.scenario = (directory / "scenario.yaml").string();
  if (stores_logs) files.logs = (directory / "node-logs").string();

  // If the scenario is invalid, the run reports why, with the line of the file.
  ReadResult read = read_scenario(files.scenario, text, {});
  std::vector<std::string> inputs;
  if (read.scenario) {
    read.scenario->file.clear();  // Here it is an output.
    inputs = inputs_of(*read.scenario);
  }
  inputs.insert(inputs.end(), {options.bin, options.nodes_file});
  Outputs outputs(std::move(inputs));
  const Output store =
      outputs.open("--store", uses_store ? directory.string() : "", FileKind::kFolder);
  if (read.scenario) open_logs(outputs, files.logs, *read.scenario);
  const Output scenario = outputs.open("--scenario", files.scenario, FileKind::kScenario);
  if (!scenario.is_file()) {
    throw BadInput(fmt::format("--scenario {}: expected a regular file", shown(files.scenario)));
  }
  outputs.open("--report", options.report, FileKind::kReport);
  if (store) {
    store.create_folder();
    link_as_latest(options.store, test);
  }
  scenario.write(text);
  return files;
}

int run_command(std::vector<std::string> words, const MaelstromTestOptions& options,
                const std::string& file) {
  words.insert(words.begin(), "seedbed");
  words.insert(words.end(), options.passed_on.begin(), options.passed_on.end());
  if (!options.report.empty()) words.push_back("--report=" + options.report);
  words.push_back(file.starts_with('-') ? "./" + file : file);
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  return parse_and_run(static_cast<int>(argv.size()), argv.data());
}

int maelstrom_test(const MaelstromTestOptions& options) {
  const std::string text = scenario_text(options);
  const auto [file, logs] = write_scenario(options, text);
  if (!options.nemesis.empty() && !text.contains("\nchaos:")) {
    print_wrapped(stderr, "note: --nemesis has no effect, because there is only one node\n");
  }
  if (!options.seeds.empty())
    return run_command({"sweep", "--seeds", options.seeds}, options, file);
  int code = kAsExpected;
  for (std::uint64_t i = 0; i < options.test_count && code == kAsExpected; ++i) {
    const std::string seed = std::to_string(options.seed + i);
    code = run_command({"run", "--seed", seed, "--logs=" + logs}, options, file);
  }
  return code;
}

/// As in Maelstrom, the last value counts if an option is repeated.
template <class T>
CLI::Option* add_value(CLI::App& command, const std::string& name, T& value,
                       const std::string& about) {
  return command.add_option(name, value, about)->take_last()->capture_default_str();
}

/// The limits are too long for the help text, and the error message states them.
CLI::Validator within(std::uint32_t least, std::uint32_t most) {
  return CLI::Range(least, most).description("");
}

void add_cluster_options(CLI::App& test, MaelstromTestOptions& o) {
  add_value(test, "--bin", o.bin, "program that each node runs")->required()->type_name("FILE");
  test.add_option("arguments", o.command, "arguments for the program, after --");
  add_value(test, "--node-count", o.node_count, "number of nodes, named n0, n1, ... (default: 5)")
      ->check(within(1U, 10'000U));
  test.add_option("-n,--node", o.nodes, "name of a node, as for --nodes; repeatable")
      ->allow_extra_args(false);
  add_value(test, "--nodes", o.node_list, "consecutive names from n0 or n1, such as n1,n2,n3");
  add_value(test, "--nodes-file", o.nodes_file, "file with one such name per line")
      ->type_name("FILE");
  add_value(test, "--latency", o.latency, "mean latency between servers, in milliseconds")
      ->check(within(0U, 3'600'000U));
  add_value(test, "--latency-dist", o.latency_dist, "constant, uniform or exponential");
  add_value(test, "--topology", o.topology,
            "neighbours that broadcast suggests: grid, line, total, tree, tree2, tree3 or tree4");
  add_value(test, "--nemesis", o.nemesis, "faults to inject: partition");
  add_value(test, "--nemesis-interval", o.nemesis_interval,
            "mean length of a partition and of the pause after it, in seconds");
  test.add_flag_callback(
      "--no-races", [&o] { o.has_races = false; },
      "deliver each message at once, and run a node's threads in a fixed order");
}

void add_workload_options(CLI::App& test, MaelstromTestOptions& o) {
  const CLI::Validator positive = within(1U, 1'000'000U);
  add_value(test, "-w,--workload", o.workload,
            "broadcast, echo, g-counter, g-set, kafka, lin-kv, pn-counter, txn-list-append, "
            "txn-rw-register or unique-ids");
  add_value(test, "--time-limit", o.time_limit, "length of the workload, in simulated seconds")
      ->check(positive);
  add_value(test, "--rate", o.rate, "operations per second over all clients");
  add_value(test, "--concurrency", o.concurrency, "number of clients; 2n means 2 per node");
  add_value(test, "--key-count", o.key_count, "number of keys in use at a time (kafka and txn-*)")
      ->check(positive);
  add_value(test, "--max-txn-length", o.max_txn_length, "maximum operations per transaction")
      ->check(within(1U, 100U));
  add_value(test, "--max-writes-per-key", o.max_writes_per_key,
            "writes after which a key is replaced (kafka and txn-*)")
      ->check(positive);
  add_value(test, "--consistency-models", o.consistency_models,
            "isolation levels to check, separated by commas (txn-*)");
  add_value(test, "--availability", o.availability,
            "fraction of the operations that must succeed: total, or a number from 0 to 1");
}

void add_output_options(CLI::App& test, MaelstromTestOptions& o) {
  CLI::Option* seeds =
      add_value(test, "--seeds", o.seeds, "sweep this seed range, such as 1..100, in parallel");
  add_value(test, "--seed", o.seed, "random seed")->excludes(seeds);
  add_value(test, "--test-count", o.test_count, "number of seeds to run, until one fails")
      ->check(within(1U, 1'000'000U))
      ->excludes(seeds);
  const auto pass_flag = [&](const std::string& name, const std::string& about) {
    return test.add_flag_callback(name, [&o, name] { o.passed_on.push_back(name); }, about);
  };
  const auto pass_value = [&](const std::string& name, const std::string& about) {
    const auto pass = [&o, name](const std::string& v) { o.passed_on.push_back(name + "=" + v); };
    return test.add_option_function<std::string>(name, pass, about)->take_last();
  };
  pass_flag("--log-stderr", kLogStderrHelp)->excludes(seeds);
  pass_flag("--log-net-send", kLogSendHelp)->excludes(seeds);
  pass_flag("--log-net-recv", kLogReceiveHelp)->excludes(seeds);
  pass_flag("--verify", "repeat the run in a fresh process and compare the digests")
      ->excludes(seeds);
  pass_flag("--json", kJsonHelp);
  pass_flag("--verbose", kVerboseHelp);
  add_value(test, "--report", o.report, "write an HTML report")->type_name("FILE");
  pass_value("--jobs", std::string("with --seeds: ") + kJobsHelp)->needs(seeds)->type_name("UINT");
  add_value(test, "--store", o.store, "directory for the scenarios and logs of all tests")
      ->type_name("DIR");
  add_value(test, "--scenario", o.scenario,
            "write the scenario to this file instead, for sweep, shrink and why")
      ->type_name("FILE");
  add_value(test, "--logs", o.logs, "write the nodes' logs to this directory instead")
      ->type_name("DIR")
      ->excludes(seeds);
}

/// Maelstrom inherits these from Jepsen. It ignores those for SSH, and so does this command.
void add_jepsen_options(CLI::App& test) {
  const std::string ignored = "ignored, as in Maelstrom";
  test.add_option("--username,--password,--ssh-private-key", ignored)->take_all();
  test.add_flag("--no-ssh,--strict-host-key-checking", ignored);
  const auto refuse = [&](const std::string& name, const std::string& advice) {
    const std::string about = "not supported; " + advice;
    test.add_flag_callback(name, [name, about] { throw BadInput(name + ": " + about); }, about);
  };
  refuse("--leave-db-running", "programs run only in simulated time, so use --log-stderr");
  refuse("--logging-json", "use --json for the result");
}

}  // namespace

int maelstrom_exit_code(int code) {
  switch (code) {
    case kUndecided: return 2;
    case kBadInput: return 254;
    case kOurFault: return 255;
    default: return code;
  }
}

void add_maelstrom_command(CLI::App& app, int& exit_code) {
  CLI::App* maelstrom =
      app.add_subcommand("maelstrom", "Test a program with Maelstrom's command line");
  maelstrom->callback([maelstrom] {
    if (!maelstrom->get_subcommands().empty()) return;
    throw BadInput("expected a command: seedbed maelstrom test -w WORKLOAD --bin PROGRAM");
  });
  auto [test, options] = add_command(*maelstrom, "test", "Test a program as `maelstrom test` does",
                                     maelstrom_test, exit_code);
  add_workload_options(*test, options);
  add_cluster_options(*test, options);
  add_output_options(*test, options);
  add_jepsen_options(*test);
}

}  // namespace seedbed::cli
