// Checks of linearizability: a row for each model. Those of registers are in register_checks.cpp.
#include "sim/check/history/check_rows.h"
#include "sim/check/history/families.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed {

namespace {

using history::Recorded;

constexpr std::string_view kLinearizable[] = {"linearizable"};
constexpr std::span<const std::string_view> kJepsen = kOperationFormats;

constexpr std::string_view kSource =
    "Herlihy and Wing 1990; Wing and Gong 1993; Lowe 2017; Horn and Kroening 2015";

template <auto encode>
CheckReport judge_with(const CheckInput& input, const CheckOptions& options,
                       std::string_view model) {
  const Recorded recorded = read_one_object(input, model);
  return report_of(judge_parts(encode(recorded, options), recorded, options.budget), recorded,
                   model);
}

constexpr HistoryCheck kChecks[] = {
    {"multi-register",
     "Several registers that are read and written atomically: :txn [[:read k v] [:write k v] ...].",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_multi_register>(i, o, "multi-register");
     }},
    {"unordered-queue", "An unordered queue with :enqueue v and :dequeue v.", kSource,
     kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_bag>(i, o, "unordered-queue");
     }},
    {"stack", "A LIFO stack with :push v and :pop v. A pop from an empty stack returns nil.",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_stack>(i, o, "stack");
     }},
    {"mutex",
     "A lock that any process may release, with :acquire, :release and :try_acquire. A "
     ":try_acquire that returns false did not take the lock and implies nothing about its state.",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_mutex>(i, o, "mutex");
     }},
    {"lock",
     "A lock that only its holder may release, with the same operations as `mutex`: :acquire, "
     ":try_acquire and :release.",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_lock>(i, o, "lock");
     }},
    {"fenced-lock",
     "A lock held by a process, whose :acquire returns a fencing token higher than all earlier "
     "tokens.",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_fenced_lock>(i, o, "fenced-lock");
     }},
    {"log",
     "A log with offsets: :append v returns [offset v], and :read returns [offset v], with nil for "
     "an empty offset.",
     kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_log>(i, o, "log");
     }},
    {"id-generator", "Every :generate returns a unique id.", kSource, kLinearizable, kJepsen,
     [](const CheckInput& i, const CheckOptions& o) {
       return judge_with<encode_ids>(i, o, "id-generator");
     }},
};

}  // namespace

std::span<const HistoryCheck> linear_checks() { return kChecks; }

void detail::add_domain_checks(LinkedChecks& linked) {
  linked.add(linear_checks());
  linked.add(domain_checks());
}

}  // namespace seedbed
