#include "protocols/quorum_store/measures.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "sim/workload/metrics/outcome.h"

namespace seedbed::quorum_store {

namespace {

/// The writes and deletions that may have taken effect, by key and by the value that they leave.
using WritesByValue = std::map<std::pair<kv::Key, kv::Value>, std::vector<const Operation*>>;

/// A read is fresh if its value may come from `write`, or from a concurrent or later write.
bool is_fresh(const Operation& read, const Operation& write, const WritesByValue& writes) {
  const auto sources = writes.find({read.command.key, read.result});
  return sources != writes.end() &&
         std::ranges::any_of(sources->second, [&](const Operation* source) {
           return source->returned > write.invoked && source->invoked < read.returned;
         });
}

}  // namespace

void FreshReads::end(const World& world) {
  constexpr std::int64_t kOne = 1'000'000'000;  // Measures are in billionths.
  if (world.history().of_texts()) return;       // Only the kv workload has single values.
  const std::vector<Operation> operations = world.history().operations_of_load();
  const auto is_read = [](const Operation& op) {
    return op.command.function == kv::Function::kRead;
  };
  WritesByValue writes;
  for (const Operation& op : operations) {
    if (is_read(op) || op.completion == Completion::kFail) continue;
    writes[{op.command.key, op.command.value}].push_back(&op);
  }
  std::map<std::pair<NodeId, kv::Key>, const Operation*> previous;
  std::int64_t reads = 0, fresh = 0;
  for (const Operation& op : operations) {
    const Operation* const write = std::exchange(previous[{op.client, op.command.key}], &op);
    if (!is_read(op) || !metrics::succeeded(op) || write == nullptr || is_read(*write)) continue;
    if (!metrics::succeeded(*write) || write->returned > op.invoked) continue;
    ++reads;
    fresh += is_fresh(op, *write, writes) ? 1 : 0;
  }
  if (reads > 0) value_ = fresh * kOne / reads;
}

}  // namespace seedbed::quorum_store
