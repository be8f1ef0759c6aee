// The check `read-back`. A successful status proves little by itself: a list, a search or a reused
// number has one too. So each request is first tried with an identifier that no round has sent.
// A probe, which is a round with `verify` between its requests, shows what an unfinished round must
// have left, and that the check of a deletion can fail.
#include <algorithm>
#include <cstdio>
#include <thread>

#include "sim/servers/traffic/round_report.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/session.h"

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

/// Whether the failed request itself may have removed what the earlier ones had written.
bool may_have_undone(const Session::Record& record) {
  return is_unfinished(record) && record.ending != Session::Ending::kAbandoned;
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
  ReadBack(const Plan& plan, Audit audit)
      : plan_(plan),
        audit_(audit),
        needs_identifier_(plan.verify.size()),
        is_blind_(plan.verify.size()) {}

  /// Returns the first failure among the rounds that are not confirmed yet, or "".
  std::string look() try {
    responses_.clear(), instances_.clear(), possible_loss_.clear();
    Session::expire(plan_);
    const std::string stranger = fresh_identifier(/*is_audited=*/false);
    const std::vector<Session::Record> records = Session::open(plan_, stranger).records();
    const auto latest = std::find_if(records.rbegin(), records.rend(), [](const auto& r) {
      return r.ending == Session::Ending::kAccepted;
    });
    if (latest == records.rend()) return "no identifier was accepted";
    calibrate(latest->session, stranger);
    if (audit_ != Audit::kFirst && midway_.empty() &&
        (std::ranges::any_of(records, is_unfinished) || unproven_deletion()) && probe())
      return look();  // The probe may have used up the session.
    const std::size_t before = confirmed_.size();
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (confirmed_.contains(i)) continue;
      const std::string failure = examine(records[i]);
      const bool has_missed = failure.empty() == (records[i].ending == Session::Ending::kRefused);
      if (has_missed && confirmed_.size() > before && has_session_ended(latest->session))
        return look();
      if (failure.empty()) confirmed_.insert(i);
      else if (may_have_undone(records[i])) possible_loss_ = failure;
      else return missed_.insert(records[i].session.identifier), failure;
    }
    return "";
  } catch (const std::runtime_error& error) {
    return std::string("unreadable: ") + error.what();
  }

  /// A later look may still find it.
  bool has_possible_loss() const { return !possible_loss_.empty(); }

  std::string doubt() const {
    if (has_possible_loss()) return possible_loss_;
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
  struct Sighting {
    std::string error;  // That of any instance.
    bool is_anywhere = false, shows_identifier = false;
    bool is_refuted = false;  // A response has a successful status, but is not accepted.
  };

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

  Sighting sight(Session& session, std::size_t i) {
    if (!session.can_evaluate(plan_.verify[i]))
      return {"a value for " + request_line(plan_.verify[i]) + " is missing"};
    const Step step = session.fill(plan_.verify[i]);
    // A list that all rounds share is fetched once.
    auto& [key, responses] = responses_[i];
    std::string now = step.text();
    for (const std::string& cookie : session.cookies()) now += cookie;
    if (key != now) responses = fetch(session, step), key = now;
    Sighting sighting;
    for (const Response& response : responses) {
      std::string error = session.accept(step, response);
      sighting.is_refuted |= !error.empty() && response.status / 100 == 2;
      const bool shows = response.body.find(session.identifier) != std::string::npos;
      sighting.shows_identifier |= error.empty() && shows;
      if (error.empty() && needs_identifier_[i] && !shows)
        error = "the response to " + name_of(step) + " does not contain it";
      if (error.empty()) sighting.is_anywhere = true;
      else sighting.error = error;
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
      const Sighting real = sight(latest, i), control = sight(stranger, i);
      if (!is_witness(i)) continue;
      is_blind_[i] = control.shows_identifier;
      const bool is_needed =
          control.is_anywhere || (real.shows_identifier && plan_.verify[i].assertions.empty());
      if (is_needed && !needs_identifier_[i]) needs_identifier_[i] = true, confirmed_.clear();
    }
  }

  std::vector<Sighting> sight_all(Session session) {
    std::vector<Sighting> all(plan_.verify.size());
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = sight(session, i);
    return all;
  }

  /// Fills `midway_`, and returns whether it could. An application may refuse some of its rounds,
  /// and show a write only after some time.
  bool probe() {
    std::string error;
    for (const int pause : {1, 1, 1, 1, 2, 4, 8, 16}) {
      std::vector<std::vector<Sighting>> seen(1);
      error = send_round(plan_, [&](const Session& session) {
        std::this_thread::sleep_for(std::chrono::seconds(pause));
        responses_.clear(), seen.push_back(sight_all(session));
      });
      if (error.empty()) midway_ = std::move(seen);
      if (error.empty() && !unproven_deletion()) break;
    }
    if (midway_.empty()) doubt_ = "no round could be read back between its requests: " + error;
    return !midway_.empty();
  }

  /// A mistyped URL gets 404 as well. If a round writes only once and is found, such a step stands
  /// for something that is never visible, like a private item in a public list.
  const Step* unproven_deletion() const {
    const auto writes = std::ranges::count_if(
        plan_.round, [](const Step& s) { return !s.reads() && s.has_identifier; });
    if (writes < 2 && !std::ranges::all_of(plan_.verify, expects_absence)) return nullptr;
    for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
      const Step& step = plan_.verify[i];
      const auto refutes = [i](const auto& seen) { return i < seen.size() && seen[i].is_refuted; };
      if (expects_absence(step) && (step.status < "400" || step.status == "404") &&
          std::ranges::none_of(midway_, refutes))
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

  std::string examine(const Session::Record& record) {
    const auto& [round, ending, error, request] = record;
    if (ending == Session::Ending::kRefused)
      return is_present(record)
                 ? "refused: " + round.identifier + " can be read back, although " + error
                 : "";
    if (!is_unfinished(record)) return why_missing(round);
    const std::vector<Sighting> seen = sight_all(round);
    bool has_trace = false;
    for (std::size_t i = 0; i < seen.size(); ++i) {
      has_trace |= is_witness(i) && seen[i].is_anywhere;
      if (seen[i].error.empty() || !must_find(i, request)) continue;
      return (may_have_undone(record) ? "possibly lost: " : "lost: ") + round.identifier +
             " was written before " + error + ", but " + seen[i].error;
    }
    if (has_trace || ending != Session::Ending::kPartlyWritten) return "";
    return round.identifier + " may be lost: after an accepted write, " + error +
           ", and `verify` finds nothing of it";
  }

  /// Whether the step succeeds both before and after this request of a round.
  bool must_find(std::size_t step, std::size_t request) const {
    if (midway_.empty()) return false;
    const auto succeeds = [&](std::size_t r) {
      return r == midway_.size() || midway_[r].at(step).error.empty();
    };
    return is_witness(step) && succeeds(request) && succeeds(request + 1);
  }

  /// If even the latest round is no longer found, a miss says nothing about the data.
  bool has_session_ended(const Session& latest) {
    constexpr int kTries = 5;
    for (int i = 0; i < kTries; ++i) {
      if (responses_.clear(); plan_.login.empty() || why_missing(latest).empty()) return false;
    }
    return true;
  }

  /// If an earlier request of the round has written, only all steps together show the refused one.
  bool is_present(const Session::Record& record) {
    Session session = record.session;
    const auto writer = std::ranges::find_if(
        plan_.round, [](const Step& s) { return !s.reads() && filled(s.text(), "") != s.text(); });
    const bool needs_all =
        writer != plan_.round.end() &&
        std::any_of(writer + 1, plan_.round.end(), std::mem_fn(&Step::is_refusable));
    bool has_any = false, has_all = true, has_looked = audit_ == Audit::kWithStubs;
    for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
      if (!session.can_evaluate(plan_.verify[i])) continue;
      const Sighting seen = sight(session, i);
      if (is_witness(i))
        has_any |= seen.is_anywhere && !is_blind_[i], has_all &= seen.is_anywhere || is_blind_[i];
      const bool is_absence = expects_absence(plan_.verify[i]) && !needs_all;
      has_any |= is_absence && seen.is_refuted;
      // The search for a value that a later step needs can show the absence too.
      has_looked |= is_witness(i) || is_absence || !seen.is_anywhere;
    }
    if (!has_looked)
      doubt_ =
          "`verify` cannot look for the effect of a refusal without its captures; add a request "
          "that finds "
          "{id}, or set `workload.refusable: none` (" +
          record.error + ")";
    return has_any && (has_all || !needs_all);
  }

  const Plan& plan_;
  Audit audit_;
  /// What each step has shown before each request of the probe. The first entry is empty.
  std::vector<std::vector<Sighting>> midway_;
  std::vector<bool> needs_identifier_, is_blind_;  // For each step.
  std::set<std::size_t> confirmed_;                // By their place in the records.
  std::set<std::string> missed_;
  std::string doubt_, possible_loss_;
  std::map<std::string, std::set<std::string>> instances_;
  std::map<std::size_t, std::pair<std::string, std::vector<Response>>> responses_;  // The latest.
};

}  // namespace

int read_back(Arguments arguments, Audit audit) {
  const Plan plan(milliseconds_in(arguments[0]), arguments.subspan(2));
  ReadBack check(plan, audit);
  std::string failure = check.look();
  const auto end = Clock::now() + milliseconds_in(arguments[1]);
  for (std::chrono::seconds pause(1); Clock::now() < end; pause *= 2) {
    if (failure.empty() && !check.has_possible_loss()) break;
    std::this_thread::sleep_until(std::min(Clock::now() + pause, end));
    failure = check.look();
  }
  if (!failure.empty()) return std::puts(failure.c_str()), 1;
  return check.doubt().empty() ? 0 : (std::puts(check.doubt().c_str()), detail::kUndecidedExitCode);
}

}  // namespace seedbed::http
