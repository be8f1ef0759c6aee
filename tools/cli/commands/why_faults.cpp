#include "tools/cli/commands/why_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/why/needed_faults.h"
#include "sim/host/worker.h"
#include "sim/programs/servers/checks/run_secrets.h"
#include "sim/run/result.h"
#include "tools/cli/text/progress.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/timeline.h"
#include "tools/cli/text/why_text.h"

namespace seedbed::cli {

namespace {

struct ExplainedFault {
  double at_s = 0;
  std::string what;  // "crash n1 for 1s"
  bool is_needed = false;
};

double seconds_since_start(Time t) { return static_cast<double>(t.count()) / 1e9; }

std::vector<ExplainedFault> explained_faults(const Run& run, const NeededFaults& found) {
  std::vector<ExplainedFault> faults;
  for (std::size_t i = 0; i < run.chaos().records().size(); ++i) {
    const FaultRecord& fault = run.chaos().records()[i];
    if (fault.on.empty()) continue;
    std::string what = fmt::format("{} {}", fault.name, join_names(fault.on, run.world().names()));
    if (!fault.detail.empty()) what += fmt::format(" ({})", fault.detail);
    if (fault.until) what += " for " + to_text((*fault.until - fault.at) / 1'000'000 * 1'000'000);
    faults.push_back(
        {seconds_since_start(fault.at), what, std::ranges::binary_search(found.needed, i)});
  }
  return faults;
}

std::string conclusion_of(const NeededFaults& found, std::size_t faults, bool is_doubt) {
  const std::string finding = is_doubt ? "unknown verdict" : "violation";
  if (faults == 0) return "No fault of `chaos` was injected.\n";
  if (found.needed.empty()) return "The " + finding + " also occurs without these faults.\n";
  std::string text =
      found.is_cut_short
          ? "! these faults suffice; with more --runs, fewer of them may\n"
          : "! without this fault, the " + finding + " does not occur with this seed\n";
  if (found.needed.size() == faults) return text;
  return text + fmt::format("  {} of the run's {} faults can be omitted\n",
                            faults - found.needed.size(), faults);
}

}  // namespace

void print_needed_faults(const Run& failed, const Violation& violation, const std::string& command,
                         bool json, std::size_t most_runs) {
  Progress progress(std::nullopt, 0, std::nullopt);
  const NeededFaults found = needed_faults(
      failed, violation,
      [&](std::size_t done) {
        begin_next_run();
        progress.tick(done, std::nullopt);
      },
      most_runs);
  begin_next_run();
  Why story;
  detail::runtime_search(failed.scenario())
      .explain(initial_scenario(failed), violation, found.needed, story);
  progress.end();
  const std::vector<ExplainedFault> faults = explained_faults(failed, found);
  if (json) {
    using Document = nlohmann::ordered_json;
    Document document{{"scenario", failed.scenario().name},
                      {"seed", failed.scenario().world.seed},
                      {"violation",
                       {{"check", violation.check},
                        {"at_s", seconds_since_start(violation.at)},
                        {"message", violation.message}}},
                      {"faults", Document::array()},
                      {"runs", found.runs},
                      {"command", command}};
    for (const ExplainedFault& fault : faults) {
      document["faults"].push_back(
          {{"at_s", fault.at_s}, {"what", fault.what}, {"needed", fault.is_needed}});
    }
    const Document told = Document::parse(
        why_json({.run = failed, .command = command, .violation = violation, .found = story}));
    document.update({{"verdict", told["verdict"]},
                     {"cut_short", found.is_cut_short},
                     {"summary", told["summary"]},
                     {"story", told["story"]}});
    if (told.contains("interleaving")) document["interleaving"] = told["interleaving"];
    return fmt::print(result_stream(), "{}\n",
                      document.dump(2, ' ', false, Document::error_handler_t::replace));
  }
  const std::string headline = fmt::format(
      "{}{} at {}: {}", styled(Style::kBold, shown(violation.check)),
      violation.is_doubt ? " is unknown" : "", to_text(violation.at), shown(violation.message));
  fmt::print(result_stream(), "{}\n\n{}\n{}", wrapped(headline, kUsualWidth),
             servers::secrets_of(failed).masked(why_of_servers(story, failed.world().names())),
             conclusion_of(found, faults.size(), violation.is_doubt));
  fmt::print(result_stream(), "{}\n", styled(Style::kDim, "replay: " + command));
}

}  // namespace seedbed::cli
