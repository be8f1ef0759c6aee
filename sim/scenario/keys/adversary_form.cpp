#include "sim/scenario/keys/adversary_form.h"

#include <algorithm>
#include <utility>

#include "sim/chaos/fault_effects.h"
#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/fault_form.h"
#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed {

template <class F>
void fields(F& f, AdversaryConfig& config) {
  f("round", config.round,
    "first guess of the time that the servers need to replace a leader, which sets the pace of "
    "the faults (default: 300ms)",
    DurationForm{1_us});
  f("walk", config.walks,
    "whether it makes a quorum walk, which ends the fault phase when it is done, instead of "
    "following tactics (default: false)");
  f("requests", config.sends_requests,
    "whether the adversary adds requests to the workload (default: true)");
  f("ends_early", config.ends_early,
    "whether the recovery phase of a `kv` workload ends as soon as the service works again, "
    "without the checks that need a settling period (default: false)");
  f("without", config.without, "faults and actions that the adversary must not use",
    ListForm<TextForm>{"a list of names", {true}});
}

static constexpr MapForm<AdversaryConfig> kAdversaryMap = {
    "true, false, or a map such as { without: [crash] }"};

static void check_left_out(const Cursor& at, const std::string& name, const Protocol* protocol) {
  const std::vector<std::string_view> known = fault_names(protocol);
  if (std::ranges::count(known, name) > 0) return;
  at.error(in_quotes(name) + " is not a fault or an action" + suggestion(name, known));
}

/// A smaller drift makes no difference within a few timeouts.
static void take_over_drift(Scenario& scenario, AdversaryConfig& config) {
  constexpr std::int64_t kNoticeablePpb = 10'000'000;
  std::int64_t& drift_ppb = scenario.world.clocks.drift_ppb;
  if (drift_ppb < kNoticeablePpb || !scenario.protocol->tolerates(faults::kClockDrift)) return;
  if (std::ranges::count(config.without, faults::kClockDrift.name) > 0) return;
  config.drift_ppb = std::exchange(drift_ppb, 0);
}

void AdversaryForm::read(const Cursor& at, Scenario& out) const {
  bool is_on = true;
  AdversaryConfig config;
  at.node().is_scalar() ? BooleanForm{}.read(at, is_on) : kAdversaryMap.read(at, config);
  if (!is_on || !at.errors().clean(at.path())) return;
  if (out.protocol != nullptr) detail::runtime_keys(*out.protocol).check_adversary(at);
  if (!at.errors().clean(at.path())) return;
  for (std::size_t i = 0; i < config.without.size(); ++i) {
    check_left_out(at.nearest("without").item(i), config.without[i], out.protocol);
  }
  detail::add_inherited_exclusions(config.without);
  if (out.protocol != nullptr) take_over_drift(out, config);
  out.adversary = std::move(config);
}

Shape AdversaryForm::shape() const {
  return Shape::either({BooleanForm{}.shape(), kAdversaryMap.shape()});
}

}  // namespace seedbed
