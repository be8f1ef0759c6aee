// A sweep as JUnit's XML, for the pages of GitLab and Jenkins.
#include <fmt/format.h>

#include "sim/explore/results/failure_causes.h"
#include "sim/report/gap_report.h"
#include "sim/report/sweep/sweep_report.h"

namespace seedbed::host {

std::string xml(std::string_view text) {
  std::string escaped;
  for (const char c : utf8(text)) {
    switch (c) {
      case '&': escaped += "&amp;"; break;
      case '<': escaped += "&lt;"; break;
      case '>': escaped += "&gt;"; break;
      case '"': escaped += "&quot;"; break;
      case '\n': escaped += "&#10;"; break;
      default: escaped += static_cast<unsigned char>(c) < 0x20 || c == 0x7f ? '?' : c;
    }
    if (escaped.ends_with("\xEF\xBF\xBE") || escaped.ends_with("\xEF\xBF\xBF")) {
      escaped.back() = '\xBD';  // U+FFFD
    }
  }
  return escaped;
}

namespace {

/// <failure>, <error> or <skipped>. GitLab shows the text alone and Jenkins the message, too. The
/// type has a prefix, as the classes of exceptions do, because GitLab would turn the text of one
/// that is called `date` or `integer` into such a value.
std::string outcome(std::string_view tag, std::string_view type, std::string_view message,
                    std::string_view more) {
  const std::string kind = type.empty() ? "" : fmt::format(" type=\"seedbed.{}\"", xml(type));
  return fmt::format("<{0}{1} message=\"{2}\">{2}{3}</{0}>", tag, kind, xml(message), xml(more));
}

struct Suite {
  std::string cases;
  std::uint64_t tests = 0, failures = 0, errors = 0, skipped = 0;
};

void add_case(Suite& suite, const std::string& scenario, const std::string& name,
              const std::string& inside) {
  ++suite.tests;
  suite.cases +=
      fmt::format("    <testcase classname=\"{}\" name=\"{}\"", xml(scenario), xml(name));
  suite.cases += inside.empty() ? "/>\n" : fmt::format(">{}</testcase>\n", inside);
}

/// The failures of one scenario that it does not expect.
void add_failures(const SweepReport& report, std::uint32_t scenario, Suite& suite) {
  const SweepSummary& summary = *report.summary;
  for (const FailureGroup* group : summary.groups()) {
    const auto part = group->parts.find(scenario);
    if (part == group->parts.end() || summary.is_expected(part->second.first)) continue;
    if (group->is_accepted) continue;
    const RunRow& row = part->second.first;
    const bool judged = row.ending == Ending::kFail;
    ++(judged ? suite.failures : suite.errors);
    const std::string more =
        fmt::format("\nfailing seeds: {} (first: {})\n{}\n", part->second.count, row.job.seed,
                    shareable_command(report, command_of(report, row)));
    add_case(
        suite, summary.scenarios()[scenario].name,
        fmt::format("{} {:016x}{}", row.check, row.fingerprint.value_or(0), lines_remark(*group)),
        outcome(judged ? "failure" : "error", row.check, row.message, more));
  }
}

/// GitLab shows no properties, so the seeds that did not run or finish are cases of their own.
void add_unfinished(const SweepReport& report, std::uint32_t scenario, Suite& suite) {
  const std::string& name = report.summary->scenarios()[scenario].name;
  for (const Straggler& straggler : report.summary->stragglers()) {
    if (straggler.job.scenario != scenario) continue;
    ++suite.skipped;
    add_case(suite, name, fmt::format("seed {} finishes", straggler.job.seed),
             outcome("skipped", "", straggler_text(report, straggler),
                     "\n" + shareable_command(report, command_of(report, straggler.job)) + "\n"));
  }
  const std::string extent = extent_text(report, scenario);
  if (extent.empty() || !report.bounded) return;
  ++suite.skipped;
  add_case(suite, name, "every requested seed runs", outcome("skipped", "", extent, ""));
}

std::string properties_of(const SweepReport& report, std::uint32_t scenario) {
  std::string text;
  const auto add = [&](const std::string& name, const std::string& value) {
    text += fmt::format("      <property name=\"{}\" value=\"{}\"/>\n", xml(name), xml(value));
  };
  add("runs", std::to_string(report.summary->tallies()[scenario].runs));
  if (const auto seeds = requested_seeds(report)) add("requested", std::to_string(*seeds));
  for (const CheckCoverage& check : report.summary->checks(scenario)) {
    add("evaluated." + check.name, std::to_string(check.evaluated));
    if (!check.reason.empty()) add("not_evaluated_because." + check.name, check.reason);
  }
  for (const ServerTally& server : report.summary->servers(scenario)) {
    add("exits." + server.name, std::to_string(server.exits));
    add("fatal_signals." + server.name, std::to_string(server.fatal_signals));
  }
  return text;
}

Suite suite_of(const SweepReport& report, std::uint32_t scenario) {
  const SweepSummary& summary = *report.summary;
  const SweptScenario& swept = summary.scenarios()[scenario];
  Suite suite;
  add_failures(report, scenario, suite);
  for (const std::string& goal : unmet_goals(report, scenario)) {
    ++suite.failures;
    add_case(suite, swept.name, goal,
             outcome("failure", "sometimes", "no run satisfied this assertion", ""));
  }
  const std::string name = swept.expect_violates.empty()
                               ? "every seed ends as expected"
                               : "some seed violates " + swept.expect_violates;
  std::string inside;
  if (verdict_of(report, scenario) == Verdict::kUnknown) {
    ++suite.skipped;
    const RunRow* const row = summary.first_undecided(scenario);
    inside =
        outcome("skipped", "", "undecided",
                row == nullptr ? ""
                               : fmt::format("\n{}: {}\n{}\n", row->check, row->message,
                                             shareable_command(report, command_of(report, *row))));
  } else if (summary.verdict(scenario) == Verdict::kFail && suite.tests == 0) {
    ++suite.failures;
    inside = outcome("failure", "expect", "no seed violated it", "");
  }
  if (suite.tests == 0 || !inside.empty()) add_case(suite, swept.name, name, inside);
  for (const std::string& line : unmet_duty_lines(report, scenario)) {
    ++suite.skipped;
    add_case(suite, swept.name, line, outcome("skipped", "", "undecided", ""));
  }
  add_unfinished(report, scenario, suite);
  return suite;
}

}  // namespace

std::string sweep_junit(const SweepReport& report) {
  std::string suites;
  Suite all;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    const Suite suite = suite_of(report, i);
    all.tests += suite.tests;
    all.failures += suite.failures;
    all.errors += suite.errors;
    suites += fmt::format(
        "  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\">\n"
        "    <properties>\n{}    </properties>\n{}"
        "    <system-out>{}</system-out>\n  </testsuite>\n",
        xml(report.summary->scenarios()[i].name), suite.tests, suite.failures, suite.errors,
        suite.skipped, properties_of(report, i), suite.cases,
        xml(checks_text(report.summary->checks(i)) + servers_text(report.summary->servers(i)) +
            gap_section(report.summary->gaps(i)) + extent_text(report, i)));
  }
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"seedbed sweep\" tests=\"{}\" "
      "failures=\"{}\" errors=\"{}\" time=\"{:.3f}\">\n{}</testsuites>\n",
      all.tests, all.failures, all.errors, report.wall_s, suites);
}

}  // namespace seedbed::host
