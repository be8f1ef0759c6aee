// The rules of the checks whose observer reports a violation, a doubt, or that it saw nothing.
#include "sim/verdict/rounds.h"
#include "sim/verdict/rules.h"

namespace seedbed::verdict {

namespace {

/// Says when each effect follows. A check has no rule for an empty text.
struct ObservedCheck {
  std::string_view name;
  std::string fails, is_unknown = {}, is_not_checked = {};
};

Found observed_violation(const Case& c) {
  const std::vector<Violation>& found = c.evidence.observed.violations;
  return found.empty() ? Found{} : Finding{.message = {}, .violations = found};
}

Found nothing_observed(const Case& c) { return because(c.evidence.observed.why_vacuous); }

constexpr const char* kUnfinished =
    "Its command was not started, or was killed before it finished.";

ObservedCheck check_of_rounds(std::string_view name, const auto& rules,
                              std::string_view other_doubt) {
  ObservedCheck check = {name, "One of these holds for some round.", "One of these holds.",
                         kUnfinished};
  for (const auto& rule : rules) {
    if (name != "at-least-once" || (rule.name != "duplicate" && rule.name != "batch"))
      (rule.fails ? check.fails : check.is_unknown).append(" ").append(rule.text);
  }
  check.is_unknown += other_doubt;
  return check;
}

std::vector<ObservedCheck> observed_checks() {
  return {
      {kAssert, "An assertion in the protocol's code failed."},
      {kTemporal, "Its condition did not hold, or not before its deadline.",
       "The run ended before it was decided."},
      {kSdkAssertion, "A program has reported through an SDK that it does not hold.", "",
       "It was not reached, or was never true. A sweep requires one run that satisfies it."},
      {kTestCommand,
       "It exited with a code other than 0, or exceeded `workload.timeout`. A driver may exceed "
       "that if a disturbance explains it.",
       "", kUnfinished},
      {"first-request",
       "Before any fault, no round was accepted and read back within `workload.within`.", "",
       kUnfinished},
      {"request",
       "The client could not carry out a round. A round that the service refuses is no failure.",
       "", kUnfinished},
      {"last-request", "After the faults, no round was accepted within `workload.within`.", "",
       kUnfinished},
      check_of_rounds("read-back", kReadBackRules,
                      " The steps of `verify` cannot show the effect of a request."),
      check_of_rounds("exactly-once", kDeliveryRules, ""),
      check_of_rounds("at-least-once", kDeliveryRules, ""),
      {kLeaks,
       "A resource grew by at least one for every four faults in each batch of a fault with "
       "`times` and `confirm`, and does not grow without faults.",
       "", "No such fault was repeated to its end, or a suspected leak could not be confirmed."},
      {kInterleavings,
       "Two interleaved routes of `workload.serializable` had an outcome that neither serial order "
       "has.",
       "The faults ended during the comparison, or the orders could not be compared.",
       "No two such routes were interleaved."},
      {kNoDeadlock, "Threads wait for each other's locks in a cycle, without a timeout.", "",
       "No thread was switched at a lock."},
      {kUntested, "",
       "A check was not evaluated, although `check:` lists it, a key of the scenario promises it, "
       "or no other check of a real server's history was."},
  };
}

}  // namespace

std::vector<Rule> rules_of_observers() {
  using enum Effect;
  std::vector<Rule> rules;
  for (const ObservedCheck& check : observed_checks()) {
    rules.push_back({check.name, "violation", kFail, observed_violation, check.fails});
    rules.push_back({check.name, "undecided", kUnknown, observed_doubt, check.is_unknown});
    rules.push_back(
        {check.name, "nothing examined", kNotChecked, nothing_observed, check.is_not_checked});
  }
  std::erase_if(rules, [](const Rule& rule) { return rule.text.empty(); });
  return rules;
}

}  // namespace seedbed::verdict
