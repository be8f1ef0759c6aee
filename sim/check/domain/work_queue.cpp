#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/check/domain/coordination.h"
#include "sim/check/domain/unknown_dequeues.h"
#include "sim/check/history/value_numbers.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed::domain {

namespace {

struct WorkItem {
  std::uint32_t enqueue = kNone, dequeue = kNone;
  std::uint32_t attempts = 0;  // The enqueues that did not fail.
  std::uint32_t deliveries = 0;
};

/// Returns the last empty dequeue of the final ones, provided that every consumer has got that
/// far. Each may be draining its own server.
std::uint32_t end_of_drain(const history::Recorded& recorded) {
  std::map<std::int64_t, std::uint32_t> last;  // By process.
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const history::RecordedOp& op = recorded.operations[i];
    if (!op.is("dequeue") || op.invoked <= recorded.settled) continue;
    if (op.ok()) last[op.process] = i;
    else last.erase(op.process);  // The client goes on under another process number, if at all.
  }
  std::uint32_t end = kNone;
  for (const auto& [process, i] : last) {
    if (!recorded.operations[i].value.is_nil()) return kNone;
    end = end == kNone ? i : std::max(end, i);
  }
  return end;
}

/// Finds a dequeue that returned nothing while an acknowledged message was waiting.
void find_false_empties(const history::Recorded& recorded, std::vector<QueueDelivery> deliveries,
                        Findings& findings) {
  const std::vector<history::RecordedOp>& ops = recorded.operations;
  std::ranges::sort(deliveries, {}, [&](QueueDelivery d) { return ops[d.enqueue].returned; });
  const QueueDelivery* last = nullptr;  // Of those that are enqueued, it is dequeued last.
  auto next = deliveries.begin();
  for (std::uint32_t i = 0; i < ops.size(); ++i) {
    for (; next != deliveries.end() && ops[next->enqueue].returned < ops[i].invoked; ++next) {
      if (last == nullptr || next->dequeue > last->dequeue) last = &*next;
    }
    const bool is_empty = ops[i].is("dequeue") && ops[i].ok() && ops[i].value.is_nil();
    if (!is_empty || last == nullptr || ops[last->dequeue].invoked < ops[i].returned) continue;
    findings.add("not-empty",
                 fmt::format("a dequeue found no message while message {} was in the queue",
                             to_text(ops[last->enqueue].value, 30)),
                 {last->enqueue, i, last->dequeue});
  }
}

struct QueueTally {
  std::vector<std::uint32_t> missing;  // The enqueues of the messages that were never dequeued.
  std::vector<QueueDelivery> deliveries;
  std::uint64_t acknowledged = 0;
  std::size_t unknown = 0;  // The dequeues that may have taken a message.
  bool is_fifo = false;     // The queue promises its order,
  bool is_ordered = false;  // and it has kept that.
};

void find_lost_messages(const history::Recorded& recorded, QueueTally tally, Findings& findings) {
  std::vector<std::uint32_t>& missing = tally.missing;
  const std::uint32_t end = end_of_drain(recorded);
  const auto may_be_queued = [&](std::uint32_t i) {
    return end == kNone || recorded.operations[i].returned > recorded.operations[end].invoked;
  };
  const UnknownDequeues dequeues(recorded, tally.deliveries);
  std::vector<std::uint32_t> suspects = missing;
  if (tally.unknown > 0)
    suspects = dequeues.cannot_take(missing, {.is_ordered = tally.is_ordered, .is_prompt = true});
  if (suspects.empty()) {
    if (!missing.empty()) {
      findings.note("unverified", fmt::format("dequeues with an unknown outcome may have taken {}",
                                              missing.size()));
    }
    if (missing.size() == tally.acknowledged)
      findings.undecided("no acknowledged message was dequeued");
    return;
  }
  const bool is_drained = std::erase_if(missing, may_be_queued) == 0;
  if (missing.empty() ||
      (tally.unknown > 0 && dequeues.cannot_take(missing, {.is_ordered = tally.is_fifo}).empty())) {
    findings.undecided(
        !is_drained
            ? "the queue was not drained at the end; a longer `settle` gives it more time"
            : fmt::format("message {} is missing, and a dequeue with an unknown outcome can have "
                          "taken it only long after its timeout, or out of order",
                          to_text(recorded.operations[suspects.front()].value, 30)));
    return;
  }
  // The report names the first, which must not be one that a dequeue may well have taken.
  std::stable_partition(missing.begin(), missing.end(),
                        [&](auto i) { return std::ranges::binary_search(suspects, i); });
  for (const std::uint32_t i : missing) {
    findings.mark_lost(i);
    findings.add("lost", "message " + to_text(recorded.operations[i].value, 30), {i, end});
  }
  findings.summarize("lost", tally.acknowledged, "acknowledged message", "never dequeued");
  if (tally.unknown > 0)
    findings.note("dequeues with an unknown outcome", std::to_string(tally.unknown));
}

}  // namespace

CheckReport check_work_queue(const history::Recorded& recorded, const CheckOptions& options) {
  Findings findings(recorded);
  history::ValueNumbers numbers;
  std::vector<WorkItem> items;
  std::size_t unknown = 0;
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const history::RecordedOp& op = recorded.operations[i];
    const bool enqueues = op.is("enqueue");
    if (!enqueues && !op.is("dequeue")) {
      detail::refuse_function(op, "work queue", ":enqueue and :dequeue");
    }
    if (!enqueues && op.completion == Completion::kInfo && options.level != "total-queue")
      ++unknown;
    if (!enqueues && (!op.ok() || op.value.is_nil())) continue;
    const std::uint32_t number = numbers.of(op.value);
    WorkItem& item = number == items.size() ? items.emplace_back() : items[number];
    if (!enqueues) item.dequeue = i, ++item.deliveries;
    if (enqueues && (item.enqueue == kNone || op.ok())) item.enqueue = i;
    if (enqueues && !op.failed()) ++item.attempts;
  }

  const bool is_fifo = options.level == "fifo";
  std::vector<QueueDelivery> deliveries;
  std::vector<std::uint32_t> missing;
  std::uint64_t acknowledged = 0;
  for (std::uint32_t n = 0; n < items.size(); ++n) {
    const WorkItem& item = items[n];
    const std::string name = to_text(numbers[n], 30);
    const bool is_acknowledged = item.enqueue != kNone && recorded.operations[item.enqueue].ok();
    acknowledged += is_acknowledged ? 1 : 0;
    if (item.deliveries > 0 && item.attempts == 0) {
      const char* why = item.enqueue == kNone ? "but never enqueued" : "though its enqueue failed";
      findings.add("unexpected", fmt::format("message {} was dequeued {}", name, why),
                   {item.dequeue});
    } else if (item.deliveries > item.attempts && (options.level == "exactly-once" || is_fifo)) {
      findings.add("duplicated",
                   fmt::format("message {} was dequeued {} times", name, item.deliveries),
                   {item.enqueue, item.dequeue});
    } else if (item.deliveries == 0 && is_acknowledged) {
      missing.push_back(item.enqueue);
    } else if (item.deliveries == 1 && item.attempts == 1 && is_acknowledged) {
      deliveries.push_back({item.enqueue, item.dequeue});
    }
  }
  Findings disorder(recorded);
  Findings& order = is_fifo ? findings : disorder;
  find_reordered_messages(recorded, order);
  find_false_empties(recorded, deliveries, order);

  const bool is_ordered = !order.has("reordered") && !order.has("not-empty");
  find_lost_messages(
      recorded,
      {std::move(missing), std::move(deliveries), acknowledged, unknown, is_fifo, is_ordered},
      findings);
  return std::move(findings).report();
}

}  // namespace seedbed::domain
