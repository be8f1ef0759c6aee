#include "sim/explore/exhaust/operation_tally.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>

#include "sim/workload/workload.h"

namespace seedbed::exhaustive {

OperationTally::Kinds OperationTally::note(const History& history) {
  // Transactions that only read have the same function as those that write.
  const bool are_transactions = scenario_.workload && scenario_.workload->kind->service == "txn";
  Kinds succeeded = 0;
  for (const Operation& op : history.operations()) {
    const Kinds kind = attempt(op.function, are_transactions ? op.asked : "");
    if (op.completion == Completion::kOk) succeeded |= kind;
  }
  for (const auto& [function, requests] : history.side_requests()) {
    if (requests.sent == 0) continue;
    const Kinds kind = attempt(function);
    if (requests.succeeded > 0) succeeded |= kind;
  }
  most_started_ = std::max(most_started_, history.invocations());
  succeeded_ |= succeeded;
  return succeeded;
}

OperationTally::Kinds OperationTally::attempt(std::string_view function, std::string_view value) {
  constexpr int kMostKinds = std::numeric_limits<Kinds>::digits;
  const std::string name = fmt::format("{}{}{}", function, value.empty() ? "" : " ", value);
  const auto bit = std::ranges::find(names_, name) - names_.begin();
  if (bit == kMostKinds) {
    throw CannotRun(fmt::format("exhaust expects at most {} different transactions", kMostKinds));
  }
  if (bit == std::ssize(names_)) names_.push_back(name);
  const Kinds kind = Kinds{1} << bit;
  if (std::ranges::count(scenario_.protocol->unsupported, function) == 0) expected_ |= kind;
  return kind;
}

std::string OperationTally::names_of(Kinds kinds) const {
  std::vector<std::string_view> names;
  for (std::size_t bit = 0; bit < names_.size(); ++bit) {
    if ((kinds >> bit & 1) != 0) names.push_back(names_[bit]);
  }
  return fmt::format("{}", fmt::join(names, " or "));
}

}  // namespace seedbed::exhaustive
