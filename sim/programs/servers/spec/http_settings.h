// The keys of the workload `http`.
#pragma once

#include "sim/protocol/word_list.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

enum class Batches : std::uint8_t { kDetect, kAlways, kNever };
constexpr std::string_view name_of(Batches batches) {
  if (batches == Batches::kDetect) return "detect";
  return batches == Batches::kAlways ? "always" : "never";
}

enum class KeyConflicts : std::uint8_t { kDetect, kForbid, kAllow };
constexpr std::string_view name_of(KeyConflicts conflicts) {
  if (conflicts == KeyConflicts::kDetect) return "detect";
  return conflicts == KeyConflicts::kForbid ? "forbid" : "allow";
}

struct HttpSettings {
  CommandLine requests, exactly_once, at_least_once, idempotent, serializable;
  CommandLine setup, login, verify, refusable;
  CommandLine logged_out, standbys, identifier_field, idempotency_key;
  TextMap headers, variables;
  Duration within = 60_s, linger = 10_s;
  Batches batches = Batches::kDetect;
  KeyConflicts key_conflicts = KeyConflicts::kDetect;

  constexpr void parameters(auto& p) {
    declare_words(p, "requests", requests, WordList::kTexts,
                  "requests that are sent in turn with a fresh {id} or {uuid}: METHOD URL BODY, a "
                  "command of curl, or the text or name of a .hurl or .http file");
    p("headers", headers, "headers of every request");
    declare_words(p, "exactly_once", exactly_once, WordList::kTexts,
                  "stubs that each accepted identifier must reach once, with an optional route: "
                  "payments POST /charges");
    declare_words(p, "at_least_once", at_least_once, WordList::kTexts,
                  "stubs that each accepted identifier must reach, in the same form");
    p("within", within, "time that the first and the last request, and then the arrivals, may take",
      1_ms, 3'600_s, kNotDrawn);
    p("linger", linger, "time for which `exactly_once` then waits for duplicates", Duration{},
      3'600_s, kNotDrawn);
    p("batches", batches,
      "whether a request to a stub that repeats an identifier delivers it several times; with "
      "`detect`, a body that leaves this open makes `exactly-once` unknown",
      Batches::kDetect, Batches::kNever, kNotDrawn);
    declare_words(p, "idempotent", idempotent, WordList::kTexts,
                  "routes of `requests` that take effect once even if they are sent twice, which a "
                  "swarm then does: POST /orders/{id}");
    declare_words(p, "serializable", serializable, WordList::kTexts,
                  "routes of `requests`, or `all`, of which any two that overlap must have the "
                  "outcome of a serial order");
    declare_words(p, "setup", setup, WordList::kTexts,
                  "requests that are sent once, before all others, such as a sign-up");
    declare_words(
        p, "login", login, WordList::kTexts,
        "requests that are sent after `setup`, and again when the session may have ended");
    declare_words(p, "verify", verify, WordList::kTexts,
                  "requests that read back each accepted identifier in every audit");
    declare_words(p, "refusable", refusable, WordList::kTexts,
                  "routes of `requests` after whose 4xx the round must have had no effect, or "
                  "`none` (default: with `verify`, the first that writes the identifier)");
    p("variables", variables, "values of {{NAME}} in requests");
    declare_words(p, "logged_out", logged_out, WordList::kTexts,
                  "responses that end a session: the path of a redirect, an assertion of Hurl, or "
                  "`none` (default: a redirect to a page of `login`)");
    declare_words(p, "standbys", standbys, WordList::kTexts,
                  "services of which one serving instance is enough, or `none` "
                  "(default: an instance that does not serve makes the result unknown)");
    declare_words(p, "identifier_field", identifier_field, WordList::kTexts,
                  "fields or headers of a call to a stub that hold the identifier, or `path` "
                  "(default: any part of the call)");
    declare_words(p, "idempotency_key", idempotency_key, WordList::kTexts,
                  "fields or headers of a call to a stub that hold its idempotency key, or `none` "
                  "(default: Idempotency-Key)");
    p("key_conflicts", key_conflicts,
      "whether one idempotency key may reach a stub with different bodies; with `detect`, that "
      "makes the check unknown",
      KeyConflicts::kDetect, KeyConflicts::kAllow, kNotDrawn);
  }
};

}  // namespace seedbed::servers
