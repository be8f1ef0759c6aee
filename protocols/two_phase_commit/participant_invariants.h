// What a participant tells others follows from its phase: Mohan et al. 1986, sections 2 and 3;
// Bernstein et al. 1987, section 7.4.
//
//     Work                Prepare               Decision
//    ------> working ----------------> prepared --------> committed | aborted
//               |  `-----------------> left (it only read)
//               `--> aborted (wait-die, a no vote, a timeout, an abort, a peer's inquiry)
#pragma once

#include <algorithm>
#include <string_view>

#include "protocols/two_phase_commit/invariant_tools.h"
#include "protocols/two_phase_commit/site.h"

namespace seedbed::two_phase_commit {

class ParticipantRules {
 public:
  static constexpr std::string_view kName = "participant_rules";
  static constexpr std::string_view kVacuousIf = "no participant received a transaction";
  static constexpr bool kSeesMessages = true;
  bool concerned(NodeId, const Site& s) { return !s.coordinates(); }

  static void after(const Servers<Site>& servers, NodeId n, const Site& s, Report& report) {
    const TxnId* txn = handled_txn<Work, Prepare, Decision, Inquiry, ParticipantTimeout>(servers);
    if (txn == nullptr) return;
    const Rules rules(report, n, *txn);
    const Participant::Local* local = entry_of(s.locals(), *txn);
    const auto is = [&](Phase phase) { return local != nullptr && local->phase == phase; };
    for (const auto& [to, vote] : servers.sent<Vote>()) {
      rules.require((vote->choice == Choice::kYes) == is(Phase::kPrepared) &&
                        (vote->choice == Choice::kReadOnly) == is(Phase::kLeft),
                    "did not vote as its phase requires");
    }
    for (const auto& [to, told] : servers.sent<Decision>()) {
      // A read-only vote is not logged, so a participant that only reads may have forgotten it.
      rules.require(is(told->commit ? Phase::kCommitted : Phase::kAborted) &&
                        !(s.commit_parameters().read_only && only_reads(*local)),
                    "told a peer a decision that it cannot know");
    }
    rules.require(!is(Phase::kPrepared) || servers.sent<Ack>().empty(),
                  "acknowledged a decision that it has not carried out");
  }

 private:
  static bool only_reads(const Participant::Local& local) {
    const auto reads = [](const tx::Operation& op) { return op.function == tx::Function::kRead; };
    return !local.recovered && std::ranges::all_of(local.operations, reads);
  }
};

}  // namespace seedbed::two_phase_commit
