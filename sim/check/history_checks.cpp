#include <fmt/format.h>

#include "sim/check/history/check_rows.h"
#include "sim/check/history/families.h"

namespace seedbed {

history::Recorded read_one_object(const CheckInput& input, std::string_view check) {
  history::Recorded recorded = read_history(input);
  const history::RecordedOp* first = nullptr;
  for (const history::RecordedOp& op : recorded.operations) {
    if (op.key.is_nil()) continue;
    if (first == nullptr) first = &op;
    if (op.key == first->key) continue;
    throw history::BadHistory(
        op.offset(),
        fmt::format(
            "this history has several keys, such as {} and {}, but a {} is a single object; "
            "{}--independent checks each key separately",
            to_text(first->key, 20), to_text(op.key, 20), check,
            check.ends_with("register") ? "--model kv checks one register per key, and " : ""));
  }
  return recorded;
}

WitnessOp witness_of(const history::RecordedOp& op, std::string role) {
  WitnessOp witness{to_text(op), std::move(role), op.offset(), to_text(op, std::string::npos)};
  if (witness.whole == witness.text) witness.whole.clear();
  return witness;
}

const detail::LinkedChecks& detail::linked_checks() {
  static const LinkedChecks kLinked = [] {
    LinkedChecks linked;
    add_linked_families(linked);
    linked.add(run_checks());
    return linked;
  }();
  return kLinked;
}

std::vector<const HistoryCheck*> history_checks() { return detail::linked_checks().rows; }

const HistoryCheck* find_history_check(std::string_view name) {
  for (const HistoryCheck* check : detail::linked_checks().rows) {
    if (check->name == name) return check;
  }
  return nullptr;
}

}  // namespace seedbed
