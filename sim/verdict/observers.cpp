// The rules of the checks whose observer reports a violation, a doubt, or that it saw nothing.
#include "sim/verdict/notes.h"
#include "sim/verdict/rules.h"

namespace seedbed::verdict {

namespace {

Found observed_violation(const Case& c) {
  const std::vector<Violation>& found = c.evidence.observed.violations;
  return found.empty() ? Found{} : Finding{.message = {}, .violations = found};
}

Found nothing_observed(const Case& c) { return because(c.evidence.observed.why_vacuous); }

std::string describe_notes(Verdict verdict) {
  std::string text = "One of these holds.";
  for (const NoteType* type : kNoteTypes) {
    if (type->verdict == verdict)
      text.append(" `").append(type->name).append("`: ").append(type->about).append(".");
  }
  return text;
}

}  // namespace

std::vector<Rule> rules_of_engine_observers() {
  return rules_of_observers({
      {kAssert, "An assertion in the protocol's code failed."},
      {kTemporal, "Its condition did not hold, or not before its deadline.",
       "The run ended before it was decided."},
      {kNote, describe_notes(Verdict::kFail), describe_notes(Verdict::kUnknown)},
      {kUntested, "",
       "A check was not evaluated, although `check:` lists it, a key of the scenario promises it, "
       "or no other check of a real server's history was."},
  });
}

std::vector<Rule> rules_of_observers(const std::vector<ObservedCheck>& checks) {
  using enum Effect;
  std::vector<Rule> rules;
  for (const ObservedCheck& check : checks) {
    rules.push_back({check.name, "violation", kFail, observed_violation, check.fails});
    rules.push_back({check.name, "undecided", kUnknown, observed_doubt, check.is_unknown});
    rules.push_back(
        {check.name, "nothing examined", kNotChecked, nothing_observed, check.is_not_checked});
  }
  std::erase_if(rules, [](const Rule& rule) { return rule.text.empty(); });
  return rules;
}

}  // namespace seedbed::verdict
