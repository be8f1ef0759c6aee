#include "protocols/two_phase_commit/coordinator_invariants.h"

#include <algorithm>
#include <utility>

namespace seedbed::two_phase_commit {

void CoordinatorRules::after(const Servers<Site>& servers, NodeId n, const Site& s,
                             Report& report) {
  const Parameters& parameters = s.commit_parameters();
  std::map<TxnId, Open>& all = open_[n];
  if (!servers.exchange().handled) {  // `write_ahead_log` compares these with the disk.
    all.clear();
    for (const auto& [txn, global] : s.globals()) {
      all[txn].commit = global.commit;
      for (const Coordinator::Part& part : global.parts) all[txn].parts.push_back({part.node});
    }
  }
  for (const auto& [to, work] : servers.sent<Work>()) all[work->txn].parts.push_back({to});
  const TxnId* txn =
      handled_txn<Worked, Vote, Recorded, Ack, Inquiry, TellAgain, VoteTimeout>(servers);
  if (txn == nullptr) return;
  const Rules rules(report, n, *txn);
  const auto found = all.find(*txn);
  if (found != all.end()) found->second.receive(servers);
  const auto commit = found != all.end() ? found->second.commit : parameters.presumed_commit;
  for (const auto& [to, decision] : servers.sent<Decision>()) {
    rules.require(decision->commit == commit,
                  "sent a decision that follows neither from the votes nor from the presumption");
  }
  if (found == all.end() || s.globals().contains(*txn)) return;
  rules.require(commit && (!needs_acks(parameters, *commit) ||
                           std::ranges::none_of(found->second.parts, &Received::needs_decision)),
                "forgot a decision before all participants had acknowledged it");
  all.erase(found);
}

/// Only the first message of each kind counts, and only in its phase.
void CoordinatorRules::Open::receive(const Servers<Site>& servers) {
  if (!commit && servers.handled<VoteTimeout>() != nullptr) commit = false;
  const auto part = std::ranges::find(parts, servers.sender(), &Received::from);
  if (part == parts.end()) return;
  part->acked |= servers.handled<Ack>() != nullptr;
  if (commit) return;
  const auto* worked = servers.handled<Worked>();
  if (worked != nullptr && !std::exchange(part->has_worked, true) && !worked->granted) {
    part->vote = Choice::kNo;
  }
  if (const auto* vote = servers.handled<Vote>(); vote && !part->vote) part->vote = vote->choice;
  if (part->vote == Choice::kNo) {
    commit = false;
  } else if (std::ranges::all_of(parts, [](const Received& p) { return p.vote.has_value(); })) {
    commit = true;
  }
}

}  // namespace seedbed::two_phase_commit
