#include "tools/cli/commands/test_run.h"

#include <nlohmann/json.hpp>

#include "sim/host/drivers/pool.h"
#include "sim/host/limits.h"
#include "sim/programs/nodes/program_node.h"
#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::cli {

namespace {

/// The run has a process of its own, and its row carries this. CBOR takes any bytes.
std::string encode_test_run(const Run& run, const Result& result) {
  nlohmann::json output = nlohmann::json::array();
  if (const tracer::RealNode* const machine = ProgramNode::find(run.world(), NodeId{1})) {
    for (const auto& [is_error, bytes] : machine->transcript()) output.push_back({is_error, bytes});
  }
  const auto [of_boot, all, has_long_loop] = server_journal(run.world()).races.calls;
  std::string bytes;
  nlohmann::json::to_cbor({result.verdict, output, result.notes, of_boot, all, has_long_loop},
                          bytes);
  return bytes;
}

}  // namespace

std::optional<TestRun> run_test(host::ScenarioOptions options, std::uint64_t seed,
                                std::optional<std::chrono::nanoseconds> budget) {
  options.seed = seed;
  host::Listener silent;
  const std::shared_ptr<const Scenario> scenario = host::load_scenario(options, silent);
  const auto begun = std::chrono::steady_clock::now();
  const std::optional<RunRow> row = host::first_match(
      {1, host::limits_of(options, 1)},
      {.exists = [](std::uint64_t number) { return number == 0; },
       .run =
           [&](Job job, host::Workplace& place) {
             Run& run = place.begin(scenario);
             run.to_end();
             RunRow own = {.job = job};
             own.figures = encode_test_run(run, judge(run));
             return own;
           },
       .matches = [](const RunRow& own) { return !own.figures.empty(); },
       .stop = [&] { return budget && std::chrono::steady_clock::now() - begun > *budget; }});
  if (!row) return std::nullopt;
  const nlohmann::json parts = nlohmann::json::from_cbor(row->figures);
  return TestRun{parts[0], parts[1], parts[2], {parts[3], parts[4], parts[5]}};
}

}  // namespace seedbed::cli
