#include "sim/check/history/evidence.h"

namespace seedbed {

Evidence::Bar bar_of(const history::RecordedOp& op, Evidence::Role role) {
  constexpr std::size_t kMaxValue = 28;
  std::string label = op.function.is_nil() ? "?" : std::string(op.function.text().substr(0, 24));
  if (!op.value.is_nil() || op.is("read") || op.is("get")) {
    label += ' ' + to_text(op.value, kMaxValue);
  }
  Evidence::Bar bar{.offset = op.offset(),
                    .process = op.process < 0 && op.process_name.empty() ? "?" : process_of(op),
                    .label = std::move(label),
                    .key = op.key.is_nil() ? "" : to_text(op.key, kMaxValue),
                    .completion = op.completion,
                    .begin = {op.invoked, op.invoked_time},
                    .role = role};
  if (op.completion != Completion::kInfo) {
    bar.end = {std::min(op.returned, op.completed), op.returned_time};
  }
  return bar;
}

std::vector<Evidence::Write> writes_like(const history::Recorded& recorded,
                                         std::span<const std::uint32_t> lost) {
  std::vector<Evidence::Write> writes;
  if (lost.empty()) return writes;
  std::vector<bool> is_lost(recorded.operations.size());
  for (const std::uint32_t i : lost) is_lost[i] = true;
  const std::string_view function = recorded.operations[lost.front()].function.text();
  for (std::size_t i = 0; i < recorded.operations.size(); ++i) {
    const history::RecordedOp& op = recorded.operations[i];
    if (op.ok() && (is_lost[i] || op.is(function))) {
      writes.push_back({{op.returned, op.returned_time}, is_lost[i]});
    }
  }
  return writes;
}

}  // namespace seedbed
