#include <fmt/format.h>

#include <optional>

#include "sim/check/domain/domain_checks.h"
#include "sim/check/domain/findings.h"
#include "sim/check/history/value_numbers.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed::domain {

using history::Recorded;
using history::RecordedOp;
using history::Value;

namespace {

using Balances = std::vector<std::pair<Value, Value>>;  // account, balance

/// {account balance ...}, or a list of balances by account.
Balances balances_of(const RecordedOp& op) {
  Balances balances;
  const auto items = op.value.items();
  if (op.value.is_map()) {
    for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
      balances.emplace_back(items[i], items[i + 1]);
    }
  } else if (op.value.is_list()) {
    for (std::size_t i = 0; i < items.size(); ++i) {
      balances.emplace_back(Value::of(static_cast<std::int64_t>(i)), items[i]);
    }
  } else {
    detail::refuse_value(op, "expected {account balance ...} for :read");
  }
  return balances;
}

}  // namespace

CheckReport check_bank(const Recorded& recorded, const CheckOptions& options) {
  Findings findings(recorded);
  const Value initial = detail::initial_value(recorded, options);
  std::optional<Int128> total;
  if (initial.is_integer()) total = initial.integer();
  history::ValueNumbers accounts;  // of the first read
  std::uint64_t reads = 0;
  for (std::uint32_t i = 0; i < recorded.operations.size(); ++i) {
    const RecordedOp& op = recorded.operations[i];
    if (!op.is("read") && !op.is("transfer")) {
      detail::refuse_function(op, "bank", ":read and :transfer");
    }
    if (!op.is("read") || !op.ok() || op.value.is_nil()) continue;
    Int128 sum = 0;
    bool whole = true;
    for (const auto& [account, balance] : balances_of(op)) {
      const std::string name = to_text(account, 30);
      if (reads == 0) accounts.of(account);
      if (!accounts.find(account)) {
        findings.add("unexpected-key", fmt::format("a read returned the unknown account {}", name),
                     {i});
      }
      if (balance.is_nil()) {
        whole = false;
        findings.add("nil-balance", fmt::format("the balance of account {} is nil", name), {i});
      } else if (!balance.is_integer()) {
        detail::refuse_value(op, "expected an integer balance");
      } else if (balance.integer() < 0 && options.level != "any-balance") {
        findings.add(
            "negative-value",
            fmt::format("account {} has a negative balance of {}", name, balance.integer()), {i});
      }
      if (balance.is_integer()) sum += balance.integer();
    }
    ++reads;
    if (!total) total = sum;
    if (!whole || sum == *total) continue;
    findings.add("wrong-total",
                 fmt::format("the balances add up to {}, expected {}",
                             static_cast<std::int64_t>(sum), static_cast<std::int64_t>(*total)),
                 {i});
  }
  if (reads == 0) findings.never_read("the accounts were never read");
  return std::move(findings).report();
}

}  // namespace seedbed::domain
