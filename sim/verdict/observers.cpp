// The rules of the checks whose observer reports a violation, a doubt, or that it saw nothing.
#include "sim/verdict/notes.h"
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

ObservedCheck check_of_deliveries(std::string_view name, bool must_be_single) {
  ObservedCheck check = {name, "One of these holds for some round.", "One of these holds.",
                         kUnfinished};
  for (const auto& rule : kDeliveryRules) {
    if (must_be_single || !rule.needs_single)
      (rule.fails ? check.fails : check.is_unknown).append(" ").append(rule.text);
  }
  check.fails +=
      " With `workload.key_conflicts: forbid`, one idempotency key came with two bodies.";
  check.is_unknown += " That has happened without `workload.key_conflicts`.";
  if (must_be_single)
    check.is_unknown += " Different calls of one route count, but belong to no round.";
  return check;
}

std::string describe_notes(Verdict verdict) {
  std::string text = "One of these holds.";
  for (const NoteType* type : kNoteTypes) {
    if (type->verdict == verdict)
      text.append(" `").append(type->name).append("`: ").append(type->about).append(".");
  }
  return text;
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
       "It has never exited, although it exceeded `workload.timeout` or ran for half as long as "
       "the drivers. Or the command of `with.test` did not end within `duration`, more than half "
       "of which its threads were held.",
       kUnfinished},
      {"first-request",
       "Before any fault, no round was accepted and read back within `workload.within`.",
       "A round was redirected to a page of `login`, and neither `workload.logged_out` nor "
       "`verify` tells whether that is a success.",
       kUnfinished},
      {"request",
       "The client could not carry out a round. A round that the service refuses is no failure.",
       "", kUnfinished},
      {"last-request", "After the faults, no round was accepted within `workload.within`.", "",
       kUnfinished},
      {"read-back",
       "After `workload.within`, an assertion of `verify` does not hold for some round at some "
       "instance, or a text with its identifier is gone. Or the effect of a refusable request "
       "shows "
       "after its refusal, or an instance that may not be a standby does not serve. Outside JSON, "
       "a value needs 3 characters to be recognised, and the order of up to 20 values is compared.",
       "A request without assertions shows a round in other fields than at first, or `verify` "
       "answers alike before and after a round. Or a failure depends on `workload.refusable`, on "
       "`workload.standbys`, on `workload.logged_out`, on whether a list has pages, or on a "
       "request whose outcome is unknown.",
       kUnfinished},
      check_of_deliveries("exactly-once", true),
      check_of_deliveries("at-least-once", false),
      {kLeaks,
       "A resource grew by at least one for every four faults in each batch of a fault with "
       "`times` and `confirm`, and does not grow without faults. `times` is one batch and "
       "`confirm` is two. After each of these keys, the count stayed during 65s of load.",
       "",
       "No such fault was repeated to its end, or a suspected leak could not be confirmed. A "
       "series also ends if fewer than 10 requests come before a pause of 12s."},
      {kInterleavings,
       "Two interleaved routes of `workload.serializable` had an outcome that neither serial order "
       "has. It recurred in 3 further trials, which wait for 1.5s before they read back.",
       "The faults ended during the comparison, or the orders could not be compared.",
       "No two such routes were interleaved."},
      {kNoDeadlock,
       "Threads wait for each other's locks in a cycle, without a timeout, for 1s. Any thread may "
       "release a semaphore or a lock of Python, so that time is 30s unless the same code has been "
       "seen to release its own lock.",
       "", "No thread was switched at a lock."},
      {kNote, describe_notes(Verdict::kFail), describe_notes(Verdict::kUnknown)},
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
