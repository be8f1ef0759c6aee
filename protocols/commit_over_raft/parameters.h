// What two-phase commit over Raft groups can be told to do: what both can, as far as it makes
// sense.
#pragma once

#include "protocols/raft/parameters.h"
#include "protocols/two_phase_commit/parameters.h"
#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::commit_over_raft {

namespace tpc = two_phase_commit;

struct Parameters {
  std::uint32_t coordinators = 1;
  bool presumed_abort = false;
  bool cooperative = false;
  Duration vote_timeout = 500_ms;
  Duration inquiry_timeout = 200_ms;
  Range<Duration> election_timeout{150_ms, 300_ms};
  Duration heartbeat = 50_ms;
  Duration batch = 1_ms;
  bool pre_vote = false;
  bool check_quorum = false;

  constexpr void parameters(auto& p) {
    p("coordinators", coordinators,
      "number of groups that act as coordinators; these are the first groups, and the remaining "
      "groups store the data",
      1U, 63U);
    p("presumed_abort", presumed_abort,
      "whether a coordinator treats an unknown transaction as aborted, so that aborts are neither "
      "forced to the log nor acknowledged",
      "false | true");
    p("cooperative", cooperative,
      "whether an in-doubt participant also queries the other participants", "false | true");
    p("vote_timeout", vote_timeout,
      "time from the start of a transaction until the coordinator aborts it because votes are "
      "missing; also the retry interval for unacknowledged decisions",
      1_ms, tpc::kHour, "300ms | 500ms | 1s");
    p("inquiry_timeout", inquiry_timeout,
      "time that a prepared participant waits for the decision before each inquiry", 1_ms,
      tpc::kHour, "50ms | 200ms | 1s");
    p("election_timeout", election_timeout,
      "time without a message from a group's leader before a member starts an election", 1_ms,
      tpc::kHour, "150ms..300ms | 100ms..150ms | 200ms..1s");
    p("heartbeat_interval", heartbeat, "interval between the heartbeats of a group's leader", 1_ms,
      tpc::kHour, "20ms | 50ms | 90ms");
    p("batch_delay", batch, "time for which a group's leader batches writes", 0_ms, 1000_ms,
      "0s | 1ms | 5ms");
    p("pre_vote", pre_vote,
      "whether a member checks that it could win an election before starting one", "false | true");
    p("check_quorum", check_quorum,
      "whether a group's leader steps down when it cannot reach a majority", "false | true");
  }

  tpc::Parameters commit() const {
    tpc::Parameters p;
    p.coordinators = coordinators;
    p.presumed_abort = presumed_abort;
    p.cooperative = cooperative;
    p.vote_timeout = vote_timeout;
    p.inquiry_timeout = inquiry_timeout;
    return p;
  }
  /// For validation. The journal's replicas get these parameters by their names.
  raft::Parameters replication() const {
    raft::Parameters p;
    p.election_timeout = election_timeout;
    p.heartbeat = heartbeat;
    p.batch = batch;
    p.pre_vote = pre_vote;
    p.check_quorum = check_quorum;
    return p;
  }
};

}  // namespace seedbed::commit_over_raft
