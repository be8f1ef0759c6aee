#include "tools/cli/commands/sweep_results.h"

#include <fmt/format.h>

#include <cstdlib>
#include <exception>

#include "sim/host/drivers/sweep.h"
#include "sim/host/interrupts.h"
#include "sim/report/sweep/sweep_page.h"
#include "tools/cli/commands/sweep_replays.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/sweep_screen.h"
#include "tools/cli/text/summaries/sweep_text.h"

namespace seedbed::cli {

ResultFiles open_results(Outputs& outputs, const ResultOptions& options) {
  ResultFiles files;
  files.junit = outputs.open("--junit", options.junit, FileKind::kJunit);
  files.report = outputs.open("--report", options.report, FileKind::kReport);
  const char* step = std::getenv("GITHUB_STEP_SUMMARY");
  if (step != nullptr && (options.summary.empty() || options.summary == step)) {
    files.step_summary = outputs.open("GITHUB_STEP_SUMMARY", step, FileKind::kExtended);
  } else {
    files.summary = outputs.open("--summary", options.summary, FileKind::kSummary);
  }
  return files;
}

int write_results(const ResultOptions& options, const ResultFiles& files, const SweepReport& report,
                  ResultStore& store, const SweepScreen& screen) {
  const PostponedSigpipe postponed;
  std::exception_ptr unwritten;
  const auto save = [&](const Output& file, const std::string& text,
                        std::ios::openmode mode = std::ios::out) {
    try {
      file.write(text, mode);
    } catch (const std::runtime_error& e) {
      if (unwritten) print_diagnostic("{}\n", e.what());
      else unwritten = std::current_exception();
    }
  };
  if (files.junit) save(files.junit, sweep_junit(report));
  if (files.summary) save(files.summary, sweep_markdown(report));
  if (const Output& step = files.step_summary) {
    save(step, markdown_to_add(step.is_file() ? step.path() : "", report), std::ios::app);
  }
  const SweepScreen as_text = screen ? screen : options.verbose ? sweep_text : sweep_screen;
  fmt::print(result_stream(), "{}", options.json ? sweep_json(report) + '\n' : as_text(report));
  // The HTML report comes last, because it replays some seeds.
  std::fflush(result_stream());
  Console console;
  if (files.report) save(files.report, sweep_page(report, store, console));
  if (unwritten) std::rethrow_exception(unwritten);
  return exit_code_of(report);
}

int sweep_and_report(const SweepOptions& options, const ResultOptions& results,
                     const SweepScreen& screen) {
  Console console;
  ResultFiles files;
  auto [store, summary, completed] = run_sweep(options, console, [&](const SweepHeader& header) {
    Outputs outputs(inputs_of(header.scenarios, header.plugins));
    outputs.open("--out", options.out, FileKind::kDatabase);
    files = open_results(outputs, results);
  });
  SweepReport report{&store.header(), &summary, options.scenario.plugins, options.out};
  report.total = completed.total;
  report.bounded = store.header().seeds.last != kMostSeed;
  report.wall_s = completed.wall_s;
  report.here = completed.here;
  report.timeout = options.scenario.timeout;
  report.memory = options.scenario.memory;
  confirm_failures(report, store, summary, jobs_of(options.jobs), console);
  report.interrupted = interrupted();
  report.budgeted = !options.budget.empty();
  report.until_tried = options.until_tried;
  report.gaps = store.exercised().gaps();
  return write_results(results, files, report, store, screen);
}

}  // namespace seedbed::cli
