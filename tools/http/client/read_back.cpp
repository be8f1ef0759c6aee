// The check `read-back`. A successful status proves little by itself: a list, a search or a reused
// number has one too. So each request is first tried with an identifier that no round has sent.
#include <algorithm>
#include <bit>
#include <cstdio>
#include <thread>

#include "sim/servers/traffic/round_report.h"
#include "sim/verdict/rounds.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/probe.h"
#include "tools/http/client/session.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

/// Such a step checks that what a round has deleted stays so.
bool expects_absence(const Step& step) {
  return step.status >= "400" || std::ranges::any_of(step.assertions, [](const auto& words) {
           const auto has_identifier = [](const std::string& word) {
             return filled(word, "") != word;
           };
           return std::ranges::count(words, "not") > 0 &&
                  std::ranges::any_of(words, has_identifier);
         });
}

bool is_unfinished(const Session::Record& record) {
  return record.ending >= Session::Ending::kPartlyWritten;
}

/// Keeps the error of any instance.
void add_facts(const Session& session, const Step& step, const Response& response,
               Sighting& sighting) {
  std::vector<std::string>& facts = sighting.facts;
  facts.resize(2 + step.assertions.size());
  facts[0] = sighting.error;
  if (response.status / 100 != 2 || response.body.find(session.identifier) == std::string::npos)
    facts[1] = name_of(step) + " got " + std::to_string(response.status) + " without it";
  Step single = step;
  for (std::size_t i = 0; i < step.assertions.size(); ++i) {
    single.assertions = {step.assertions[i]};
    if (facts[2 + i].empty()) facts[2 + i] = Session(session).accept(single, response);
  }
}

/// An audit sends many requests at once, so it waits for a rate limit.
Response fetch_from(const std::string& address, const Session& session, const Step& step) {
  for (std::chrono::seconds pause(1);; pause *= 2) {
    const std::unique_ptr<Transfer> transfer = session.prepare(step);
    transfer->connect({}, false, address), transfer->send();
    Response response = transfer->receive();
    if (response.status != 429 || pause > std::chrono::minutes(1)) return response;
    std::this_thread::sleep_for(pause);
  }
}

class ReadBack {
 public:
  /// Of the first `audited` rounds, it reads only a sample.
  ReadBack(const Plan& plan, Audit audit, std::size_t audited)
      : plan_(plan),
        audit_(audit),
        audited_(audited),
        needs_identifier_(plan.verify.size()),
        is_blind_(plan.verify.size()),
        echoes_(plan.verify.size()) {}

  /// Returns the first failure among the rounds that are not confirmed yet, or "".
  std::string look() try {
    responses_.clear(), instances_.clear(), suspicion_.clear();
    Session::expire(plan_);
    const std::string stranger = fresh_identifier(/*is_audited=*/false);
    const std::vector<Session::Record> records = Session::open(plan_, stranger).records();
    rounds_ = records.size();
    const auto latest = std::find_if(records.rbegin(), records.rend(), [](const auto& r) {
      return r.ending == Session::Ending::kAccepted;
    });
    if (latest == records.rend()) return "no identifier was accepted";
    calibrate(latest->session, stranger);
    const bool needs_probe = std::ranges::any_of(records, [&](const Session::Record& record) {
      return is_due(static_cast<std::size_t>(&record - records.data())) &&
             (is_unfinished(record) || follows_write(record));
    });
    if (audit_ != Audit::kFirst && probe_.before.empty() && (needs_probe || unproven_deletion()) &&
        send_probe())
      return look();  // The probe may have used up the session.
    const std::size_t before = confirmed_.size();
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (confirmed_.contains(i) || !is_due(i)) continue;
      const auto [failure, is_certain] = examine(records[i]);
      const bool has_missed = failure.empty() == (records[i].ending == Session::Ending::kRefused);
      if (has_missed && confirmed_.size() > before && has_session_ended(latest->session))
        return look();
      if (failure.empty()) confirmed_.insert(i);
      else if (!is_certain) suspicion_ = failure;
      else return missed_.insert(records[i].session.identifier), failure;
    }
    return "";
  } catch (const std::runtime_error& error) {
    return std::string("unreadable: ") + error.what();
  }

  std::size_t rounds() const { return rounds_; }
  /// A later look may still dispel it.
  bool has_suspicion() const { return !suspicion_.empty(); }

  std::string doubt() const {
    if (has_suspicion()) return suspicion_;
    if (const Step* const step = unproven_deletion(); step && doubt_.empty())
      return request_line(*step) +
             " also passes before the round has deleted anything, so it cannot show a deletion";
    const auto blind = std::find(is_blind_.begin(), is_blind_.end(), true);
    if (blind == is_blind_.end()) return doubt_;
    return request_line(*(plan_.verify.begin() + (blind - is_blind_.begin()))) +
           " also succeeds for an identifier that was never sent; add [Asserts] that tell them "
           "apart";
  }

 private:
  struct Finding {
    std::string text = {};  // It is empty if the round is in order.
    bool is_certain = true;
  };

  /// A fault mostly loses the latest writes or all of them, so the sample thins out with age.
  bool is_due(std::size_t round) const {
    return round == 0 || round >= audited_ || std::has_single_bit(audited_ - round);
  }

  bool follows_write(const Session::Record& record) const {
    return std::ranges::any_of(std::span(plan_.round).first(record.request), writes_identifier);
  }

  /// The other steps only fetch a value for a later one.
  bool is_witness(std::size_t i) const {
    return !expects_absence(plan_.verify[i]) &&
           (plan_.verify[i].captures.empty() || i + 1 == plan_.verify.size());
  }

  /// Asks every instance, except for those that do not serve, which `recovery` examines.
  std::vector<Response> fetch(const Session& session, const Step& step) {
    const std::string host = Url(step.url).host;
    if (!instances_.contains(host)) instances_[host] = addresses_of(host);
    std::vector<Response> responses;
    std::string error;
    std::erase_if(instances_[host], [&](const std::string& address) {
      try {
        if (responses.emplace_back(fetch_from(address, session, step)).status != 503) return false;
        responses.pop_back(), error = " got 503";
      } catch (const std::runtime_error& failure) {
        error = std::string(" failed: ") + failure.what();
      }
      return true;
    });
    if (responses.empty()) throw std::runtime_error(name_of(step) + error);
    return responses;
  }

  Sighting sight(Session& session, std::size_t i, bool is_detailed = false) {
    if (!session.can_evaluate(plan_.verify[i]))
      return {"a value for " + request_line(plan_.verify[i]) + " is missing"};
    const Step step = session.fill(plan_.verify[i]);
    // A list that all rounds share is fetched once.
    auto& [key, responses] = responses_[i];
    std::string now = step.text();
    for (const std::string& cookie : session.cookies()) now += cookie;
    if (key != now) responses = fetch(session, step), key = now;
    Sighting sighting = {.error = "", .is_evaluated = true};
    for (const Response& response : responses) {
      std::string error = session.accept(step, response);
      sighting.is_refuted |= !error.empty() && response.status / 100 == 2;
      const bool shows = response.body.find(session.identifier) != std::string::npos;
      sighting.shows_identifier |= error.empty() && shows;
      if (error.empty() && needs_identifier_[i] && !shows)
        error = "the response to " + name_of(step) + " does not contain it";
      if (error.empty()) sighting.is_anywhere = true;
      else sighting.error = error;
      if (is_detailed) add_facts(session, step, response, sighting);
    }
    if (sighting.is_anywhere && !sighting.error.empty())
      sighting.error += " (only some instances have it)";
    return sighting;
  }

  /// A response must contain the identifier if a stranger passes otherwise, or if the latest one
  /// does.
  void calibrate(Session latest, const std::string& unknown) {
    Session stranger = latest;
    stranger.identifier = unknown;
    for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
      const Sighting real = sight(latest, i), control = sight(stranger, i, /*is_detailed=*/true);
      echoes_[i] = control.holds(1);
      if (!is_witness(i)) continue;
      is_blind_[i] = control.shows_identifier;
      const bool is_needed =
          control.is_anywhere || (real.shows_identifier && plan_.verify[i].assertions.empty());
      if (is_needed && !needs_identifier_[i]) needs_identifier_[i] = true, confirmed_.clear();
    }
  }

  Sightings sight_all(Session session) {
    Sightings all(plan_.verify.size());
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = sight(session, i, /*is_detailed=*/true);
    return all;
  }

  /// Fills `probe_`, and returns whether it could. An application may refuse some of its rounds,
  /// and show a write only after some time.
  bool send_probe() {
    std::string error;
    for (const int pause : {1, 1, 1, 1, 2, 4, 8, 16}) {
      std::vector<Sightings> seen = {Sightings(plan_.verify.size())};
      error = send_round(plan_, [&](const Session& session) {
        std::this_thread::sleep_for(std::chrono::seconds(pause));
        responses_.clear(), seen.push_back(sight_all(session));
      });
      if (error.empty()) probe_.before = std::move(seen);
      if (error.empty() && !unproven_deletion()) break;
    }
    if (probe_.before.empty())
      doubt_ = "no round could be read back between its requests: " + error;
    return !probe_.before.empty();
  }

  /// A mistyped URL gets 404 as well. If a round writes only once and is found, such a step stands
  /// for something that is never visible, like a private item in a public list.
  const Step* unproven_deletion() const {
    const auto writes = std::ranges::count_if(plan_.round, writes_identifier);
    if (writes < 2 && !std::ranges::all_of(plan_.verify, expects_absence)) return nullptr;
    for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
      const Step& step = plan_.verify[i];
      if (expects_absence(step) && (step.status < "400" || step.status == "404") &&
          !probe_.has_refuted(i, plan_.round.size()))
        return &step;
    }
    return nullptr;
  }

  /// Behind a proxy, a second try may only have reached another instance. So after a miss, a round
  /// needs many successes in a row.
  std::string why_missing(const Session& round) {
    constexpr int kAfterMiss = 16;
    for (int left = missed_.contains(round.identifier) ? kAfterMiss : 1; left > 0; --left) {
      Session session = round;
      if (left > 1) responses_.clear();
      for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
        if (std::string error = sight(session, i).error; !error.empty())
          return (expects_absence(plan_.verify[i]) ? "not deleted: " : "lost: ") +
                 round.identifier + " was accepted, but " + error;
      }
    }
    return "";
  }

  Finding examine(const Session::Record& record) {
    if (record.ending == Session::Ending::kRefused) return examine_refusal(record);
    if (is_unfinished(record)) return examine_unfinished(record);
    const std::string why = why_missing(record.session);
    return judge({.lacks_fact = !why.empty()}, why);
  }

  /// The two prefixes are those of a failure and of a doubt.
  static Finding judge(const verdict::Remains& seen, const std::string& text,
                       const char* failure = "", const char* doubt = "") {
    const auto* const rule = rule_for(verdict::kReadBackRules, seen);
    return rule == nullptr ? Finding{}
                           : Finding{(rule->fails ? failure : doubt) + text, rule->fails};
  }

  Finding examine_unfinished(const Session::Record& record) {
    const auto& [round, ending, error, request] = record;
    if (probe_.before.empty()) return {};  // That has left a doubt, except in the first audit.
    const Sightings seen = sight_all(round);
    std::string why;
    bool has_trace = false;
    for (std::size_t i = 0; i < seen.size(); ++i) {
      const bool is_absence = expects_absence(plan_.verify[i]);
      has_trace |= seen[i].holds(1) ||
                   (is_absence ? seen[i].is_refuted : is_witness(i) && seen[i].is_anywhere);
      if (is_absence && !probe_.has_refuted(i, request)) continue;  // It may be about to appear.
      if (why.empty()) why = probe_.broken_fact(i, request, seen[i]);
    }
    if (!why.empty()) {
      return judge({.lacks_fact = true, .is_interrupted = ending == Session::Ending::kInterrupted},
                   round.identifier + " was written before " + error + ", but " + why,
                   "lost: ", "possibly lost: ");
    }
    return judge({.has_vanished = !has_trace && ending == Session::Ending::kPartlyWritten},
                 round.identifier + " may be lost: after an accepted write, " + error +
                     ", and `verify` finds nothing of it");
  }

  /// After an earlier write, a part of the effects proves nothing, because that write may have
  /// become visible late in the probe.
  Finding examine_refusal(const Session::Record& record) {
    const bool is_later = follows_write(record);
    if (is_later && probe_.before.empty()) return {};
    const Sightings seen = sight_all(record.session);
    const Probe::Effects effects =
        is_later ? probe_.effects_of(record.request, seen) : traces_in(seen);
    if (effects.visible == 0 && audit_ != Audit::kWithStubs) {
      doubt_ = "`verify` cannot look for the effect of a refusal (" + record.error +
               "); add a request that shows it without a value of that response, or set "
               "`workload.refusable: none`";
    }
    return judge({.effects = effects.seen, .proof = is_later ? effects.visible : 1},
                 record.session.identifier + " can be read back, although " + record.error,
                 "refused: the change of ", "refused: a part of the change of ");
  }

  /// If the first write is refused, no step may find anything.
  Probe::Effects traces_in(const Sightings& seen) const {
    Probe::Effects traces;
    for (std::size_t i = 0; i < seen.size(); ++i) {
      if (!seen[i].is_evaluated) continue;
      const bool is_absence = expects_absence(plan_.verify[i]);
      // The search for a value that a later step needs can show the absence too.
      traces.visible += is_witness(i) || is_absence || !seen[i].is_anywhere;
      traces.seen += is_witness(i) && !is_blind_[i] && seen[i].is_anywhere;
      traces.seen += plan_.verify[i].status >= "400" && seen[i].is_refuted;
      // A step may assert what only later requests of the round bring about.
      traces.seen += std::ranges::count_if(plan_.round, writes_identifier) > 1 && !echoes_[i] &&
                     seen[i].holds(1);
    }
    return traces;
  }

  /// If even the latest round is no longer found, a miss says nothing about the data.
  bool has_session_ended(const Session& latest) {
    constexpr int kTries = 5;
    for (int i = 0; i < kTries; ++i) {
      if (responses_.clear(); plan_.login.empty() || why_missing(latest).empty()) return false;
    }
    return true;
  }

  const Plan& plan_;
  Audit audit_;
  std::size_t audited_, rounds_ = 0;
  Probe probe_;
  std::vector<bool> needs_identifier_, is_blind_;  // For each step.
  std::vector<bool> echoes_;         // Its response repeats even an identifier that was never sent.
  std::set<std::size_t> confirmed_;  // By their place in the records.
  std::set<std::string> missed_;
  std::string doubt_, suspicion_;
  std::map<std::string, std::set<std::string>> instances_;
  std::map<std::size_t, std::pair<std::string, std::vector<Response>>> responses_;  // The latest.
};

}  // namespace

int read_back(Arguments arguments, Audit audit, bool samples) {
  constexpr const char* kAudits = "/data/audits";  // For each, the number of rounds until then.
  const std::vector<std::string> audits = lines_of(kAudits);
  const Plan plan(milliseconds_in(arguments[0]), arguments.subspan(2));
  ReadBack check(plan, audit, samples && !audits.empty() ? std::stoul(audits.back()) : 0);
  std::string failure = check.look();
  const auto end = Clock::now() + milliseconds_in(arguments[1]);
  for (std::chrono::seconds pause(1); Clock::now() < end; pause *= 2) {
    if (failure.empty() && !check.has_suspicion()) break;
    std::this_thread::sleep_until(std::min(Clock::now() + pause, end));
    failure = check.look();
  }
  if (!failure.empty()) return std::puts(failure.c_str()), 1;
  if (audit != Audit::kFirst) append_line(kAudits, std::to_string(check.rounds()));
  return check.doubt().empty() ? 0 : (std::puts(check.doubt().c_str()), detail::kUndecidedExitCode);
}

}  // namespace seedbed::http
