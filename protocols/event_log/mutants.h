// An event log with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/event_log/node.h"

namespace seedbed::event_log {

/// Kafka before KIP-101: a follower cuts its log to the watermark that it knows, which lags.
struct CutsToTheWatermark : Mutant<CutsToTheWatermark, Node> {
  bool asks_where_to_cut() const override { return false; }
};

/// Kafka before KIP-279: of an epoch that it does not know a leader tells the end of its log.
struct AnswersUnknownEpochs : Mutant<AnswersUnknownEpochs, Node> {
  Partition::EpochEnd end_for(const Partition& p, Epoch epoch) const override {
    const Partition::EpochEnd end = p.end_of(epoch);
    return end.epoch == epoch ? end : Partition::EpochEnd{epoch, p.end()};
  }
};

/// Unclean leader election: whoever lives may lead.
struct ElectsWhoeverLives : Mutant<ElectsWhoeverLives, Node> {
  ServerSet candidates(const Placement&, ServerSet replicas, ServerSet up) const override {
    return replicas & up;
  }
};

/// KAFKA-14704: the watermark of a replica rises before it has cut off what must go.
struct ShowsBeforeCutting : Mutant<ShowsBeforeCutting, Node> {
  bool cuts_first() const override { return false; }
};

/// A follower truncates its log in memory only, so a restart brings the records back.
struct ForgetsItsCuts : Mutant<ForgetsItsCuts, Node> {
  bool saves_cuts() const override { return false; }
};

/// The leader counts the in-sync replicas when it accepts a record, but not when it commits it.
struct CommitsWithTooFew : Mutant<CommitsWithTooFew, Node> {
  bool may_advance(const Replica&) const override { return true; }
};

/// A consumer that was taken for dead goes on committing.
struct CommitsAsAZombie : Mutant<CommitsAsAZombie, Node> {
  bool may_commit(const Group&, NodeId, const Commit&) const override { return true; }
};

/// The leader does not look at the numbers of records that come again.
struct TakesAllThatComes : Mutant<TakesAllThatComes, Node> {
  bool is_next(std::uint64_t, std::uint64_t) const override { return true; }
};

/// A consumer says that it has done what it is about to do.
struct CommitsBeforeWork : Mutant<CommitsBeforeWork, Node> {
  bool commits_after_work() const override { return false; }
};

/// Nobody asks the registry whether a new version can read what is there.
struct AddsARequiredField : Mutant<AddsARequiredField, Node> {
  bool registry_takes(std::uint32_t) const override { return true; }
};

}  // namespace seedbed::event_log
