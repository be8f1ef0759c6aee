// Sends two requests of a round in both serial orders and together, each time with fresh
// identifiers, and compares what they and the GET requests of the round answer.
#include <algorithm>
#include <array>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <thread>

#include "sim/servers/traffic/round_report.h"
#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/identifiers.h"
#include "tools/http/outcome.h"

namespace seedbed::http {

namespace {

using detail::PairIdentifiers;
using Sides = std::vector<std::size_t>;

struct RequestOfRound {
  std::string host, port, head, body;

  std::string name() const { return head.substr(0, head.find(" HTTP/1.1")); }
  bool reads() const { return head.starts_with("GET "); }
  bool has_identifier() const { return filled(head + body, "") != head + body; }
};

struct Pair {
  std::vector<RequestOfRound> round;
  std::array<std::size_t, 2> index = {};
  PairIdentifiers identifiers = {};
  Clock::duration timeout = {};

  std::string name_of(std::size_t side) const {
    const std::string name = round[index[side]].name();
    if (name != round[index[1 - side]].name()) return name;
    return side == 0 ? "the held request" : "the other request";
  }
  std::string status_of(std::size_t side) const { return "the status of " + name_of(side); }
};

/// Sends the pair once, within the one or two rounds that it belongs to.
class Trial {
 public:
  explicit Trial(const Pair& pair) : pair_(pair), round_(pair.round) {
    ids_[0] = fresh_identifier(!is_shared());
    ids_[1] = rounds() == 2 ? fresh_identifier() : ids_[0];
    for (std::size_t side = 0; side < rounds(); ++side) prepare(side);
    for (std::size_t i = 0; i < round_.size(); ++i) {
      if (round_[i].reads() && !round_[i].has_identifier()) before_[i] = call(i, 0).body;
    }
  }

  void send_in_turn(const Sides& order) {
    for (const std::size_t side : order) note_response(side, call(pair_.index[side], side));
  }

  void send_together() {
    std::printf("%c\n", detail::kAttemptMark[0]);
    std::fflush(stdout);
    std::array connections = {send(pair_.index[0], 0), send(pair_.index[1], 1)};
    for (const std::size_t side : {0U, 1U})
      note_response(side, receive(std::move(connections[side]), pair_.index[side]));
  }

  Outcome read_back() {
    for (std::size_t i = 0; i < round_.size(); ++i) {
      if (round_[i].reads() && (is_shared() || before_.contains(i)))
        note(i, round_[i].name() + " afterwards", call(i, 0));
    }
    for (std::size_t side = 0; side < rounds(); ++side) complete(side);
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
      if (is_shared() && (round_[i].reads() || std::ranges::count(pair_.index, i) > 0)) continue;
      const unsigned status = call(i, side).status;
      if (!is_shared() && !detail::is_accepted_status(status))
        throw std::runtime_error(round_[i].name() + " got " + std::to_string(status));
    }
  }

  /// Sends the rest of a round, which ends at its first request that is not accepted.
  void complete(std::size_t side) {
    if (!is_accepted_[side] && (rounds() == 2 || !is_accepted_[1])) return;
    for (std::size_t i = place_in(side) + 1; i < round_.size(); ++i) {
      if (round_[i].reads() && is_shared()) continue;
      const Response response = call(i, side);
      if (round_[i].reads() && round_[i].has_identifier())
        note(i, round_[i].name() + " after " + pair_.name_of(side), response);
      if (!detail::is_accepted_status(response.status)) return;
    }
    if (!is_shared()) record_acceptance(ids_[side]);
  }

  std::unique_ptr<Connection> send(std::size_t index, std::size_t side) const {
    const RequestOfRound& request = round_[index];
    const std::string body = filled(request.body, ids_[side]);
    auto connection =
        std::make_unique<Connection>(request.host, request.port, Clock::now() + pair_.timeout);
    connection->write(filled(request.head, ids_[side]) +
                      "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
    return connection;
  }
  Response receive(std::unique_ptr<Connection> connection, std::size_t index) const {
    return connection->read_response(round_[index].head.starts_with("HEAD "));
  }
  Response call(std::size_t index, std::size_t side) const {
    return receive(send(index, side), index);
  }

  void note_response(std::size_t side, const Response& response) {
    is_accepted_[side] = detail::is_accepted_status(response.status);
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
  const std::vector<RequestOfRound>& round_;
  std::array<std::string, 2> ids_;
  std::array<bool, 2> is_accepted_ = {};
  std::map<std::size_t, std::string> before_;  // The bodies of the reads that all rounds share.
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
    is_accepted |= serial[side][0].at(pair.status_of(side)).starts_with('2');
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
  Pair pair = {.round = {},
               .index = {std::stoul(arguments[0]), std::stoul(arguments[1])},
               .identifiers = static_cast<PairIdentifiers>(arguments[2].at(0)),
               .timeout = milliseconds_in(arguments[3]) + 2 * milliseconds_in(arguments[4])};
  for (Arguments words = arguments.subspan(5); !words.empty(); words = words.subspan(4))
    pair.round.push_back({words[0], words[1], words[2], words[3]});
  const std::string anomaly = find_anomaly(pair);
  return anomaly.empty() ? 0 : (std::puts(anomaly.c_str()), 1);
} catch (const std::runtime_error& error) {
  std::puts(error.what());
  return detail::kUndecidedExitCode;
}

}  // namespace seedbed::http
