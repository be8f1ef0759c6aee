// Sends two requests of a round in both serial orders and together, each time with fresh
// identifiers, and compares what they and the GET requests of the round answer.
#include <algorithm>
#include <array>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <thread>

#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/client/commands.h"
#include "tools/http/client/identifiers.h"
#include "tools/http/client/outcome.h"
#include "tools/http/client/session.h"

namespace seedbed::http {

namespace {

using servers::PairIdentifiers;
using Sides = std::vector<std::size_t>;

struct Pair {
  Plan plan;
  std::array<std::size_t, 2> index = {};
  PairIdentifiers identifiers = PairIdentifiers::kSeparate;

  std::string name_of(std::size_t side) const {
    const std::string name = request_line(plan.round[index[side]]);
    if (name != request_line(plan.round[index[1 - side]])) return name;
    return side == 0 ? "the held request" : "the other request";
  }
  std::string status_of(std::size_t side) const { return "the status of " + name_of(side); }
};

struct Sent {
  Step step;
  std::unique_ptr<Transfer> transfer;
};
struct Reply : Response {
  std::string error;  // Why it is not accepted, or "".
};

/// Sends the pair once, within the one or two rounds that it belongs to.
class Trial {
 public:
  explicit Trial(const Pair& pair) : pair_(pair), round_(pair.plan.round) {
    ids_[0] = fresh_identifier(!is_shared());
    ids_[1] = rounds() == 2 ? fresh_identifier() : ids_[0];
    for (std::size_t side = 0; side < rounds(); ++side) {
      sessions_.push_back(Session::open(pair.plan, ids_[side]));
      prepare(side);
    }
    for (std::size_t i = 0; i < round_.size(); ++i) {
      if (round_[i].reads() && !round_[i].has_identifier) before_[i] = call(i, 0).body;
    }
  }

  void send_in_turn(const Sides& order) {
    for (const std::size_t side : order) note_response(side, call(pair_.index[side], side));
  }

  void send_together() {
    std::printf("%c\n", servers::kAttemptMark[0]);
    std::fflush(stdout);
    std::array calls = {send(pair_.index[0], 0), send(pair_.index[1], 1)};
    for (const std::size_t side : {0U, 1U}) note_response(side, receive(calls[side], side));
  }

  Outcome read_back() {
    for (std::size_t i = 0; i < round_.size(); ++i) {
      if (round_[i].reads() && (is_shared() || before_.contains(i)) &&
          sessions_[0].can_fill(round_[i].text()))
        note(i, request_line(round_[i]) + " afterwards", call(i, 0));
    }
    for (std::size_t side = 0; side < rounds(); ++side) complete(side);
    if (rounds() == 2 && is_accepted_[0] && is_accepted_[1] && pair_.index[0] == pair_.index[1])
      outcome_.merge(distinct_values(values_[0], values_[1]));
    return std::move(outcome_);
  }

 private:
  bool is_shared() const { return pair_.identifiers == PairIdentifiers::kShared; }
  std::size_t rounds() const { return pair_.identifiers == PairIdentifiers::kSeparate ? 2 : 1; }
  std::size_t place_in(std::size_t side) const {
    return is_shared() ? std::ranges::max(pair_.index) : pair_.index[side];
  }

  /// Sends what precedes the pair. A read could fill the very cache that the pair races for.
  void prepare(std::size_t side) {
    for (std::size_t i = 0; i < place_in(side); ++i) {
      const bool is_needless = round_[i].reads() && round_[i].captures.empty();
      if (is_shared() && (is_needless || std::ranges::count(pair_.index, i) > 0)) continue;
      const std::string error = call(i, side).error;
      if (!is_shared() && !error.empty()) throw std::runtime_error(error);
    }
  }

  /// Sends the rest of a round, which ends at its first request that is not accepted.
  void complete(std::size_t side) {
    if (!is_accepted_[side] && (rounds() == 2 || !is_accepted_[1])) return;
    for (std::size_t i = place_in(side) + 1; i < round_.size(); ++i) {
      if (round_[i].reads() && round_[i].captures.empty() && is_shared()) continue;
      const Reply response = call(i, side);
      if (round_[i].reads() && round_[i].has_identifier) {
        note(i, request_line(round_[i]) + " after " + pair_.name_of(side), response);
        values_[side].merge(values_in(response.body, request_line(round_[i])));
      }
      if (!response.error.empty()) return;
    }
    if (!is_shared()) sessions_[side].record({round_.size()});
  }

  Sent send(std::size_t index, std::size_t side) const {
    const Session& session = sessions_[side % rounds()];
    Sent sent = {session.fill(round_[index]), nullptr};
    sent.transfer = session.prepare(sent.step);
    sent.transfer->connect(), sent.transfer->send();
    return sent;
  }
  Reply receive(const Sent& sent, std::size_t side) {
    Reply reply = {sent.transfer->receive(), ""};
    reply.error = sessions_[side % rounds()].accept(sent.step, reply);
    return reply;
  }
  Reply call(std::size_t index, std::size_t side) {
    Reply reply;
    with_retries(round_[index],
                 [&] { return (reply = receive(send(index, side), side)).error.empty(); });
    return reply;
  }

  void note_response(std::size_t side, const Reply& response) {
    is_accepted_[side] = response.error.empty();
    values_[side] = values_in(response.body, request_line(round_[pair_.index[side]]));
    note(pair_.index[side], pair_.name_of(side), response);
  }

  void note(std::size_t index, const std::string& name, const Response& response) {
    outcome_["the status of " + name] = std::to_string(response.status);
    if (!round_[index].reads()) return;
    Outcome values = values_in(response.body, name);
    if (before_.contains(index))
      outcome_.merge(changes_between(values_in(before_[index], name), values));
    const auto general = [this](const std::string& text) {
      return replaced(replaced(text, ids_[0], "{id}"), ids_[1], "{other id}");
    };
    for (const auto& [key, value] : values) outcome_[general(key)] = general(value);
  }

  const Pair& pair_;
  const std::vector<Step>& round_;
  std::vector<Session> sessions_;  // One for each round.
  std::array<std::string, 2> ids_;
  std::array<bool, 2> is_accepted_ = {};
  std::map<std::size_t, std::string> before_;  // The bodies of the reads that all rounds share.
  std::array<Outcome, 2> values_;              // What each round has been told about itself.
  Outcome outcome_;
};

/// Serial trials precede and follow all interleaved ones, so a value that drifts is seen to vary.
/// Two trials of one order are adjacent, so a value that cycles is, too.
struct Comparison {
  Comparison(const Pair& pair, const std::vector<Sides>& orders, std::string_view schedule,
             Clock::duration rest)
      : serial(orders.size()) {
    int extra_trials = rest == Clock::duration() ? 50 : 10;
    const auto outcome_of = [&](const Sides* order) {
      Trial trial(pair);
      order != nullptr ? trial.send_in_turn(*order) : trial.send_together();
      std::this_thread::sleep_for(rest);
      return trial.read_back();
    };
    for (const char step : schedule) {
      const auto which = static_cast<std::size_t>(step - '0');
      if (step == 'x') interleaved.push_back(outcome_of(nullptr));
      else if (which < orders.size()) serial[which].push_back(outcome_of(&orders[which]));
    }
    // A value such as a number of pages changes only now and then, in serial trials too.
    const std::size_t all = interleaved.size();
    for (;; --extra_trials) {
      std::erase_if(interleaved, [&](const auto& o) { return difference_from(serial, o).empty(); });
      if (interleaved.empty() || interleaved.size() == all || extra_trials == 0) break;
      serial[0].push_back(outcome_of(orders.data()));
    }
  }

  SerialOutcomes serial;
  std::vector<Outcome> interleaved;  // Only those that no order explains.
};

/// A server may refuse a request because of a conflict, if that request then has no effect.
bool is_refusal(const std::string& status) {
  return status == "409" || status == "412" || status == "423" || status == "429" ||
         status == "503";
}

void require_steady_statuses(const Pair& pair, const SerialOutcomes& serial) {
  bool is_accepted = false;
  for (const std::size_t side : {0U, 1U}) {
    if (varies(serial, pair.status_of(side)))
      throw std::runtime_error("their statuses vary even in a serial order");
    const std::string& status = serial[side][0].at(pair.status_of(side));
    is_accepted |= status.starts_with('2') || status == pair.plan.round[pair.index[side]].status;
  }
  if (!is_accepted) throw std::runtime_error("neither is accepted in a serial order");
}

/// The second comparison rules out chance, and gives background work the time to catch up.
std::string find_anomaly(const Pair& pair) {
  constexpr std::chrono::milliseconds kRest(1'500);
  std::vector<Sides> orders = {{0, 1}, {1, 0}};
  const Comparison quick(pair, orders, "01xx10", {});
  if (quick.interleaved.empty()) return require_steady_statuses(pair, quick.serial), "";
  Sides survivors;
  for (const std::size_t side : {0U, 1U}) {
    if (!is_refusal(quick.interleaved.back().at(pair.status_of(side)))) survivors.push_back(side);
  }
  if (survivors.size() < 2) orders.push_back(survivors);
  const Comparison patient(pair, orders, "012x100xx210", kRest);
  if (patient.interleaved.empty()) return require_steady_statuses(pair, patient.serial), "";
  std::string difference = difference_from(patient.serial, patient.interleaved.back());
  if (survivors.size() < 2) {
    const std::string effect =
        difference_from({patient.serial[2], patient.serial[2]}, patient.interleaved.back());
    if (!effect.empty()) difference += ". The refusal has had an effect: " + effect;
  }
  if (patient.interleaved.size() < 3)
    throw std::runtime_error("only some of their interleavings differ: " + difference);
  return difference;
}

}  // namespace

int judge_pair(Arguments arguments) try {
  // A request may wait for the other one, and for the hold.
  const Pair pair = {
      Plan(milliseconds_in(arguments[3]) + 2 * milliseconds_in(arguments[4]), arguments.subspan(5)),
      {std::stoul(arguments[0]), std::stoul(arguments[1])},
      static_cast<PairIdentifiers>(arguments[2].at(0))};
  Session::expire(pair.plan);
  const std::string anomaly = find_anomaly(pair);
  return anomaly.empty() ? 0 : (std::puts(anomaly.c_str()), 1);
} catch (const std::runtime_error& error) {
  std::puts(error.what());
  return servers::kUndecidedExitCode;
}

}  // namespace seedbed::http
