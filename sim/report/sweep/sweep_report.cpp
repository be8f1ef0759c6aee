#include "sim/report/sweep/sweep_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utf8cpp/utf8.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/host/drivers/workers.h"
#include "sim/host/format.h"
#include "sim/report/gap_report.h"
#include "sim/report/masking.h"
#include "sim/report/sweep/experiment_report.h"

namespace seedbed::host {

namespace {

using Json = nlohmann::ordered_json;

std::string hex(std::uint64_t n) { return fmt::format("{:016x}", n); }

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    lines.push_back(text.substr(begin, end - begin));
    begin = end + 1;
  }
  return lines;
}

const SweptScenario& scenario_of(const SweepReport& report, const RunRow& row) {
  return report.summary->scenarios()[row.job.scenario];
}

Json gaps_json(const SweepReport& report) {
  Json list = Json::array();
  for (const ProtocolGaps& gaps : report.gaps) {
    Json entry{{"protocol", gaps.protocol}};
    for (std::size_t i = 0; i < kPartKinds.size(); ++i) {
      entry[std::string(kPartKinds[i].key)] = gaps.names[i];
    }
    list.push_back(std::move(entry));
  }
  return list.empty() ? Json(nullptr) : list;
}

Json checks_json(const std::vector<CheckCoverage>& checks) {
  Json list = Json::array();
  for (const CheckCoverage& check : checks) {
    list.push_back({{"name", check.name},
                    {"evaluated", check.evaluated},
                    {"not_evaluated", check.runs - check.evaluated},
                    {"reason", check.reason.empty() ? Json(nullptr) : Json(check.reason)}});
  }
  return list;
}

Json server_tallies_json(const std::vector<ServerTally>& servers) {
  Json list = Json::array();
  for (const ServerTally& s : servers) {
    list.push_back({{"node", s.name},
                    {"runs", s.runs},
                    {"runs_down_at_end", s.runs_down},
                    {"exits", s.exits},
                    {"fatal_signals", s.fatal_signals},
                    {"requests", s.requests},
                    {"served", s.served}});
  }
  return list;
}

Json undecided_json(const SweepReport& report, const RunRow* row) {
  if (row == nullptr) return nullptr;
  return {{"seed", row->job.seed},
          {"check", row->check},
          {"message", row->message},
          {"command", command_of(report, *row)}};
}

Json stragglers_json(const SweepReport& report) {
  Json list = Json::array();
  for (const Straggler& s : report.summary->stragglers()) {
    list.push_back({{"scenario", report.summary->scenarios()[s.job.scenario].name},
                    {"seed", s.job.seed},
                    {"wall_s", static_cast<double>(s.wall_us) / 1e6},
                    {"message", straggler_text(report, s)},
                    {"command", command_of(report, s.job)}});
  }
  return list;
}

}  // namespace

std::string of_scenario(const SweepReport& report, const RunRow& row) {
  if (report.summary->scenarios().size() == 1) return "";
  return " of " + scenario_of(report, row).name;
}

std::string_view status_of(const FailureGroup& group) {
  if (group.is_accepted) return "accepted";
  return group.unexpected == 0 ? "as expected" : group.is_known ? "known" : "";
}

ScenarioOptions options_of(const SweepReport& report, const RunRow& row) {
  const SweptScenario& scenario = scenario_of(report, row);
  ScenarioOptions options;
  options.file = scenario.file;
  options.settings = lines_of(scenario.settings);
  options.swarm = report.header->swarm;
  options.like = report.header->like;
  options.experiments = row.details.dealt;
  if (options.experiments.empty()) options.pilot = scenario.pilot;
  options.mutant = scenario.mutant;
  options.plugins = report.plugins;
  options.timeout = report.timeout;
  options.memory = report.memory;
  return options;
}

std::string command_of(const SweepReport& report, Job job) {
  RunRow row{.job = job};
  for (const Straggler& straggler : report.summary->stragglers()) {
    if (straggler.job == job) row.details.dealt = straggler.dealt;
  }
  return command_of(report, row);
}

std::string command_of(const SweepReport& report, const RunRow& row) {
  ScenarioOptions options = options_of(report, row);
  options.after = row.details.after;
  return row.check == kOutlivesCheck ? verify_command(options, row.job.seed)
                                     : repeat_command(options, row.job.seed);
}

bool has_real_servers(const SweepReport& report) {
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    if (!report.summary->servers(i).empty()) return true;
  }
  return false;
}

std::string shareable_command(const SweepReport& report, const std::string& command) {
  return has_real_servers(report) ? Masker().text(command) : command;
}

std::string like_command(const SweepReport& report, const FailureGroup& group) {
  if (!report.header->swarm || report.header->like) return "";
  return like_command(options_of(report, group.cheapest), group.cheapest.job.seed);
}

std::string utf8(std::string_view text) { return ::utf8::replace_invalid(text); }

std::vector<std::string> unmet_goals(const SweepReport& report, std::uint32_t scenario) {
  const SweepSummary& summary = *report.summary;
  std::vector<std::string> unmet;
  if (summary.verdict(scenario) != Verdict::kPass || report.header->shard.count > 1 ||
      report.interrupted || !summary.scenarios()[scenario].expect_violates.empty()) {
    return unmet;
  }
  for (const auto& [goal, is_met] : summary.goals(scenario)) {
    if (!is_met) unmet.push_back(goal);
  }
  return unmet;
}

std::vector<std::string> unmet_goal_lines(const SweepReport& report) {
  std::vector<std::string> lines;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    for (const std::string& goal : unmet_goals(report, i)) {
      lines.push_back(fmt::format("no run{} satisfied the assertion '{}'",
                                  of_scenario(report, RunRow{.job = {0, i}}), goal));
    }
  }
  return lines;
}

std::vector<std::string> unmet_duty_lines(const SweepReport& report,
                                          std::optional<std::uint32_t> scenario) {
  const SweepSummary& summary = *report.summary;
  std::vector<std::string> lines;
  for (std::uint32_t i = 0; i < summary.scenarios().size() && report.header->shard.count <= 1;
       ++i) {
    if (i != scenario.value_or(i) || summary.verdict(i) == Verdict::kFail ||
        !summary.scenarios()[i].expect_violates.empty()) {
      continue;
    }
    const auto has_passed = [](const auto& row) {
      return row.second.outcome == ExperimentRecord::Outcome::kPassed;
    };
    if (const Tally& tally = summary.tallies()[i]; tally.expected > 0 && tally.pass == 0 &&
        std::ranges::none_of(summary.outcomes(i), has_passed)) {
      lines.push_back(fmt::format("no run{} has got past the accepted failures (try more seeds)",
                                  of_scenario(report, RunRow{.job = {0, i}})));
    }
    const std::string& check = summary.scenarios()[i].journal.pilot_failure;
    const auto is_of_pilot = [&](const FailureGroup* group) {
      return group->parts.contains(i) && group->first().check == check;
    };
    if (!check.empty() && std::ranges::none_of(summary.groups(), is_of_pilot)) {
      lines.push_back(fmt::format(
          "no run{} has reproduced the failure of `{}` in the pilot run (try more seeds)",
          of_scenario(report, RunRow{.job = {0, i}}), check));
    }
    if (const std::string& doubt = summary.scenarios()[i].journal.doubt; !doubt.empty())
      lines.push_back(
          fmt::format("no run{} has {}", of_scenario(report, RunRow{.job = {0, i}}), doubt));
    if (report.until_tried && untried_experiments(summary, i) > 0) {
      lines.push_back(fmt::format("no run{} has tried {} of the experiments (allow more time)",
                                  of_scenario(report, RunRow{.job = {0, i}}),
                                  untried_experiments(summary, i)));
    }
    for (const auto& [what, why] : summary.duties(i)) {
      if (why.empty()) continue;
      lines.push_back(fmt::format("no run{} has {} ({})",
                                  of_scenario(report, RunRow{.job = {0, i}}), what, why));
    }
  }
  return lines;
}

std::vector<SweepWarning> warnings_of(const SweepReport& report) {
  std::vector<SweepWarning> warnings;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    for (const auto& [shape, row] : report.summary->warnings(i))
      warnings.push_back({row.details.warnings.at(shape), command_of(report, row)});
  }
  return warnings;
}

std::vector<std::string> experiment_lines(const SweepReport& report) {
  std::vector<std::string> lines;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    std::ranges::move(experiment_lines(*report.summary, i), std::back_inserter(lines));
  }
  return lines;
}

Verdict verdict_of(const SweepReport& report, std::optional<std::uint32_t> scenario) {
  const SweepSummary& summary = *report.summary;
  if (!(scenario ? unmet_goals(report, *scenario) : unmet_goal_lines(report)).empty()) {
    return Verdict::kFail;
  }
  const bool cut_short =
      report.interrupted &&
      (report.until_tried || (report.bounded && summary.total().runs < report.total));
  const bool is_open = cut_short || !unmet_duty_lines(report, scenario).empty();
  return worse(scenario ? summary.verdict(*scenario) : summary.verdict(),
               is_open ? Verdict::kUnknown : Verdict::kPass);
}

std::optional<std::uint64_t> requested_seeds(const SweepReport& report) {
  if (!report.bounded) return std::nullopt;
  return report.total / report.summary->scenarios().size();
}

std::string extent_text(const SweepReport& report, std::optional<std::uint32_t> scenario) {
  const std::vector<Tally>& tallies = report.summary->tallies();
  const std::uint64_t ran =
      scenario ? tallies[*scenario].runs : std::ranges::min(tallies, {}, &Tally::runs).runs;
  const std::optional<std::uint64_t> requested = requested_seeds(report);
  if (!requested) return report.budgeted ? count_of(ran, "seed") + " ran within the budget" : "";
  if (ran >= *requested) return "";
  return fmt::format("{} of {} requested seeds ran", grouped(ran), grouped(*requested));
}

std::string straggler_text(const SweepReport& report, const Straggler& straggler) {
  const auto time = [](std::uint64_t us) {
    return brief(Duration(static_cast<std::int64_t>(us) * 1000));
  };
  return fmt::format("seed {}{} was stopped after {}; {}", straggler.job.seed,
                     of_scenario(report, RunRow{.job = straggler.job}), time(straggler.wall_us),
                     straggler.usual_us == 0
                         ? "no other seed had finished"
                         : fmt::format("other seeds took {} on average", time(straggler.usual_us)));
}

std::string checks_text(const std::vector<CheckCoverage>& checks) {
  std::vector<std::string_view> always;
  std::vector<CheckCoverage> rest;  // Checks with the same figures and reason share a line.
  for (const CheckCoverage& check : checks) {
    const auto alike = std::ranges::find_if(rest, [&](const CheckCoverage& other) {
      return other.evaluated == check.evaluated && other.runs == check.runs &&
             other.reason == check.reason;
    });
    if (check.evaluated == check.runs) {
      always.push_back(check.name);
    } else if (alike == rest.end()) {
      rest.push_back(check);
    } else {
      alike->name += ", " + check.name;
    }
  }
  std::string others;
  for (const CheckCoverage& check : rest) {
    others +=
        fmt::format("checked in {} of {}: {} (most common reason: {})\n", grouped(check.evaluated),
                    count_of(check.runs, "run"), check.name, check.reason);
  }
  if (always.empty()) return others;
  return fmt::format("checked in every run: {}\n{}", fmt::join(always, ", "), others);
}

std::string servers_text(const std::vector<ServerTally>& servers) {
  // Only adapters count their requests.
  const bool has_requests = std::ranges::any_of(servers, &ServerTally::requests);
  std::string text;
  for (const ServerTally& s : servers) {
    if (has_requests) {
      text += fmt::format("server {}: served {} of {}; {}", s.name, grouped(s.served),
                          count_of(s.requests, "request"), count_of(s.exits, "exit"));
    } else if (s.exits + s.fatal_signals + s.runs_down > 0) {
      text += fmt::format("server {}: {}", s.name, count_of(s.exits, "exit"));
    } else {
      continue;
    }
    if (s.fatal_signals > 0) text += "; " + count_of(s.fatal_signals, "fatal signal");
    if (s.runs_down > 0) {
      text += fmt::format("; down after {} of {}", grouped(s.runs_down), count_of(s.runs, "run"));
    }
    text += '\n';
  }
  return text;
}

static void add_coverage_and_notes(const SweepReport& report, Json& json) {
  json["checks"] = checks_json(report.summary->checks());
  json["gaps"] = gap_list_json(report.summary->gaps());
  json["not_exercised"] = gaps_json(report);
  for (const auto& [message, command] : warnings_of(report))
    json["notes"].push_back({{"message", message}, {"command", command}});
}

static Json scenarios_json(const SweepReport& report) {
  Json scenarios = Json::array();
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    const SweptScenario& s = report.summary->scenarios()[i];
    const Tally& t = report.summary->tallies()[i];
    scenarios.push_back(
        {{"name", s.name},
         {"file", s.file},
         {"runs", t.runs},
         {"pass", t.pass},
         {"fail", t.fail},
         {"unknown", t.unknown},
         {"expect_violates", s.expect_violates.empty() ? Json(nullptr) : Json(s.expect_violates)},
         {"verdict", name_of(verdict_of(report, i))},
         {"checks", checks_json(report.summary->checks(i))},
         {"servers", server_tallies_json(report.summary->servers(i))},
         {"gaps", gap_list_json(report.summary->gaps(i))},
         {"unsatisfied_assertions", unmet_goals(report, i)},
         {"experiments", strikes_json(*report.summary, i)},
         {"search", search_json(*report.summary, i)},
         {"unmet_duties", unmet_duty_lines(report, i)},
         {"first_undecided", undecided_json(report, report.summary->first_undecided(i))}});
  }
  return scenarios;
}

/// A message may hold bytes of a protocol that are no text, which this replaces.
std::string sweep_json(const SweepReport& report) {
  const Tally total = report.summary->total();
  Json json{{"runs", total.runs},
            {"pass", total.pass},
            {"fail", total.fail},
            {"unknown", total.unknown},
            {"crash", total.crash},
            {"timeout", total.timeout},
            {"memory", total.memory},
            {"tiny_worlds", total.tiny_worlds},
            {"seeds_per_s", static_cast<double>(report.here) / std::max(report.wall_s, 1e-6)},
            {"wall_s", report.wall_s},
            {"verdict", name_of(verdict_of(report))},
            {"complete", report.bounded && total.runs >= report.total},
            {"interrupted", report.interrupted}};
  json["seeds"] = {{"first", report.header->seeds.first}, {"last", report.header->seeds.last}};
  json["requested_runs"] = report.bounded ? Json(report.total) : Json(nullptr);
  json["shard"] = {{"index", report.header->shard.index}, {"count", report.header->shard.count}};
  if (!report.missing.empty()) json["missing"] = report.missing;
  json["out"] = report.out.empty() ? Json(nullptr) : Json(report.out);
  json["scenarios"] = scenarios_json(report);
  add_coverage_and_notes(report, json);
  json["like"] = report.header->like ? Json(*report.header->like) : Json(nullptr);
  json["stragglers"] = stragglers_json(report);
  json["failures"] = Json::array();
  for (const FailureGroup* group : report.summary->groups()) {
    const RunRow& first = group->first();
    const std::string like = like_command(report, *group);
    Json experiments = Json::array();
    for (const auto& [name, row] : group->experiments)
      experiments.push_back({{"name", name}, {"command", command_of(report, row)}});
    json["failures"].push_back({{"scenario", scenario_of(report, first).name},
                                {"seed", first.job.seed},
                                {"check", first.check},
                                {"fingerprint", hex(first.fingerprint.value_or(0))},
                                {"message", first.message},
                                {"count", group->count},
                                {"lines", group->lines},
                                {"experiments", experiments},
                                {"verdict", name_of(first.ending)},
                                {"expected", group->unexpected == 0},
                                {"known", group->is_known},
                                {"accepted", group->is_accepted},
                                {"settings", lines_of(first.settings)},
                                {"cheapest",
                                 {{"scenario", scenario_of(report, group->cheapest).name},
                                  {"seed", group->cheapest.job.seed},
                                  {"events", group->cheapest.events},
                                  {"message", group->cheapest.message},
                                  {"command", command_of(report, group->cheapest)},
                                  {"like_command", like.empty() ? Json(nullptr) : Json(like)}}},
                                {"command", command_of(report, first)}});
  }
  return json.dump(2, ' ', false, Json::error_handler_t::replace);
}

int exit_code_of(const SweepReport& report) {
  if (report.interrupted) return kInterrupted;
  switch (verdict_of(report)) {
    case Verdict::kPass: return kAsExpected;
    case Verdict::kFail: return kNotAsExpected;
    case Verdict::kUnknown: break;
  }
  return kUndecided;
}

}  // namespace seedbed::host
