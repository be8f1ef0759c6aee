#include "sim/workload/lost_writes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/workload/words.h"

namespace seedbed {

namespace {

bool is_acknowledged(const Operation& op, std::string_view function) {
  return op.function == function && op.completion == Completion::kOk;
}

/// Whether it is a successful read that began when the run had settled.
bool is_final(const Operation& op, std::string_view function, Time settled) {
  return is_acknowledged(op, function) && op.invoked_at >= settled;
}

/// The numbers of "[7 3]" or "{0 100, 1 95}".
std::vector<std::int64_t> numbers_in(std::string_view text) {
  Words words(text);
  std::vector<std::int64_t> numbers;
  if (!words.eat("[") && !words.eat("{")) return numbers;
  while (const auto number = words.number()) numbers.push_back(*number);
  return numbers;
}

/// The read may or may not see a transfer that overlaps it, or whose outcome is unknown.
std::vector<Range<std::int64_t>> possible_balances(const WorkloadConfig& config,
                                                   std::span<const Operation> operations,
                                                   const Operation& read) {
  std::vector<Range<std::int64_t>> balances(config.keys,
                                            {config.bank.balance, config.bank.balance});
  for (const Operation& op : operations) {
    if (op.invoked > read.returned) break;
    if (op.function != "transfer" || op.completion == Completion::kFail) continue;
    Words words(op.asked);
    words.eat("{");
    const auto field = [&](std::string_view name) {
      words.eat(name);
      return words.number().value_or(0);
    };
    Range<std::int64_t>& from = balances.at(static_cast<std::size_t>(field(":from")));
    Range<std::int64_t>& to = balances.at(static_cast<std::size_t>(field(":to")));
    const std::int64_t amount = field(":amount");
    from.min -= amount;
    to.max += amount;
    if (op.completion != Completion::kOk || op.returned > read.invoked) continue;
    from.max -= amount;
    to.min += amount;
  }
  return balances;
}

}  // namespace

LostWriteSearch find_lost_transfer(const WorkloadConfig& config,
                                   std::span<const Operation> operations, Time settled) {
  const auto is_final_read = [&](const Operation& op) { return is_final(op, "read", settled); };
  const auto read = std::find_if(operations.rbegin(), operations.rend(), is_final_read);
  if (read == operations.rend()) return {};
  const std::vector<Range<std::int64_t>> possible = possible_balances(config, operations, *read);
  const std::vector<std::int64_t> pairs = numbers_in(read->answered);
  for (std::size_t account = 0; account < std::min(possible.size(), pairs.size() / 2); ++account) {
    const std::int64_t balance = pairs[2 * account + 1];
    const auto [least, most] = possible[account];
    if (balance >= least && balance <= most) continue;
    return {true, LostWrite{&*read, fmt::format("account {} finally holds {}, but the acknowledged "
                                                "transfers leave it with {}{}",
                                                account, balance, least,
                                                least == most ? "" : fmt::format(" to {}", most))}};
  }
  return {true};
}

LostWriteSearch find_lost_edit(const WorkloadConfig& config, std::span<const Operation> operations,
                               Time settled) {
  std::int64_t least = 0;
  for (const Operation& op : operations) {
    if (is_acknowledged(op, "add") && op.returned_at < settled) ++least;
    if (op.function == "remove" && op.completion != Completion::kFail) --least;
  }
  LostWriteSearch search;
  for (const Operation& op : operations) {
    if (!is_final(op, "read", settled)) continue;
    // A set has each value once, and a register at most one value per client.
    const std::vector<std::int64_t> items = numbers_in(op.answered);
    if (items.size() <= std::max(config.documents.values, config.clients)) continue;
    search.has_examined = true;
    if (std::ssize(items) >= least) continue;
    return {true, LostWrite{&op, fmt::format("the final document has {} items, but the "
                                             "acknowledged edits leave at least {}",
                                             items.size(), least)}};
  }
  return search;
}

LostWriteSearch find_lost_block(const WorkloadConfig& /*config*/,
                                std::span<const Operation> operations, Time settled) {
  std::set<std::string_view> stored;
  LostWriteSearch search;
  for (const Operation& op : operations) {
    if (is_acknowledged(op, "put") && op.returned_at < settled) stored.insert(op.asked);
    if (!is_final(op, "get", settled) || !stored.contains(op.asked)) continue;
    search.has_examined = true;
    if (op.answered != fmt::format("[{} nil]", op.asked)) continue;
    return {true, LostWrite{&op, fmt::format("the put of block {} was acknowledged, but the final "
                                             "get does not find it",
                                             op.asked)}};
  }
  return search;
}

LostWriteSearch find_lost_row(const WorkloadConfig& /*config*/,
                              std::span<const Operation> operations, Time /*settled*/) {
  std::map<std::pair<NodeId, std::string_view>, const Operation*> first_seen;
  LostWriteSearch search;
  for (const Operation& op : operations) {
    if (!is_acknowledged(op, "get")) continue;
    const bool has_row = op.answered != "[]";
    const auto seen = first_seen.find({op.client, op.asked});
    if (seen == first_seen.end()) {
      if (has_row) first_seen.emplace(std::pair(op.client, op.asked), &op);
      continue;
    }
    if (seen->second->returned > op.invoked) continue;
    search.has_examined = true;
    if (has_row) continue;
    return {true, LostWrite{&op, fmt::format("the row {} that its client read at {} is gone",
                                             op.asked, to_text(seen->second->returned_at))}};
  }
  return search;
}

}  // namespace seedbed
