// The check `read-back`. It has one rule: a round must show what `verify` has shown of a model
// round after the same accepted requests.
#include <algorithm>
#include <bit>
#include <cstdio>
#include <thread>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/controls.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/sent_fields.h"
#include "tools/http/client/view.h"
#include "tools/http/fields.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

using enum Fact::Kind;
using enum Weight;

constexpr const char* kModelFile = "/data/.model";

struct Finding {
  Weight weight = kNone;
  std::string text = {};
  std::optional<Fact> missing = {};  // It is set for the loss of an accepted write.

  /// Keeps the first of the gravest.
  void add(const Finding& other) { *this = other.weight > weight ? other : *this; }
};

struct Model {
  std::vector<View> stages;  // Before each request of a round, and after the last one.
  View first;                // The complete round before the faults.
  std::map<std::size_t, std::set<std::string>> served_at_first;
  bool has_all_stages = false;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(Model, stages, first, served_at_first, has_all_stages)
};

class ReadBack {
 public:
  /// Of the first `audited` rounds, it reads only a sample.
  ReadBack(const Plan& plan, Audit audit, std::size_t audited)
      : plan_(plan), audit_(audit), audited_(audited), viewer_(plan, audit != Audit::kFirst) {
    if (const auto lines = lines_of(kModelFile); !lines.empty() && audit != Audit::kFirst)
      nlohmann::json::parse(lines.back()).get_to(model_);
  }

  /// Judges the rounds that are not confirmed yet. The application gets `pause` to show a write.
  Finding look(std::chrono::seconds pause, bool renews_stages) try {
    viewer_.silent.clear();
    if (audit_ != Audit::kFirst && plan_.round.size() > 1 &&
        (renews_stages || !model_.has_all_stages))
      observe_stages(pause);
    Session::expire(plan_);
    const Session stranger = Session::open(plan_, random_identifier());
    const std::vector<Session::Record> records = stranger.records();
    rounds_ = records.size();
    const auto latest = std::find_if(records.rbegin(), records.rend(),
                                     [](const Session::Record& r) { return r.error.empty(); });
    if (latest == records.rend()) return {kFailure, "no identifier was accepted"};
    const std::size_t earlier = confirmed_.size();
    complete_model(stranger, latest->session);
    Finding found;
    for (std::size_t i = 0; i < records.size() && found.weight < kFailure; ++i) {
      if (confirmed_.contains(i) || !is_due(i)) continue;
      Finding finding = judge(records[i], missed_.contains(i));
      // Without a session, nothing shows: an accepted round looks lost, and a refused one right.
      const bool is_unseen = finding.weight > kNone || !records[i].error.empty();
      if (is_unseen && confirmed_.size() > earlier && has_session_ended(*latest))
        return look(pause, false);
      if (finding.weight == kFailure) missed_.insert(i);
      finding.add(silence());
      if (finding.weight == kNone) confirmed_.insert(i);
      found.add(finding);
    }
    return found.add(lack_of_proof()), found;
  } catch (const std::runtime_error& error) {
    return {kFailure, std::string("unreadable: ") + error.what()};
  }

  /// A loss is a failure only if neither a page of a list nor an ended session explains it.
  Finding after_controls(Finding found, Clock::duration patience) try {
    while (found.weight == kFailure && found.missing && found.missing->kind == kField) {
      const std::size_t request = found.missing->request;
      if (!is_page_of_list(plan_, viewer_, request, Clock::now() + patience)) break;
      pages_.insert(request);
      found = look(std::chrono::seconds(1), false);
    }
    if (found.weight != kFailure || !found.missing) return found;
    for (const auto& [session, sign] : rounds_accepted_without_login(plan_)) {
      std::this_thread::sleep_for(patience);
      if (viewer_.forget_responses(); judge({{plan_.round.size()}, session}, false).weight == kNone)
        continue;
      return {kDoubt, "possibly " + found.text +
                          ". A round without a login is accepted too, and "
                          "has no effect; add `logged_out: " +
                          sign + "` to `workload`"};
    }
    return found;
  } catch (const std::runtime_error&) {
    return found;
  }

  /// A pass says nothing of a write or a text that `verify` never shows.
  void note_what_is_unseen() const {
    const auto note = [](const std::string& what) {
      report(servers::kGuessMark,
             "not checked: `verify` shows " + what + "; add an assertion for it");
    };
    for (const Step* write : unproven_writes()) {
      if (model_.has_all_stages) note("no effect of " + request_line(*write));
    }
    const auto selects = [](const Step& step) { return !step.assertions.empty(); };
    if (std::ranges::any_of(plan_.verify, selects)) return;
    std::string names;
    for (const auto& [name, text] : fields_sent_by(plan_.round)) {
      const auto shows = [wanted = in_lower_case(text)](const View& stage) {
        return std::ranges::any_of(stage.counts, [&](const auto& entry) {
          return in_lower_case(entry.first.text) == wanted;
        });
      };
      if (std::ranges::any_of(model_.stages, shows)) continue;
      if (name.empty()) note("nothing of the text " + json_text(text));
      else names += (names.empty() ? "`" : ", `") + name + "`";
    }
    if (!names.empty()) note("no value of " + names);
  }

  std::size_t rounds() const { return rounds_; }
  void store_model() const { append_line(kModelFile, json_text(model_)); }

 private:
  /// A fault mostly loses the latest writes or all of them, so the sample thins out with age.
  bool is_due(std::size_t round) const {
    return round == 0 || round >= audited_ || std::has_single_bit(audited_ - round);
  }

  bool has_session_ended(const Session::Record& latest) {
    constexpr int kTries = 5;
    for (int i = 0; i < kTries; ++i) {
      if (plan_.login.empty()) return false;
      if (viewer_.forget_responses(); judge(latest, false).weight < kFailure) return false;
    }
    return true;
  }

  /// Reads between the requests of a round. Those reads may fill a cache, so no audit judges it.
  void observe_stages(std::chrono::seconds pause) {
    constexpr int kTries = 8;  // An application may refuse some of its rounds.
    Plan unrecorded = plan_;
    unrecorded.verify.clear();
    for (int i = 0; i < kTries; ++i) {
      std::vector<View> seen;
      const std::string error = send_round(unrecorded, [&](const Session& session) {
        if (seen.size() + 1 == plan_.round.size()) return;
        std::this_thread::sleep_for(pause);
        seen.push_back(viewer_.merged_view_of(session));
      });
      if (!error.empty()) continue;
      model_.stages.resize(plan_.round.size() + 1);
      std::ranges::move(seen, model_.stages.begin() + 1);
      return void(model_.has_all_stages = true);
    }
  }

  /// The last stage is what the latest round shows now. But what the first one showed before the
  /// faults still applies, unless that was only an earlier stage.
  void complete_model(const Session& stranger, const Session& latest) {
    model_.stages.resize(plan_.round.size() + 1);
    View now = viewer_.merged_view_of(latest);
    if (model_.first.asked.empty() || audit_ == Audit::kFirst) {
      model_.first = now, model_.served_at_first = viewer_.serving;
      model_.stages[0] = viewer_.merged_view_of(stranger);
    }
    const auto earlier = std::span(model_.stages).first(plan_.round.size());
    for (const auto& [fact, count] : model_.first.counts) {
      const auto has_it = [&, f = fact, n = count](const View& v) { return v.count(f) == n; };
      if (fact.kind < kField || std::ranges::none_of(earlier, has_it)) now.counts[fact] = count;
    }
    if (now.counts != model_.stages.back().counts) confirmed_.clear();
    model_.stages.back() = std::move(now);
  }

  /// Behind a proxy, a second try may only have reached another instance. So after a miss, a round
  /// needs many successes in a row.
  Finding judge(const Session::Record& round, bool has_missed) {
    constexpr int kAfterMiss = 16;
    Finding found;
    for (int left = has_missed ? kAfterMiss : 1; left > 0 && found.weight == kNone; --left) {
      if (has_missed) viewer_.forget_responses();
      const std::vector<View> views = viewer_.views_of(round.session);
      for (const View& view : views) {
        found.add(judge_accepted_requests(round, view));
        if (round.effect != kNone) found.add(judge_refusal(round, view));
      }
      if (found.weight == kFailure &&
          std::ranges::count(views, views[0].counts, &View::counts) < std::ssize(views))
        found.text += " (the instances differ)";
    }
    return found;
  }

  /// What holds both before and after a failed request must hold whatever became of that.
  Finding judge_accepted_requests(const Session::Record& round, const View& view) const {
    const std::size_t done = round.accepted;
    const bool is_complete = done == plan_.round.size();
    const View &before = model_.stages[done], &after = model_.stages[is_complete ? done : done + 1];
    const std::string subject =
        round.session.identifier +
        (round.error.empty() ? " was accepted" : " was written before " + round.error);
    if (round.loss == kNone) return {};
    if (!is_complete && !model_.has_all_stages)
      return {kDoubt, "no round could be read back between its requests"};
    std::map<Fact, int> required;
    const auto stages = std::span(model_.stages).first(done + 1);
    for (const View& stage : stages) {
      for (const auto& entry : stage.counts) {
        const Fact& fact = entry.first;
        const int count = before.count(fact);
        const bool has_risen =
            std::ranges::any_of(stages, [&](const View& v) { return v.count(fact) < count; });
        if (is_complete ? fact.kind != kMention : has_risen && count == after.count(fact))
          required[fact] = count;
      }
    }
    for (const auto& [fact, error] : is_complete ? view.errors : decltype(view.errors){})
      required[fact] = 1;
    for (const auto& [fact, count] : view.counts) {
      if (is_complete && fact.kind == kField && fact.text.contains("{id}"))
        required.try_emplace(fact, 0);
    }
    Finding found;
    for (const auto& [fact, count] : required) {
      if (view.count(fact) == count) continue;
      const std::string request = request_line(plan_.verify[fact.request]),
                        but = subject + ", but ";
      if (fact.kind >= kField && !is_gone(fact, before, view)) {
        found.add({kDoubt, but + text_of_change(fact, before, view)});
        continue;
      }
      found.add({round.loss,
                 (round.loss == kDoubt ? "possibly lost (see `workload.refusable`): "
                  : view.mentions(fact.request) && fact.kind < kField ? "wrong: "
                                                                      : "lost: ") +
                     but +
                     (view.errors.contains(fact) ? view.errors.at(fact)
                      : fact.kind < kField ? "a value for " + request + " is missing"
                                           : request + " no longer shows " + json_text(fact.text)),
                 fact});
    }
    if (required.empty() && round.has_missed_write)
      return {kDoubt, subject + ", and `verify` finds nothing of it; it may be lost"};
    return found;
  }

  /// It names one assertion that requires the old field, and one that requires only what has
  /// stayed.
  std::string text_of_change(const Fact& fact, const View& model, const View& view) const {
    const std::string request = request_line(plan_.verify[fact.request]);
    if (pages_.contains(fact.request))
      return request + " lacks " + json_text(fact.text) +
             ", and does not grow with further "
             "rounds. If it is a page of a list, let `verify` find a round by {id} or a capture; "
             "otherwise add `" +
             fact.assertion(model.count(fact)) + "` under [Asserts]";
    std::string rest = "status < 300";
    std::size_t longest = 0;
    for (const auto& [other, count] : model.counts) {
      const bool has_stayed = other.request == fact.request && other.kind == kField &&
                              view.count(other) > model_.stages[0].count(other);
      if (!has_stayed || !other.text.contains("{id}") || other.text.size() <= longest) continue;
      longest = other.text.size();
      rest = !other.predicate.empty()     ? other.query + " " + other.predicate
             : view.count(other) == count ? other.assertion(count)
                                          : other.query + " exists";
    }
    const bool lacks = view.count(fact) < model.count(fact);
    return request +
           (fact.kind == kOrder ? " shows its values in another order"
                                : (lacks ? " lacks a field with " : " has one more field with ") +
                                      json_text(fact.text)) +
           ". Under [Asserts], add `" + fact.assertion(model.count(fact)) +
           "` if that must not change, or `" + rest + "` if it may" +
           (longest == 0 ? ", as on a page of a list" : "");
  }

  /// Whether a text with the identifier has left the round's own page, or else all responses.
  bool is_gone(const Fact& fact, const View& model, const View& view) const {
    const auto shows = [&](const View& in) {
      return std::ranges::any_of(in.counts, [&](const auto& entry) {
        const auto& [other, count] = entry;
        return other.text == fact.text && count > model_.stages[0].count(other) &&
               (other.request == fact.request || !plan_.verify[fact.request].has_identifier);
      });
    };
    return fact.text.contains("{id}") && !pages_.contains(fact.request) && shows(model) &&
           !shows(view);
  }

  /// After an earlier write, a part of the effects is no proof, because that write may have become
  /// visible late in the model.
  Finding judge_refusal(const Session::Record& round, const View& view) const {
    const Step& refused = plan_.round[round.accepted];
    const View& before = model_.stages[round.accepted];
    std::size_t effects = 0, seen = 0;
    for (const auto& [fact, count] : model_.stages[round.accepted + 1].counts) {
      if (count <= before.count(fact) || !view.asked.contains(fact.request)) continue;
      ++effects, seen += view.count(fact) > before.count(fact) ? 1U : 0U;
    }
    if (effects == 0 && round.effect == kFailure && audit_ != Audit::kWithStubs) {
      return {kDoubt, "`verify` cannot look for the effect of a refusal (" + round.error +
                          "); add a request that shows it without a value of that response, or set "
                          "`workload.refusable: none`"};
    }
    const std::string text =
        round.session.identifier + " can be read back, although " + round.error;
    if (seen == 0) return {};
    if (seen < effects && has_write(std::span(plan_.round).first(round.accepted)))
      return {kDoubt, "refused: a part of the change of " + text};
    return {round.effect,
            "refused: the change of " + text +
                (round.effect == kFailure ? ""
                                          : "; add `refusable: all` to `workload` if a refusal "
                                            "must have no effect, or `refusable: none` if " +
                                                request_line(refused) + " may have one")};
  }

  /// An instance that does not serve shows nothing, which only a standby may do.
  Finding silence() {
    using conversation::Standbys;
    Finding found;
    for (const auto& [request, errors] : viewer_.silent) {
      const Step& step = plan_.verify[request];
      const std::set<std::string>& served = model_.served_at_first[request];
      for (const auto& [address, error] : errors) {
        const std::string text =
            "unreadable: " + request_line(step) + " to " + name_at(address) + error;
        if (step.standbys == Standbys::kNone && audit_ != Audit::kFirst)
          found.add({kFailure, text});
        if (step.standbys == Standbys::kUnstated &&
            !conversation::guess_standby({served.contains(address), served.size()}))
          found.add({kDoubt, text + "; add `standbys: none` to `workload` if every instance must "
                                    "serve, or else name its service there"});
      }
    }
    return found;
  }

  /// Whether the request shows what the round's request with this index does. If that one supplies
  /// its values, a response without the identifier may only show the absence of something.
  bool shows_effect(std::size_t request, std::size_t write) const {
    const View &before = model_.stages[write], &after = model_.stages[write + 1];
    const bool is_last = !has_write(std::span(plan_.round).subspan(write + 1));
    if (!after.asked.contains(request)) return false;
    const auto tells = [&](const auto& entry) {
      const Fact& fact = entry.first;
      return fact.request == request && fact.kind != kMention &&
             before.count(fact) != after.count(fact) &&
             (before.asked.contains(request) ||
              (fact.kind != kStatus && (is_last || after.mentions(request))));
    };
    return std::ranges::any_of(before.counts, tells) || std::ranges::any_of(after.counts, tells);
  }

  std::vector<const Step*> unproven_writes() const {
    std::vector<const Step*> writes;
    for (std::size_t write = 0; write < plan_.round.size(); ++write) {
      bool is_shown = !writes_identifier(plan_.round[write]);
      for (std::size_t i = 0; i < plan_.verify.size(); ++i) is_shown |= shows_effect(i, write);
      if (!is_shown) writes.push_back(&plan_.round[write]);
    }
    return writes;
  }

  /// A request that answers alike throughout a round proves nothing, as with a mistyped URL. That
  /// is harmless if the others show every write.
  Finding lack_of_proof() const {
    std::vector<bool> is_useful(plan_.verify.size());
    for (std::size_t i = 0; i < plan_.verify.size(); ++i) {
      for (std::size_t write = 0; write < plan_.round.size(); ++write)
        is_useful[i] = is_useful[i] || shows_effect(i, write);
    }
    const bool has_unproven_write = !unproven_writes().empty();
    const bool has_no_proof = std::ranges::count(is_useful, true) == 0;
    for (std::size_t i = plan_.verify.size(); i-- > 0 && (has_unproven_write || has_no_proof);) {
      if (!is_useful[i] && (plan_.verify[i].captures.empty() || has_no_proof))
        return {kDoubt, request_line(plan_.verify[i]) +
                            " answers alike before and after the round, so it proves nothing; "
                            "check its URL, or add [Asserts] that only an accepted round meets"};
    }
    return {};
  }

  const Plan& plan_;
  Audit audit_;
  std::size_t audited_, rounds_ = 0;
  Viewer viewer_;
  Model model_;
  std::set<std::size_t> confirmed_, missed_;  // By their place in the records.
  std::set<std::size_t> pages_;  // The requests that show only a limited number of rounds.
};

}  // namespace

int read_back(Arguments arguments, Audit audit, bool samples) {
  constexpr const char* kAudits = "/data/audits";  // For each, the number of rounds until then.
  const std::vector<std::string> audits = lines_of(kAudits);
  const Plan plan(milliseconds_in(arguments[0]), arguments.subspan(2));
  ReadBack check(plan, audit, samples && !audits.empty() ? std::stoul(audits.back()) : 0);
  std::chrono::seconds pause(1);
  Finding found = check.look(pause, false);
  const auto end = Clock::now() + milliseconds_in(arguments[1]);
  for (; found.weight > (audit == Audit::kFirst ? kDoubt : kNone) && Clock::now() < end;
       pause *= 2) {
    std::this_thread::sleep_until(std::min(Clock::now() + pause, end));
    found = check.look(pause, /*renews_stages=*/found.weight == kDoubt);
  }
  if (audit != Audit::kFirst) found = check.after_controls(found, milliseconds_in(arguments[1]));
  check.store_model();
  if (audit != Audit::kFirst) append_line(kAudits, std::to_string(check.rounds()));
  if (found.weight == kNone && audit != Audit::kFirst) check.note_what_is_unseen();
  if (found.weight == kNone || (found.weight == kDoubt && audit == Audit::kFirst)) return 0;
  return std::puts(found.text.c_str()), found.weight == kFailure ? 1 : servers::kUndecidedExitCode;
}

}  // namespace seedbed::http
