// Explains the rules of sim/verdict.
#pragma once

#include <fmt/format.h>

#include <map>
#include <string>
#include <string_view>

#include "sim/programs/verdict/program_rules.h"
#include "sim/verdict/notes.h"
#include "tools/cli/help/catalogue.h"

namespace seedbed::cli {

/// Returns "" for a check that the table does not decide.
inline std::string explain_rules(std::string_view check) {
  std::string text;
  for (const verdict::Rule& rule : verdict::rules()) {
    if (rule.check != check) continue;
    text += fmt::format("  {} ({})\n      {}\n", rule.name, name_of(rule.effect), rule.text);
  }
  return text.empty() ? ""
                      : "\nThe first rule that matches decides. If none does, it passes.\n" + text;
}

/// Returns tools/guides/checks.md.
inline std::string reference_of_checks() {
  const std::map<std::string_view, std::string_view> kinds = {
      {verdict::kSdkAssertion,
       "These rules decide each assertion that a program makes through an SDK."},
      {verdict::kHistory,
       "These rules decide each check of the clients' history, such as `linearizable`."},
      {verdict::kInvariant, "These rules decide each invariant of a protocol model."},
      {verdict::kNote,
       "A note that reports bad news becomes a check with the name of its type, unless `allow` "
       "lists that type or another check has failed."},
      {verdict::kRecoveryOfCommands, "These rules decide `recovery` for the workload `commands`."},
      {verdict::kSchedule, "Each step of a written `schedule` can be taken."},
      {verdict::kSimulation, "Real programs do only what Seedbed simulates."},
      {verdict::kTemporal, "These rules decide each temporal property under `check:`."},
      {verdict::kTestCommand, "These rules decide each of your own test commands."},
      {verdict::kUntested, "This rule applies to any check that would be listed as not checked."}};
  std::map<std::string_view, std::string> tables;
  for (const verdict::Rule& rule : verdict::rules())
    tables[rule.check] +=
        fmt::format("| {} | {} | {} |\n", rule.name, name_of(rule.effect), rule.text);
  std::string page =
      "# Checks\n\n`seedbed schema --checks` generates this page. The first rule of a check that "
      "matches decides it. If none does, the check passes.\n[How a verdict is "
      "reached](verdicts.md) explains the terms.\n";
  for (const auto& [check, rows] : tables) {
    page += fmt::format("\n## {}\n\n", check);
    const auto info = std::ranges::find(general_checks(), check, &CheckInfo::name);
    if (info != general_checks().end()) page += fmt::format("{}\n\n", info->about);
    else page += fmt::format("{}\n\n", kinds.at(check));
    page += "| Rule | Result | When it matches |\n|---|---|---|\n" + rows;
  }
  return page;
}

}  // namespace seedbed::cli
