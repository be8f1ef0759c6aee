#include "tools/cli/text/verdict_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "sim/base/text.h"
#include "sim/run/evaluation/checks.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/timeline.h"

namespace seedbed::cli {

std::string render_not_checked(std::vector<NotChecked> checks, std::size_t most_names) {
  constexpr std::size_t kWidth = 80;
  const std::string indent(15, ' ');
  std::string text;
  while (!checks.empty()) {
    const std::string reason = checks.front().reason;
    std::vector<std::string> names;
    for (const NotChecked& check : checks) {
      if (check.reason == reason) names.push_back(shown(check.name));
    }
    std::erase_if(checks, [&](const NotChecked& check) { return check.reason == reason; });
    if (names.size() > most_names) names = {count_of(names.size(), "check")};
    const std::string entry = fmt::format("{}: {}", fmt::join(names, ", "), shown(reason));
    text += "  " + styled(Style::kDim, "not checked") + " ";
    std::size_t column = indent.size() - 1;
    for (std::size_t begin = 0; begin < entry.size();) {
      const std::string word = entry.substr(begin, entry.find(' ', begin) - begin);
      const bool wraps = begin > 0 && column + 1 + word.size() > kWidth;
      text += (wraps ? "\n" + indent : " ") + word;
      column = (wraps ? indent.size() : column + 1) + word.size();
      begin += word.size() + 1;
    }
    text += '\n';
  }
  return text;
}

std::string render_check(const Run& run, const CheckResult& check) {
  std::string text =
      fmt::format("  {}  {}", styled(check.verdict, fmt::format("{:<7}", name_of(check.verdict))),
                  shown(check.name));
  if (!check.note.empty()) text += styled(Style::kDim, "  " + shown(check.note));
  text += '\n';
  for (const Violation& v : check.violations) {
    const std::string where =
        v.nodes.empty() ? "" : ", on " + join_names(v.nodes, run.world().names());
    std::string message;
    for (const char c : shown(v.message))
      message += c == '\n' ? "\n           " : std::string(1, c);
    text += fmt::format("           at {}, event {}{}:\n           {}\n", to_text(v.at),
                        grouped(v.event), where, message);
  }
  return text;
}

std::string render_checks(const Run& run, const Result& result) {
  std::string text;
  for (const CheckResult& check : result.checks) text += render_check(run, check);
  return text + render_not_checked(result.not_checked);
}

std::string remark_on_turned_off(const std::vector<std::string>& checks) {
  return shown(fmt::format("`check:` has turned off {}", fmt::join(checks, ", ")));
}

std::string render_summary(const Run& run, const Result& r) {
  std::string text = styled(r.verdict, r.verdict == Verdict::kPass   ? "PASS"
                                       : r.verdict == Verdict::kFail ? "FAIL"
                                                                     : "UNKNOWN");
  if (r.first_violation) {
    text += fmt::format("  {} at {}", r.first_violation->check, to_text(r.first_violation->at));
  }
  std::vector<std::string> turned_off;
  for (const NotChecked& check : r.not_checked) {
    if (check.reason == kNotListedReason) turned_off.push_back(check.name);
  }
  if (r.verdict == Verdict::kPass && r.as_expected && !turned_off.empty())
    text += "  " + remark_on_turned_off(turned_off);
  const std::vector<std::string> wanted = run.scenario().expected_violations;
  if (wanted.empty()) return text;
  if (r.as_expected) return text + ", as expected";
  std::vector<std::string> missing = wanted;
  std::erase_if(missing, [&](const std::string& name) {
    const auto check = std::ranges::find(r.checks, name, &CheckResult::name);
    return check != r.checks.end() && check->verdict == Verdict::kFail;
  });
  return text + fmt::format(", but the scenario expects {}a violation of {}",
                            missing.empty() ? "only " : "",
                            fmt::join(missing.empty() ? wanted : missing, " and of "));
}

}  // namespace seedbed::cli
