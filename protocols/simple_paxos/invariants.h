// The paper's safety and liveness requirements (Lamport 2001, section 2.1), checked after each
// event on the process that handled it.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/simple_paxos/server.h"
#include "sim/base/identity.h"
#include "sim/base/text.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::simple_paxos {

/// Detects whether a process learned a value in this event.
class News {
 public:
  bool any(NodeId n, const Server& s) {
    const bool changed = last_[n] != s.learned();
    last_[n] = s.learned();
    return changed && s.learned().number != 0;
  }

 private:
  PerNode<Proposal> last_;
  SEEDBED_IDENTITY(1);
};

/// "Only a value that has been proposed may be chosen."
class Validity {
 public:
  static constexpr std::string_view kName = "validity";
  static constexpr std::string_view kVacuousIf = "no value was learned";
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
    if (s.stable().tried != 0) proposers_.insert(n);  // each proposes itself
    if (!news_.any(n, s)) return;
    report.examined();
    if (proposers_.contains(s.learned().value)) return;
    report.fail("a value was chosen that nobody proposed", {n},
                fmt::format("{} learned the value {}, which no process proposed", to_text(n),
                            to_text(s.learned().value)));
  }

 private:
  News news_;
  ServerSet proposers_;
  SEEDBED_IDENTITY(2);
};

/// "Only a single value is chosen."
class Agreement {
 public:
  static constexpr std::string_view kName = "agreement";
  static constexpr std::string_view kVacuousIf = "no value was learned";
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
    if (!news_.any(n, s)) return;
    report.examined();
    if (first_.number == 0) first_ = s.learned();
    if (s.learned().value == first_.value) return;
    report.fail("two values were chosen", {n},
                fmt::format("{} learned the value {}, but {} was learned earlier", to_text(n),
                            to_text(s.learned().value), to_text(first_.value)));
  }

 private:
  News news_;
  Proposal first_;
  SEEDBED_IDENTITY(2);
};

/// "A process never learns that a value has been chosen unless it actually has been": a majority
/// has accepted the proposal.
class LearnedIsChosen {
 public:
  static constexpr std::string_view kName = "learned_is_chosen";
  static constexpr std::string_view kVacuousIf = "no value was learned";
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
    accepted_by_[s.stable().accepted.number].insert(n);
    if (!news_.any(n, s)) return;
    report.examined();
    const std::size_t acceptors = accepted_by_[s.learned().number].size();
    if (acceptors * 2 > s.processes()) return;
    report.fail("learned without a majority", {n},
                fmt::format("{} learned the value {}, which only {} of {} acceptors accepted",
                            to_text(n), to_text(s.learned().value), acceptors, s.processes()));
  }

 private:
  News news_;
  std::map<Number, ServerSet> accepted_by_;
  SEEDBED_IDENTITY(2);
};

/// An acceptor keeps its promises (P1a), even after a crash (2.5).
class PromisesKept {
 public:
  static constexpr std::string_view kName = "promises_kept";
  static constexpr std::string_view kVacuousIf = "no promise was made";
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
    for (const NodeId acceptor : s.promises() - counted_[n]) {
      promised_[acceptor] = std::max(promised_[acceptor], s.stable().tried);
    }
    counted_[n] = s.promises();
    if (promised_[n] != 0) report.examined();
    if (s.stable().promised >= promised_[n]) return;
    report.fail(
        "a promise was broken", {n},
        fmt::format("{} promised to reject proposals below {}, but now accepts any from {} up",
                    to_text(n), promised_[n], s.stable().promised));
    promised_[n] = s.stable().promised;  // Report the violation only once.
  }

 private:
  PerNode<ServerSet> counted_;  // The promises that each proposer has counted.
  PerNode<Number> promised_;    // The highest promise that each acceptor has given.
  SEEDBED_IDENTITY(2);
};

/// "If a value has been chosen, then a process can eventually learn the value": if a majority is up
/// and the run is long enough, every live process has learned it by the end.
class AllLearn {
 public:
  static constexpr std::string_view kName = "all_learn";
  static constexpr std::string_view kVacuousIf = "no majority is up at the end";
  void after(const Servers<Server>&, NodeId, const Server& s, Report&) {
    processes_ = s.processes();
  }
  void eventually(const Servers<Server>& servers, Report& report) {
    std::uint32_t up = 0;
    std::vector<NodeId> ignorant;
    for (const NodeId n : ServerSet::first(processes_)) {
      if (servers[n] == nullptr) continue;
      ++up;
      if (servers[n]->learned().number == 0) ignorant.push_back(n);
    }
    if (up * 2 <= processes_) return;
    report.examined();
    if (ignorant.empty()) return;
    const std::size_t count = ignorant.size();
    report.fail("a process has learned no value", std::move(ignorant),
                fmt::format("{} of {} live processes did not learn a value", count, up));
  }

 private:
  std::uint32_t processes_ = 0;
  SEEDBED_IDENTITY(1);
};

}  // namespace seedbed::simple_paxos
