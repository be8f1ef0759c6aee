// The rules that the paper's guarantees rest on. A bug breaks them long before two values are
// chosen.
#pragma once

#include <string_view>

#include "protocols/simple_paxos/server.h"
#include "sim/base/identity.h"
#include "sim/check/handled_event.h"
#include "sim/check/per_node.h"

namespace seedbed::simple_paxos {

/// A process writes its state to stable storage before it reports that state to another (2.5).
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no process started";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
    const HandledEvent<Server> event{servers, n, s, report};
    const auto stored_by = [&](NodeId process) {
      const auto* stored = servers.world().durable(process).saved<Stable>();
      return stored != nullptr ? *stored : Stable{};
    };
    if (servers.world().is_synced(n)) {
      event.require(s.stable() == stored_by(n),
                    "has state in memory that differs from its stable storage");
    }
    constexpr auto kNotStored = "received state that is not in the sender's stable storage";
    if (const auto* m = event.handled<Prepare>()) {
      event.require(stored_by(event.sender()).tried >= m->number, kNotStored);
    }
    if (const auto* m = event.handled<Promise>()) {
      event.require(stored_by(event.sender()).promised >= m->number, kNotStored);
    }
    if (const auto* m = event.handled<Accepted>()) {
      event.require(stored_by(event.sender()).accepted.number >= m->proposal.number, kNotStored);
    }
  }
};

/// P2c (2.2): a proposal has a number of its own, the promises of a majority, and the value of the
/// highest-numbered proposal that those promises report.
class ProposalsAreSafe {
 public:
  static constexpr std::string_view kName = "proposals_are_safe";
  static constexpr std::string_view kVacuousIf = "no process sent a prepare request";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
    const HandledEvent<Server> event{servers, n, s, report};
    Attempt& attempt = attempts_[n];
    if (event.is_boot()) attempt = {};
    if (const auto* m = event.sent_to<Prepare>(n)) {
      event.require(m->number > attempt.number && (m->number - n.value) % s.processes() == 0,
                    "used a number that is not new, or not its own");
      attempt = {};
      attempt.number = m->number;
    }
    if (const auto* m = event.reply<Promise>()) {
      event.require(m->number == s.stable().promised && m->accepted == s.stable().accepted,
                    "sent a promise that misreports its state");
    }
    if (const auto* m = event.handled<Promise>(); m != nullptr && m->number == attempt.number) {
      attempt.promises.insert(event.sender());
      if (m->accepted.number > attempt.highest.number) attempt.highest = m->accepted;
    }
    const auto* m = event.sent_to<Accept>(n);
    if (m == nullptr) return;
    event.require(m->proposal.number == attempt.number && !attempt.is_issued &&
                      attempt.promises.size() * 2 > s.processes(),
                  "issued a proposal twice, or without the promises of a majority");
    event.require(attempt.highest.number == 0 || m->proposal.value == attempt.highest.value,
                  "did not propose the value of the highest-numbered proposal in the promises");
    attempt.is_issued = true;
  }

 private:
  struct Attempt {
    Number number = 0;
    ServerSet promises;
    Proposal highest;
    bool is_issued = false;
  };
  PerNode<Attempt> attempts_;
  SEEDBED_IDENTITY(1);
};

}  // namespace seedbed::simple_paxos
