#include "sim/explore/run_details.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/explore/promise_duties.h"
#include "sim/protocol/gap_names.h"
#include "sim/run/evaluation/idle_faults.h"
#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed {

/// A record separates facts by newlines, and the texts of a fact by tabs.
static std::string one_line(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return text;
}

ServerTally& ServerTally::operator+=(const ServerTally& other) {
  runs += other.runs;
  runs_down += other.runs_down;
  exits += other.exits;
  fatal_signals += other.fatal_signals;
  requests += other.requests;
  served += other.served;
  return *this;
}

RunDetails details_of(const Result& result) {
  RunDetails details;
  details.gaps = result.gaps;
  details.goals.insert(result.goals.begin(), result.goals.end());
  for (const auto& [shape, text] : result.warnings)
    details.warnings.emplace(one_line(shape), one_line(text));
  if (result.first_violation) {
    details.has_other_violations = !result.as_expected;
    details.is_message_storm = result.first_violation->is_message_storm;
  }
  for (const CheckResult& check : result.checks) {
    details.is_overload |= std::ranges::contains(check.violations, detail::Liveness::kMetastable,
                                                 &Violation::liveness);
    for (const Violation& violation : check.violations) {
      if (!violation.shape.contains('\n')) continue;
      Violation symptom = violation;
      symptom.shape.resize(symptom.shape.find('\n'));
      details.symptoms[violation.fingerprint()] = symptom.fingerprint();
    }
  }
  for (const ServerStatus& server : result.servers) {
    const bool is_down = !server.is_running && !server.is_removed && !server.has_completed;
    details.servers.push_back(
        {.name = server.name.empty() ? node_name(server.node, server.node.value) : server.name,
         .runs = 1,
         .runs_down = is_down ? 1U : 0U,
         .exits = server.exits,
         .fatal_signals = server.fatal_signals,
         .requests = server.requests,
         .served = server.served});
  }
  return details;
}

void add_chaos_entries(RunDetails& details, const Run& run, const Result& result, bool is_swarm,
                       const Scenario* searched) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::set<std::uint64_t> idle;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].is_generated) continue;
    const bool is_applied =
        run.chaos().took_effect(i) && detail::why_entry_is_incomplete(run, i).empty();
    (is_applied ? details.applied_entries : idle).insert(hash_text(plan[i].text));
  }
  // Of several entries with the same text, all must take effect.
  for (const std::uint64_t entry : idle) details.applied_entries.erase(entry);
  // Idle entries explain nothing but an unknown `progress`.
  std::set<std::string> excusable = {idle.empty() ? "" : "progress"};
  const auto is_unknown = [&](const std::string& name) {
    const auto check = std::ranges::find(result.checks, name, &CheckResult::name);
    return check != result.checks.end() && check->verdict == Verdict::kUnknown;
  };
  if (!is_unknown("progress")) idle.clear();
  auto duties = detail::runtime_of(run.scenario()).duties(run, is_swarm);
  std::ranges::move(detail::promise_duties(run, result, searched), std::back_inserter(duties));
  for (const verdict::DeclaredDuty& duty : duties) {
    details.duties.emplace(one_line(duty.what), one_line(duty.why_unmet));
    if (duty.why_unmet.empty()) {
      details.applied_entries.insert(hash_text(duty.what));
    } else if (is_unknown(duty.check)) {
      idle.insert(hash_text(duty.what));
      excusable.insert(duty.check);
    }
  }
  const auto is_excusable = [&](const CheckResult& check) {
    return check.verdict == Verdict::kPass || excusable.contains(check.name);
  };
  if (result.verdict == Verdict::kUnknown && std::ranges::all_of(result.checks, is_excusable)) {
    details.idle_entries = std::move(idle);
  }
}

void add_later_failures(RunDetails& details, const Scenario& scenario, const Result& result) {
  constexpr std::size_t kLongestMessage = 2'000;
  if (!result.first_violation || scenario.expects_violation_of(result.first_violation->check) ||
      result.as_expected) {
    return;
  }
  for (const CheckResult& check : result.checks) {
    if (check.violations.empty() || check.name == result.first_violation->check ||
        scenario.expects_violation_of(check.name)) {
      continue;
    }
    const Violation& violation = check.violations.front();
    details.later_failures.push_back({violation.fingerprint(), one_line(check.name),
                                      violation.message.substr(0, kLongestMessage)});
  }
}

std::string record_of(const RunDetails& details) {
  std::string record;
  if (details.has_other_violations) record += "other_violations\n";
  if (details.is_message_storm) record += "message_storm\n";
  if (details.lacks_a_draw) record += "lacks_a_draw\n";
  if (details.tiny_worlds > 0) record += fmt::format("tiny_worlds {}\n", details.tiny_worlds);
  if (details.tiny_seed) record += fmt::format("tiny_seed {}\n", *details.tiny_seed);
  if (!details.after.empty()) record += fmt::format("after {}\n", details.after);
  if (details.is_overload) record += "overload\n";
  if (details.longest_hold > Duration{})
    record += fmt::format("longest_hold {}\n", details.longest_hold.count());
  for (const auto& [print, symptom] : details.symptoms)
    record += fmt::format("symptom {} {}\n", print, symptom);
  for (const std::string& fault : details.faults) record += "fault " + one_line(fault) + '\n';
  for (const std::string& line : details.lines) record += "line " + one_line(line) + '\n';
  for (const auto entry : details.applied_entries) record += fmt::format("applied {}\n", entry);
  for (const auto entry : details.idle_entries) record += fmt::format("idle {}\n", entry);
  for (const ServerTally& s : details.servers) {
    record += fmt::format("server {} {} {} {} {} {} {}\n", s.name, s.runs, s.runs_down, s.exits,
                          s.fatal_signals, s.requests, s.served);
  }
  for (const auto& [goal, is_met] : details.goals) {
    record += fmt::format("{} {}\n", is_met ? "met" : "unmet", goal);
  }
  for (const auto& [what, why] : details.duties) record += fmt::format("duty {}\t{}\n", what, why);
  for (const std::string& experiment : details.dealt)
    record += "dealt " + one_line(experiment) + '\n';
  for (const auto& [shape, text] : details.warnings)
    record += fmt::format("warning {}\t{}\n", shape, text);
  record += encode_experiments(details.outcomes);
  for (LaterFailure later : details.later_failures) {
    std::ranges::replace(later.message, '\n', '\v');
    record += fmt::format("later {} {}\t{}\n", later.fingerprint, later.check, later.message);
  }
  for (const GapKindInfo& kind : kGapKinds) {
    for (std::string& name : gap_names(details.gaps, kind.kind)) {
      std::ranges::replace(name, '\n', ' ');
      record += fmt::format("{} {}\n", kind.key, name);
    }
  }
  return record;
}

RunDetails parse_details(std::string_view record) {
  RunDetails details;
  if (record.empty()) return details;
  details.outcomes = decode_experiments(record);
  std::istringstream lines{std::string(record)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream in(line);
    std::string key;
    in >> key;
    std::uint64_t entry = 0;
    details.has_other_violations |= key == "other_violations";
    details.is_message_storm |= key == "message_storm";
    details.lacks_a_draw |= key == "lacks_a_draw";
    details.is_overload |= key == "overload";
    if (std::int64_t length = 0; key == "longest_hold" && in >> length)
      details.longest_hold = Duration(length);
    if (key == "symptom" && in >> entry) in >> details.symptoms[entry];
    if (std::string fault; key == "fault" && std::getline(in.ignore(), fault))
      details.faults.insert(std::move(fault));
    if (key == "line") std::getline(in.ignore(), details.lines.emplace_back());
    if (key == "after") in >> details.after;
    if (key == "tiny_worlds") in >> details.tiny_worlds;
    if (key == "tiny_seed" && in >> entry) details.tiny_seed = entry;
    if (key == "applied" && in >> entry) details.applied_entries.insert(entry);
    if (key == "idle" && in >> entry) details.idle_entries.insert(entry);
    for (const GapKindInfo& kind : kGapKinds) {
      if (std::string name; key == kind.key && std::getline(in.ignore(), name)) {
        details.gaps.push_back({kind.kind, std::move(name)});
      }
    }
    if (std::string goal; (key == "met" || key == "unmet") && std::getline(in.ignore(), goal)) {
      details.goals[goal] = key == "met";
    }
    if (std::string what; key == "duty" && std::getline(in.ignore(), what, '\t')) {
      std::getline(in, details.duties[what]);
    }
    if (std::string shape; key == "warning" && std::getline(in.ignore(), shape, '\t'))
      std::getline(in, details.warnings[shape]);
    if (key == "dealt") std::getline(in.ignore(), details.dealt.emplace_back());
    if (key == "later" && in >> entry) {
      LaterFailure& later = details.later_failures.emplace_back(LaterFailure{entry, "", ""});
      std::getline(std::getline(in.ignore(), later.check, '\t'), later.message);
      std::ranges::replace(later.message, '\v', '\n');
    }
    if (key != "server") continue;
    ServerTally& s = details.servers.emplace_back();
    in >> s.name >> s.runs >> s.runs_down >> s.exits >> s.fatal_signals >> s.requests >> s.served;
  }
  return details;
}

}  // namespace seedbed
