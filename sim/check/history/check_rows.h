// The tables of history checks. families.h says which of them a program has.
//
//   for (const HistoryCheck& check : linear_checks()) ...
#pragma once

#include <span>

#include "sim/check/history/check_report.h"
#include "sim/check/history/recorded.h"

namespace seedbed {

std::span<const HistoryCheck> linear_checks();
std::span<const HistoryCheck> domain_checks();
std::span<const HistoryCheck> transaction_checks();
std::span<const HistoryCheck> run_checks();

/// Formats of single operations, whatever they are about.
inline constexpr std::string_view kOperationFormats[] = {"jepsen-edn", "jepsen-json", "jepsen-text",
                                                         "porcupine", "table"};

/// For checks of single operations. Throws BadHistory.
inline history::Recorded read_history(const CheckInput& input) {
  return history::read_history(input.source(), input.reading);
}
/// For those that know one object: a history of several keys is refused.
history::Recorded read_one_object(const CheckInput& input, std::string_view check);

/// "process 3: read 20, ok", and why it is shown.
WitnessOp witness_of(const history::RecordedOp& op, std::string role);

}  // namespace seedbed
