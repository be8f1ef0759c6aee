#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/check/domain/coordination.h"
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
    if (!enqueues && op.completion == Completion::kInfo) ++unknown;
    if (!enqueues && (!op.ok() || op.value.is_nil())) continue;
    const std::uint32_t number = numbers.of(op.value);
    WorkItem& item = number == items.size() ? items.emplace_back() : items[number];
    if (!enqueues) item.dequeue = i, ++item.deliveries;
    if (enqueues && (item.enqueue == kNone || op.ok())) item.enqueue = i;
    if (enqueues && !op.failed()) ++item.attempts;
  }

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
    } else if (item.deliveries > item.attempts && options.level != "at-least-once") {
      findings.add("duplicated",
                   fmt::format("message {} was dequeued {} times", name, item.deliveries),
                   {item.enqueue, item.dequeue});
    } else if (item.deliveries == 0 && is_acknowledged) {
      missing.push_back(item.enqueue);
    }
  }
  if (options.level == "fifo") find_reordered_messages(recorded, findings);

  // A dequeue with an unknown outcome may have taken any one message.
  if (missing.size() <= unknown) {
    if (!missing.empty()) {
      findings.note("unverified", fmt::format("dequeues with an unknown outcome may have taken {}",
                                              missing.size()));
    }
    if (missing.size() == acknowledged) findings.undecided("no acknowledged message was dequeued");
    return std::move(findings).report();
  }
  const std::uint32_t end = end_of_drain(recorded);
  std::erase_if(missing, [&](std::uint32_t i) {
    return end == kNone || recorded.operations[i].returned > recorded.operations[end].invoked;
  });
  if (missing.size() <= unknown) {
    findings.undecided(
        "the queue was not drained at the end; a longer `settle` gives it more time");
    return std::move(findings).report();
  }
  for (const std::uint32_t i : missing) {
    findings.mark_lost(i);
    findings.add("lost", "message " + to_text(recorded.operations[i].value, 30), {i, end});
  }
  findings.summarize("lost", acknowledged, "acknowledged message", "never dequeued");
  if (unknown > 0) findings.note("dequeues with an unknown outcome", std::to_string(unknown));
  return std::move(findings).report();
}

}  // namespace seedbed::domain
