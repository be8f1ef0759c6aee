// The rounds of the workload `http`.
#include <algorithm>
#include <cstdio>
#include <stdexcept>
#include <thread>

#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/session.h"

namespace seedbed::http {

namespace {

class Round {
 public:
  /// `copies` has the digit 1 or 2 for each request. The second copy follows the first response
  /// after `later`, or with 0, is sent together with the first. A request with the digit 0 is
  /// abandoned.
  Round(const Plan& plan, bool reports, std::string copies = "", Clock::duration later = {})
      : plan_(plan), reports_(reports), copies_(std::move(copies)), later_(later) {}

  /// Returns why a request was not accepted, or "".
  std::string send(const Interlude& interlude = {}) {
    const std::string identifier = fresh_identifier();
    std::optional<Session> session;
    try {
      for (session = Session::open(plan_, identifier); index_ < plan_.round.size(); ++index_) {
        if (std::string error = send_one(*session); !error.empty()) return error;
        if (interlude) interlude(*session);
      }
    } catch (const std::runtime_error& error) {
      return report(0, servers::kNotConnected, false), error.what();
    }
    return session->record({index_}),
           "";  // If that throws, the command fails, and not its request.
  }

 private:
  struct Attempt {
    Session session;
    std::unique_ptr<Transfer> transfer = {};
    std::optional<std::uint32_t> address = {};
    unsigned status = servers::kNotConnected;
    bool is_redirected = false;
    std::string error = {};

    /// A server may refuse one of two copies, so the one that is likelier to have an effect counts.
    int weight() const {
      if (error.empty()) return 3;
      return status == servers::kNotConnected ? 0 : is_refused() ? 1 : 2;
    }
    bool is_admitted() const {
      return status != servers::kNotConnected &&
             (is_redirected || (status != 401 && status != 403 && status != 429));
    }
    /// After a timeout of the server or of a proxy, the outcome is open.
    bool is_refused() const {
      return status / 100 == 4 && status != 408 && status != 499 && !is_redirected;
    }
  };

  std::string send_one(Session& session) {
    const Step step = session.fill(plan_.round[index_]);
    std::vector<Attempt> attempts;
    with_retries(step, [&] {
      const std::size_t first = attempts.size();
      attempts.push_back({first == 0 ? session : attempts.back().session});
      if (first == 0 && index_ < copies_.size() && copies_[index_] == '2')
        attempts.push_back({session});
      const std::span<Attempt> copies = std::span(attempts).subspan(first);
      const std::size_t at_once = later_ == Clock::duration() ? copies.size() : 1;
      exchange(step, copies.first(at_once));
      if (at_once < copies.size()) {
        std::this_thread::sleep_for(later_);
        exchange(step, copies.last(1));
      }
      for (Attempt& attempt : copies) attempt.transfer.reset();
      return std::ranges::any_of(copies, [](const Attempt& a) { return a.error.empty(); });
    });
    const Attempt& best = *std::ranges::max_element(attempts, {}, &Attempt::weight);
    report(best.address.value_or(0), best.status, best.error.empty());
    session = best.session;
    if (best.error.empty()) return "";
    record_failure(step, best);
    // Applications answer a session that has ended in many ways.
    if (best.status >= 200 && best.status < 500 && best.status != 402 && best.status != 409 &&
        best.status != 429)
      Session::expire(plan_);
    return best.error;
  }

  /// A round may fail just because its earlier write is lost, so the audit must look for that.
  void record_failure(const Step& step, const Attempt& last) const {
    using conversation::Refusable;
    const std::span<const Step> round = plan_.round;
    const bool only_reads = std::ranges::all_of(
        round.subspan(index_), [](const Step& s) { return s.reads() && s.captures.empty(); });
    const bool is_refused = !step.reads() && last.is_refused();
    Ending ending = {index_, last.error};
    ending.has_missed_write =
        last.status == 404 || last.status == 410 || (only_reads && last.status / 100 == 2);
    if (ending.has_missed_write && only_reads) ending.accepted = round.size();
    // A write that was admitted may have undone the earlier ones.
    if (!step.reads() && last.is_admitted() && !ending.has_missed_write) {
      const bool may_cancel =
          step.refusable == Refusable::kYes || step.refusable == Refusable::kAny;
      ending.loss = is_refused && may_cancel ? Weight::kNone : Weight::kDoubt;
    }
    if (!has_write(round.first(index_))) ending.loss = Weight::kNone;
    if (is_refused && step.refusable == Refusable::kYes) ending.effect = Weight::kFailure;
    if (is_refused && step.refusable == Refusable::kUnstated && step.has_identifier)
      ending.effect = Weight::kDoubt;
    if (is_refused && step.is_guess) {
      const std::string url =
          conversation::with_variables(round[index_].url, [](auto&&...) { return "*"; });
      const std::string route =
          step.method + " " + std::string(url.starts_with('*') ? "/*" : traffic::path_in(url));
      http::report(servers::kGuessMark,
                   conversation::guess_note("refusable", "a refusal of " + route + " has no effect",
                                            "\"" + route + "\""));
    }
    if (ending.loss != Weight::kNone || ending.effect != Weight::kNone) last.session.record(ending);
  }

  /// All attempts take each step before any takes the next, so that they arrive together.
  void exchange(const Step& step, std::span<Attempt> attempts) const {
    const auto for_each = [&](const auto& action) {
      for (Attempt& attempt : attempts) {
        try {
          if (attempt.error.empty()) action(attempt);
        } catch (const std::runtime_error& error) {
          attempt.error = name_of(step) + " failed: " + error.what();
        }
      }
    };
    for_each([&](Attempt& a) {
      const auto on_try = [&](std::uint32_t next) {
        if (a.address) report(*a.address, servers::kFailedOver, false);
        a.address = next;
      };
      a.transfer = a.session.prepare(step);
      a.transfer->connect(on_try, /*skips_silent=*/!reports_);
      a.status = servers::kNoResponse;
    });
    const bool abandons = index_ < copies_.size() && copies_[index_] == '0';
    for_each([&](Attempt& a) { abandons ? a.transfer->abandon() : a.transfer->send(); });
    for_each([&](Attempt& a) {
      const Response response = a.transfer->receive();
      a.status = response.status, a.is_redirected = !response.redirect.empty();
      a.error = a.session.accept(step, response);
    });
  }

  void report(std::uint32_t address, unsigned status, bool is_accepted) const {
    if (!reports_) return;
    std::printf("%c%zu %u %u %d\n", servers::kAttemptMark[0], index_, address, status,
                int{is_accepted});
    std::fflush(stdout);  // Seedbed notes the time.
  }

  const Plan& plan_;
  bool reports_;
  std::string copies_;
  Clock::duration later_;
  std::size_t index_ = 0;  // Of the request that is being sent.
};

/// TIMEOUT REQUESTS: sends a round, and reports as sim/programs/servers/traffic/round_report.h
/// describes.
int run_round(Arguments arguments, const std::string& copies = "", Clock::duration later = {}) {
  const Plan plan(milliseconds_in(arguments[0]), arguments.subspan(1));
  const std::string error = Round(plan, true, copies, later).send();
  if (!error.empty()) std::puts(error.c_str());
  return 0;
}

/// TIMEOUT PATIENCE REQUESTS: repeats a round, without the reports, until it succeeds.
int send_until_accepted(Arguments arguments, bool is_first) try {
  const Plan plan(milliseconds_in(arguments[0]), arguments.subspan(2));
  const auto end = Clock::now() + milliseconds_in(arguments[1]);
  if (is_first) Session::set_up(plan, end);
  for (std::string error; !(error = send_round(plan)).empty();) {
    if (Clock::now() < end) std::this_thread::sleep_for(std::chrono::seconds(1));
    else if (is_first || plan.setup.empty() || !plan.login.empty()) throw std::runtime_error(error);
    else throw std::runtime_error(error + "; if the session has ended, set `workload.login`");
  }
  // A mistake in `verify` must not look like the effect of a fault.
  if (is_first && !plan.verify.empty() && read_back(arguments, Audit::kFirst) == 1) return 1;
  if (!is_first || plan.logged_out.empty()) return 0;
  append_line(kStartedFile, "");
  if (!plan.verify.empty() || !has_refuted_guess(conversation::Stage::kRound)) return 0;
  std::puts(
      ("a request of the round was redirected to a page of `login`; add `logged_out: none` to "
       "`workload` if that is its success, or `logged_out: " +
       plan.logged_out[0].url + "` if it means that the login has failed")
          .c_str());
  return servers::kUndecidedExitCode;
} catch (const std::runtime_error& error) {
  return std::puts(error.what()), 1;
}

}  // namespace

std::string send_round(const Plan& plan, const Interlude& interlude) {
  return Round(plan, false).send(interlude);
}

int run_client(const std::string& command, Arguments arguments) {
  load_curl();
  if (command == "first" || command == "send")
    return send_until_accepted(arguments, command == "first");
  if (command == "rounds") fork_for_each_job();
  if (command == "round" || command == "rounds") return run_round(arguments);
  if (command == "repeat")
    return run_round(arguments.subspan(2), arguments[0], milliseconds_in(arguments[1]));
  if (command == "pair") return judge_pair(arguments);
  if (command.starts_with("verify")) {
    const Audit audit =
        command.starts_with("verify-with-stubs") ? Audit::kWithStubs : Audit::kAlone;
    return read_back(arguments, audit, command.ends_with("-recent"));
  }
  throw std::runtime_error("only Seedbed runs this program");
}

}  // namespace seedbed::http
