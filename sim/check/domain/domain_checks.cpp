#include "sim/check/domain/domain_checks.h"

#include "sim/check/domain/coordination.h"
#include "sim/check/history/check_rows.h"
#include "sim/check/linearizability/encode.h"
#include "sim/check/linearizability/judge_parts.h"

namespace seedbed {

namespace {

using history::Recorded;

constexpr std::span<const std::string_view> kJepsen = kOperationFormats;
constexpr std::string_view kCounterLevels[] = {"bounds", "linearizable", "settled", "maelstrom",
                                               "converged"};
constexpr std::string_view kSetLevels[] = {"elements", "linearizable", "jepsen"};
constexpr std::string_view kSetFullLevels[] = {"elements", "linearizable", "jepsen", "settled",
                                               "converged"};
constexpr std::string_view kQueueLevels[] = {"delivery", "linearizable", "jepsen"};
constexpr std::string_view kWorkQueueLevels[] = {"at-least-once", "exactly-once", "fifo",
                                                 "total-queue"};
constexpr std::string_view kFencedLockLevels[] = {"fencing", "mutual-exclusion"};
constexpr std::string_view kKafkaLevels[] = {"log", "jepsen"};
constexpr std::string_view kBankLevels[] = {"non-negative", "any-balance"};

constexpr std::string_view kBroadcastLevels[] = {"delivery", "agreement", "no-duplication",
                                                 "no-creation", "no-resurrection"};
constexpr std::string_view kMembershipLevels[] = {"eventual", "accuracy"};

constexpr std::string_view kJepsenSource = "Kingsbury, Jepsen: checker.clj and tests/";

template <auto check>
CheckReport judge(const CheckInput& input, const CheckOptions& options) {
  return check(read_history(input), options);
}

/// Where "linearizable" is one of the levels.
template <auto check, auto encode>
CheckReport judge_either(const CheckInput& input, const CheckOptions& options) {
  const Recorded recorded = read_one_object(input, "service of this type");
  if (options.level != "linearizable") return check(recorded, options);
  const auto parts = encode(recorded, options);
  return report_of(judge_parts(parts, recorded, options.budget), recorded, "linearizable");
}

constexpr HistoryCheck kChecks[] = {
    {"echo",
     "An echo service: each :echo v must return [v v], the request and an identical response. "
     "Anomaly: another-answer. In Maelstrom's histories it returns a map with v under :echo, and "
     "every request must succeed (no-answer).",
     "Kingsbury, Maelstrom: workload/echo.clj",
     {},
     kJepsen,
     judge<domain::check_echo>},
    {"counter",
     "A counter with :add n, :increment, :decrement and :read v. Level `bounds`: each read lies "
     "between the lowest and highest value that the counter could have had during the read. Level "
     "`settled`: checks only final reads, which began after the last change and after any settling "
     "period that the history records. Level `maelstrom`: the same, but if it records none, the "
     "final reads are those that end the history, at most one for each process. Level "
     "`converged`: adds may be lost, but the final reads agree. Level "
     "`linearizable`: searches for a linearization, and also accepts :add-and-get [n v].",
     kJepsenSource, kCounterLevels, kJepsen, judge_either<domain::check_counter, encode_counter>},
    {"set",
     "A set with :add v and :read. Level `elements`: the last read contains every acknowledged "
     "element (anomaly: lost) and no element that was never added or whose add failed "
     "(unexpected). Level `jepsen`: allows elements whose add failed, like Jepsen's `set` checker. "
     "Level `linearizable`: searches for a linearization, and also accepts :remove v and :contains "
     "[v true].",
     kJepsenSource, kSetLevels, kJepsen, judge_either<domain::check_set, encode_set>},
    {"set-full",
     "A grow-only set that is read frequently, with :add v and :read. Once an element is known to "
     "exist, later reads may miss it only temporarily (stale). Reports lost, duplicated and "
     "unexpected elements, and counts those that were never read or were recovered. Level "
     "`settled`: every final read, which began after the last change and after any recorded "
     "settling period, contains every acknowledged element. Level `converged`: elements may be "
     "lost, but the final reads agree. Level `linearizable`: stale reads are "
     "violations too. Level `jepsen`: like Jepsen's `set-full` checker, does not check that the "
     "elements read were added.",
     kJepsenSource, kSetFullLevels, kJepsen, judge<domain::check_set_full>},
    {"queue",
     "A queue with :enqueue v, :dequeue v and :drain [v ...]. Level `delivery`: no message is "
     "lost, duplicated, unexpected or reordered. Level `jepsen`: like Jepsen's `total-queue`, "
     "reports only lost and unexpected messages; messages may be delivered twice, in any order, or "
     "after a failed enqueue. Level `linearizable`: searches for a FIFO linearization; a dequeue "
     "from an empty queue returns nil.",
     kJepsenSource, kQueueLevels, kJepsen, judge_either<domain::check_queue, encode_queue>},
    {"work-queue",
     "A queue with :enqueue v and :dequeue v, which consumers drain at the end until :dequeue "
     "returns nil. Level `at-least-once`: no message is lost or unexpected. Each dequeue with an "
     "unknown outcome accounts for one missing message that it can have taken. Level "
     "`total-queue`: it accounts for none. Level `exactly-once`: no message is duplicated. Level "
     "`fifo`: nor is one reordered, and only an empty queue returns nil (not-empty).",
     kJepsenSource, kWorkQueueLevels, kJepsen, judge<domain::check_work_queue>},
    {"leased-lock",
     "One lock, where :acquire and :release return its fencing token. A release succeeds only if "
     "the lock was still held. No token is granted twice (anomaly: duplicate-token). Level "
     "`fencing`: a later grant has a greater token (stale-token). Level `mutual-exclusion`: no "
     "token is granted between another one's grant and its successful release (two-holders). "
     "The history is undecided if a lock is soon lost: it is granted again, or its release fails "
     "with the value :not-held. Level `lease:2s`: within 2s of the request, that is an anomaly "
     "(two-holders, lost-lock).",
     "Kleppmann 2016, How to do distributed locking", kFencedLockLevels, kJepsen,
     judge<domain::check_fenced_lock>, domain::is_lease_level},
    {"watch",
     "Changes of one key: :put v returns [revision v], and :delete returns [revision nil], or nil "
     "if there was no key. :watch returns {:after revision, :events [[revision v] ...]}, or "
     "{:compacted revision, :after revision}. The events are the next changes, in order. "
     "Anomalies: nonmonotonic, skipped, divergent (two changes with one revision), duplicated, "
     "unexpected (a change without its own request), ignored-delete, stale-revision, "
     "false-compaction (it removes nothing that was asked for), and undelivered (a watch after the "
     "recorded settling period is behind, but returns no event).",
     "etcd, API guarantees: watch APIs",
     {},
     kJepsen,
     judge<domain::check_watch>},
    {"unique-ids",
     "Every :generate returns a unique id.",
     kJepsenSource,
     {},
     kJepsen,
     judge<domain::check_unique_ids>},
    {"bank",
     "Transfers between accounts. Every :read {account balance ...} has the same accounts as the "
     "first read and the same total (given by --init, or by the first read). No balance is "
     "negative, except at level `any-balance`.",
     kJepsenSource, kBankLevels, kJepsen, judge<domain::check_bank>},
    {"long-fork",
     "Keys that are each written once. No two reads of the same keys disagree on the order of the "
     "writes, and no read returns a value that was never written (unwritten-read).",
     kJepsenSource,
     {},
     kJepsen,
     judge<domain::check_long_fork>},
    {"kafka",
     "A partitioned log, in the format of Jepsen's Kafka workload: :send, :poll and :txn with "
     "[[:send k [offset v]] [:poll {k [[offset v] ...]}] ...]; :assign; :subscribe, after which "
     "polls may skip or rewind; :crash; and :debug-topic-partitions. Level `log` reports "
     "lost-write, inconsistent-offsets, duplicate, nonmonotonic-poll, nonmonotonic-send, "
     "poll-skip, their variants within a transaction (prefix int-), G1a, G1c, precommitted-read "
     "and unsent. Level `jepsen` also reports messages that were acknowledged but never polled "
     "(unseen). Level `log` reports those only after :debug-topic-partitions, when Jepsen's tests "
     "poll every message.",
     kJepsenSource, kKafkaLevels, kJepsen, judge<domain::check_kafka>},
    {"broadcast",
     "Values that every server must deliver: :broadcast [v server], :retract [v server] and :read "
     "[server [v ...]]; alternatively v and [v ...], with the server as :key. These levels check "
     "each server's last read after all changes and any recorded settling period: `delivery` "
     "(anomaly: undelivered), `agreement` (disagreement) and `no-resurrection` (resurrected: a "
     "retracted value is present). These check every read: `no-duplication` (duplicated) and "
     "`no-creation` (created).",
     "Cachin, Guerraoui and Rodrigues 2011, Introduction to Reliable and Secure Distributed "
     "Programming, chapter 3",
     kBroadcastLevels, kJepsen, judge<domain::check_broadcast>},
    {"convergence",
     "All reads that begin after the last change, and after any settling period that the history "
     "records, return the same value.",
     "Vogels 2009, Eventually consistent",
     {},
     kJepsen,
     judge<domain::check_convergence>},
    {"membership",
     "Membership views: :join n, :leave n and :crash n of nodes (--init [n1 n2] lists the initial "
     "members), and :view [n1 n2 ...] with the queried node as :key. A node that was in a view and "
     "stayed up is never declared dead (anomaly: false-suspicion). Level `eventual`: views after "
     "the last change contain every live node (missing) and no dead node (undetected). Level "
     "`within:5s`: this also holds 5s after each change, for nodes that have been up for that "
     "long. Level `detected:5s`: the same, but only requires that dead nodes are absent. Level "
     "`settled:60s`: reports errors that persist in all of a node's views from that time on. Level "
     "`accuracy`: reports only false suspicions.",
     "Chandra and Toueg 1996, Unreliable Failure Detectors", kMembershipLevels, kJepsen,
     judge<domain::check_membership>, domain::is_membership_level},
    {"lookup",
     "A ring of integer ids: :join n, :leave n and :crash n (--init [1 8] lists the initial "
     "members), and :lookup n with an integer :key. A lookup must return the key's successor (the "
     "first member at or after the key, wrapping around) at some instant during the lookup. "
     "Anomalies: wrong-successor, not-a-member, stranger, not-found.",
     "Stoica et al. 2001 (Chord); Zave 2017",
     {},
     kJepsen,
     judge<domain::check_lookup>},
    {"atomic-commitment",
     "Atomic commitment, with one :key per transaction: :begin [process ...], a process's :vote "
     "(:yes or :no), and the :decide (:commit or :abort) that a process learned. Anomalies: "
     "disagreement, changed-decision, commit-after-no, commit-without-vote (of a process listed in "
     ":begin), changed-vote.",
     "Skeen 1981; Bernstein, Hadzilacos and Goodman 1987, section 7.3",
     {},
     kJepsen,
     judge<domain::check_atomic_commitment>},
    {"saga",
     "Sagas, with one :key per saga: :begin [step ...], :step s, :compensate s, and :end "
     "(:completed or :compensated). A saga either completes all of its steps or is compensated in "
     "reverse order, and each effect happens once. Anomalies: incomplete, not-compensated, "
     "completed-and-compensated, steps-out-of-order, compensated-out-of-order, "
     "step-after-compensation, compensation-without-effect, duplicated-effect, "
     "duplicated-compensation.",
     "Garcia-Molina and Salem 1987, Sagas",
     {},
     kJepsen,
     judge<domain::check_saga>},
};

}  // namespace

std::span<const HistoryCheck> domain_checks() { return kChecks; }

}  // namespace seedbed
