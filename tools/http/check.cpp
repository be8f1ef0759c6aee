// The checks `exactly-once` and `at-least-once`.
#include <cstdio>
#include <sstream>
#include <thread>

#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/arrivals.h"
#include "tools/http/connection.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

constexpr std::chrono::seconds kPause{1};

std::vector<std::string> lines_in(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

struct Findings {
  std::string missing, surplus, doubt;
  bool is_waiting = false;  // An accepted identifier may still arrive.
  std::vector<std::string> guesses;
};

std::string doubt_text(std::string_view rule, const std::string& identifier,
                       const std::string& target, const Arrival& arrival) {
  if (rule == "longer path") {
    return identifier + " came only with " + arrival.longer_path + "; write `" + target +
           "/*` if that counts, or `" + target + kEndOfPath + "` if it does not";
  }
  if (rule == "batch") {
    return "one request to " + target + " repeats " + identifier +
           "; set `workload.batches` to `always` if that is a duplicate, or to `never` if it lists "
           "the parts of one order";
  }
  if (rule == "unstated key" && arrival.possible_key.empty()) {
    return identifier + " has reached " + target +
           " again, but in another field; add `identifier_field: " + arrival.own_field +
           "` to `workload`, or list there all fields that count";
  }
  if (rule == "unstated key") {
    const std::string& field = arrival.possible_key;
    return identifier + " has reached " + target + " again with the same `" + field +
           "`; add `idempotency_key: " + field +
           "` to `workload` if the provider ignores such a call, or else `idempotency_key: none`";
  }
  const std::string call = arrival.indirect_call + " to " + target.substr(0, target.find(' '));
  if (arrival.has_issued_number) {
    return call + " names " + identifier +
           " only by the stub's own number; add `identifier_field: " + arrival.indirect_field +
           "` to `workload` if that is the call that counts, or else name the field of the one "
           "that does";
  }
  return call + " has " + identifier + " only in `" + arrival.indirect_field +
         "`; add `identifier_field: " + arrival.first_field +
         "` to `workload`, or name another field that must hold it. If that place is enough, add "
         "`identifier_field: " +
         arrival.indirect_field + "`";
}

void add_finding(const verdict::RoundRule<verdict::Delivery>& rule, const std::string& identifier,
                 const std::string& target, const Arrival& arrival, const std::string& refusal,
                 const Arrivals& arrivals, const CallRules& rules, Findings& found) {
  found.is_waiting |= arrival.most == 0;
  if (rule.name == "unreadable") {
    found.doubt = "Seedbed cannot observe whether " + identifier + " has reached " + target +
                  ", because it reads no identifier in " + arrivals.unreadable +
                  "; if those calls do not count, name those that do in `workload." +
                  (rules.must_be_single ? "exactly_once`" : "at_least_once`") +
                  ", or their field in `workload.identifier_field`";
  } else if (!rule.fails) {
    found.doubt = doubt_text(rule.name, identifier, target, arrival);
  } else if (rule.name == "refused") {
    found.surplus = "refused: " + identifier + " has reached " + target + ", although " + refusal;
  } else if (rule.name == "duplicate") {
    found.surplus =
        "duplicate: " + identifier + " has reached " + target +
        (arrival.least == 2 ? " twice" : " " + std::to_string(arrival.least) + " times");
    if (arrival.is_batched) found.surplus += "; one request repeats it (see `workload.batches`)";
    else if (rules.key_fields.empty())
      found.surplus += "; if the calls have a key, see `workload.idempotency_key`";
  } else if (found.missing.empty()) {
    found.missing = "lost: " + identifier + " was accepted, but has not reached " + target;
    if (!arrival.other_call.empty()) found.missing += "; it came with " + arrival.other_call;
  }
}

/// Adds what concerns no single round.
void judge_calls(const Arrivals& arrivals, const std::string& target, const CallRules& rules,
                 Findings& found) {
  using conversation::guess_note;
  const std::string& field = arrivals.usual_field;
  if (!arrivals.varying.empty() && rules.must_be_single && found.doubt.empty()) {
    found.doubt = "calls of " + arrivals.varying + " count for " + target +
                  ", but belong to no round; if they are about none, add `identifier_field: " +
                  (field.empty() ? "NAME" : field) + "` to `workload`";
  }
  const std::string conflict = "one idempotency key came with two bodies, in " + arrivals.conflict;
  if (!arrivals.conflict.empty() && rules.key_conflicts == "forbid") found.surplus = conflict;
  if (!arrivals.conflict.empty() && rules.key_conflicts == "detect") {
    found.doubt = conflict +
                  "; add `key_conflicts: forbid` to `workload` if the provider refuses "
                  "that, as most do, or else `key_conflicts: allow`";
  }
  if (!field.empty()) {
    found.guesses.push_back(
        guess_note("identifier_field", "an identifier counts in any part of a call", field));
  }
  if (arrivals.has_used_key && rules.key_fields.empty() && rules.must_be_single) {
    found.guesses.push_back(guess_note("idempotency_key",
                                       "a call that repeats its Idempotency-Key has no effect",
                                       conversation::kGuessedKey));
  }
}

Findings examine(Arguments targets, const CallRules& rules) {
  std::vector<std::string> order = lines_of(kAcceptedFile);  // The user's commands may add to it.
  const Identifiers accepted(order.begin(), order.end()), sent = recorded_identifiers(kSentPrefix);
  order.insert(order.end(), sent.begin(), sent.end());
  Identifiers all = recorded_identifiers(kUnauditedPrefix);
  all.insert(order.begin(), order.end());
  std::map<std::string, std::string> refusals;
  for (const std::string& line : lines_of(kRefusedFile)) {
    refusals[line.substr(0, kIdentifierDigits)] =
        line.substr(std::min(line.size(), kIdentifierDigits));
  }
  Findings found;
  for (; !targets.empty(); targets = targets.subspan(2)) {
    const std::string name = targets[1].empty() ? targets[0] : targets[0] + " " + targets[1];
    Arrivals arrivals(calls_of(targets[0]), targets[1], all, rules);
    for (const std::string& identifier : order) {
      Arrival& seen = arrivals.rounds[identifier];
      seen.is_accepted = accepted.contains(identifier);
      seen.is_refused = refusals.contains(identifier);
      seen.may_be_unreadable = !arrivals.unreadable.empty();
      seen.must_be_single = rules.must_be_single && sent.contains(identifier);
      if (const auto* const rule = rule_for<verdict::Delivery>(verdict::kDeliveryRules, seen)) {
        add_finding(*rule, identifier, name, seen, seen.is_refused ? refusals[identifier] : "",
                    arrivals, rules, found);
      }
    }
    judge_calls(arrivals, name, rules, found);
  }
  return found;
}

}  // namespace

int check_arrivals(Arguments arguments) {
  const CallRules rules = {arguments[2] == "1", arguments[3], arguments[4], lines_in(arguments[5]),
                           lines_in(arguments[6])};
  const auto look = [&] { return examine(arguments.subspan(7), rules); };
  const auto end = Clock::now() + milliseconds_in(arguments[0]);
  Findings found = look();
  for (auto pause = kPause; found.is_waiting && found.surplus.empty() && Clock::now() < end;
       pause *= 2) {
    std::this_thread::sleep_until(std::min(Clock::now() + pause, end));
    found = look();
  }
  if (found.missing.empty() && found.surplus.empty() && rules.must_be_single) {
    std::this_thread::sleep_for(milliseconds_in(arguments[1]));
    found = look();
  }
  for (const std::string& guess : found.guesses) report(servers::kGuessMark, guess);
  const std::string& message = found.surplus.empty() ? found.missing : found.surplus;
  if (message.empty() && found.doubt.empty()) return 0;
  std::puts((message.empty() ? found.doubt : message).c_str());
  return message.empty() ? servers::kUndecidedExitCode : 1;
}

}  // namespace seedbed::http
