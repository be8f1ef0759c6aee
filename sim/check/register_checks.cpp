// The checks of registers and of key-value stores: linearizability, and the weaker orders.
#include "sim/check/history/check_rows.h"
#include "sim/check/history/families.h"
#include "sim/check/linearizability/encode.h"
#include "sim/check/linearizability/kv_linearizability.h"
#include "sim/check/orders/kv_orders.h"
#include "sim/check/orders/orders.h"
#include "sim/check/orders/recorded_orders.h"

namespace seedbed {

template struct Searches<RegisterCells>;
template struct Searches<TextCell>;

namespace {

using history::Recorded;

constexpr std::string_view kRegisterLevels[] = {"linearizable",     "sequential",
                                                "causal",           "causal-convergence",
                                                "weak-causal",      "pram",
                                                "read-your-writes", "monotonic-reads",
                                                "monotonic-writes", "writes-follow-reads",
                                                "k-atomic",         "stale",
                                                "eventual"};
constexpr std::string_view kEtcd[] = {"jepsen-edn",  "jepsen-json", "etcd-log",
                                      "jepsen-text", "porcupine",   "table"};
constexpr std::string_view kKeyed[] = {"jepsen-edn",  "jepsen-json", "kv-log",
                                       "jepsen-text", "porcupine",   "table"};

constexpr std::string_view kRegisterSource =
    "Herlihy and Wing 1990; Lamport 1979 (sequential); Ahamad et al. 1995 and Bouajjani et al. "
    "2017 (causal: CM, causal-convergence: CCv, weak-causal: CC); Lipton and Sandberg 1988 (pram); "
    "Terry et al. 1994 (sessions); Aiyer, Alvisi and Bazzi 2005 (k-atomic); Golab, Li and Shah "
    "2011 (stale); Vogels 2009 (eventual)";

/// Accepts levels with a bound, such as "2-atomic" and "stale:100ms".
bool is_bounded(std::string_view level) { return orders::level_named(level).has_value(); }
bool is_linearizable(const CheckOptions& options) {
  return options.level.empty() || options.level == "linearizable";
}

CheckReport judge_register(const CheckInput& input, const CheckOptions& options) {
  const Recorded recorded = read_one_object(input, "register");
  if (!is_linearizable(options)) {
    return orders::judge_recorded(recorded, {"register", false, recorded.failures_tell, ""},
                                  options);
  }
  const auto parts = encode_registers(recorded, options, false);
  return report_of(judge_parts(parts, recorded, options.budget), recorded, "register");
}
CheckReport judge_cas_register(const CheckInput& input, const CheckOptions& options) {
  const Recorded recorded = read_one_object(input, "cas-register");
  if (!is_linearizable(options)) {
    return orders::judge_recorded(recorded, {"cas-register", true, recorded.failures_tell, ""},
                                  options);
  }
  const auto parts = encode_registers(recorded, options, true);
  return report_of(judge_parts(parts, recorded, options.budget), recorded, "cas-register");
}

CheckReport judge_kv(const CheckInput& input, const CheckOptions& options) {
  const Recorded recorded = read_history(input);
  if (!is_linearizable(options)) {
    return orders::judge_recorded(recorded, {"kv", true, true, input.part}, options);
  }
  const KvParts parts = encode_kv(recorded, options, input.part);
  PartsVerdict found = judge_parts(parts.registers, recorded, options.budget);
  if (found.verdict != Verdict::kFail && !parts.texts.empty()) {
    PartsVerdict texts = judge_parts(parts.texts, recorded, options.budget);
    texts.steps += found.steps;
    if (worse(found.verdict, texts.verdict) == texts.verdict) found = std::move(texts);
  }
  return report_of(found, recorded, "kv");
}

constexpr HistoryCheck kRegisterChecks[] = {
    {"register",
     "A single register with :read and :write. A successful read of nil is ignored. Levels "
     "`k-atomic` and `stale` report the smallest bound that holds; levels such as `2-atomic` and "
     "`stale:100ms` require a given bound. Level `eventual` checks the reads after the last write, "
     "and `eventual:60s` those from that time on.",
     kRegisterSource, kRegisterLevels, kEtcd, judge_register, is_bounded},
    {"cas-register",
     "A single register that also has :cas [old new]. A successful read of nil is ignored, and a "
     "failed cas had no effect. In the etcd-log format both carry information: the read returned "
     "nil, and the cas found a different value (used only by level `linearizable`). Supports the "
     "same bounded levels as `register`: 2-atomic, stale:100ms, eventual:60s.",
     kRegisterSource, kRegisterLevels, kEtcd, judge_cas_register, is_bounded},
    {"kv",
     "One register per :key, with :read, :write and :cas, or with :get, :put and :append on "
     "strings. This is the model of histories from `seedbed run --history`. Only level "
     "`linearizable` supports :append. Supports the same bounded levels as `register`: 2-atomic, "
     "stale:100ms, eventual:60s. Levels that ignore real time are checked across all keys "
     "together.",
     kRegisterSource, kRegisterLevels, kKeyed, judge_kv, is_bounded, /*has_keys=*/true},
};

}  // namespace

void detail::add_register_checks(LinkedChecks& linked) {
  linked.add(kRegisterChecks);
  linked.kv_linearizable = check_kv_linearizable;
  linked.kv_order = check_kv_order;
}

}  // namespace seedbed
