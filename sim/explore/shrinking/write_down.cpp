// What was drawn becomes lists: first faults and operations, then the fates of messages.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/shrinking/concrete.h"
#include "sim/explore/shrinking/shrink.h"
#include "sim/run/run.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/workload/plan.h"
#include "sim/workload/retry_policy.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using Lists = Reproduction::Lists;

constexpr std::size_t kMostDecided = 20'000;  // delta debugging of more takes too long

/// What is drawn of the workload is in the list of its operations.
YamlNode without_draws(const YamlNode& workload, const Workload& kind) {
  YamlNode kept = workload;
  const auto& lasting = kind.lasting_keys;
  std::erase_if(kept.children, [&](const YamlNode& child) {
    return child.key != "kind" && child.key != "clients" && child.key != "timeout" &&
           child.key != "retry" && child.key != "servers" && child.key != "groups" &&
           child.key != "value_size" && child.key != "backoff" && child.key != "retry_budget" &&
           std::find(lasting.begin(), lasting.end(), child.key) == lasting.end();
  });
  return kept;
}

/// The scenario whose fault phase is as short as an adversary has made it, with the same rates.
YamlNode shortened(YamlNode root, const Scenario& scenario, Duration duration) {
  root = with(std::move(root), "duration", to_text(duration));
  if (!scenario.workload || scenario.workload->rates.size() < 2) return root;
  const auto plan = ClientPlan::make(*scenario.workload, 0, {}, {}, false)
                        ->extended({.by = duration - scenario.duration});
  std::vector<std::string> rates;
  for (const auto& [from, millihertz] : plan->config.rates) {
    rates.push_back(fmt::format("{{ from: {}, rate: {} }}", to_text(from),
                                to_text(ValueKind::kRate, {std::int64_t(millihertz)})));
  }
  return with(root, "workload", "rate", fmt::format("[{}]", fmt::join(rates, ", ")));
}

Concrete done_by(const Reproduction& r) {
  return write_down(std::shared_ptr<const Scenario>(scenario_of(r)));
}

bool still_fails(const Reproduction& r, const Failing& failing) {
  return failing(1,
                 [&](std::size_t) {
                   return shrinking::Candidate{r, scenario_of(r)};
                 })
      .has_value();
}

/// All messages are lost, or late by so much.
bool draws_nothing(const Fault& fault) {
  const auto certain = [](Probability p) { return p.ppb == Probability::kOne; };
  const Range<Duration> delay = fault.own.get<detail::TimeOptions>().time;
  const HeldBack& held = fault.own.get<detail::ReorderOptions>().held;
  if (fault.info == &faults::kDelay) return delay.min == delay.max;
  if (fault.info == &faults::kReorder) {
    return certain(held.chance) && held.by.min == held.by.max;
  }
  return fault.info == &faults::kLoss && certain(fault.own.get<detail::ChanceOptions>().chance);
}

}  // namespace

bool draws_no_fates(const Reproduction& r) {
  const YamlNode* network = r.root.find("network");
  const YamlNode* latency = network == nullptr ? nullptr : network->find("latency");
  const bool constant = latency != nullptr && network->children.size() == 1 &&
                        latency->is_scalar() && latency->text.find("..") == std::string::npos;
  return constant && std::none_of(r.lists->chaos.begin(), r.lists->chaos.end(), [](const auto& e) {
           return e.one_of[0].info->weather && !draws_nothing(e.one_of[0]);
         });
}

std::optional<Reproduction> write_down(const Reproduction& drawn, const Failing& failing) {
  const std::shared_ptr<const Scenario> as_drawn = scenario_of(drawn);
  const Concrete done = write_down(as_drawn);
  Reproduction r = drawn;
  for (const char* key : {"chaos", "adversary", "extra_operations", "decisions"})
    r.root = without(std::move(r.root), key);
  if (as_drawn->adversary && as_drawn->adversary->drift_ppb > 0) {  // It is among the faults now.
    r.root = with(r.root, "clocks", to_line(with(*r.root.find("clocks"), "drift", "0ppm")));
  }
  if (done.duration != as_drawn->duration) r.root = shortened(r.root, *as_drawn, done.duration);
  Reproduction whole = r;
  whole.lists = nullptr;
  if (!done.faults.empty()) {
    whole.root = with(r.root, "chaos", fmt::format("[{}]", fmt::join(done.faults, ", ")));
  }
  const auto scenario = scenario_of(whole);
  if (scenario == nullptr) return std::nullopt;
  Lists lists{scenario->chaos, {}, {}, /*keeps_workload=*/true, done.extra_operations};
  const Decisions decided = as_drawn->world.network.decisions;
  if (decided != nullptr) lists.decisions = *decided;
  r.lists = std::make_shared<const Lists>(lists);

  if (!as_drawn->workload || as_drawn->workload->kind->listable) {
    Reproduction listed = r;
    if (done.calm > Duration{}) listed.root = with(r.root, "calm", to_text(done.calm));
    if (const YamlNode* workload = r.root.find("workload")) {
      listed.root = with(listed.root, "workload",
                         to_line(without_draws(*workload, *as_drawn->workload->kind)));
    }
    listed.lists =
        std::make_shared<const Lists>(Lists{lists.chaos, done.operations, lists.decisions});
    if (still_fails(listed, failing)) return listed;
    if (as_drawn->clients_retry()) {
      // By default, the clients of a script have no backoff.
      const auto [first, most] = detail::pauses_of(*as_drawn->workload);
      listed.root = with(listed.root, "workload", "backoff",
                         first == most ? to_text(most) : to_text(first) + ".." + to_text(most));
      if (still_fails(listed, failing)) return listed;
    }
    if (!done.stopped_by.empty()) {
      // The list ends before the final reads, without which a fixed system may not pass the other
      // checks.
      listed.root = with(listed.root, "check", fmt::format("[{}]", text_to_line(done.stopped_by)));
      if (still_fails(listed, failing)) return listed;
    }
  }
  return as_drawn->workload && still_fails(r, failing) ? std::optional(r) : std::nullopt;
}

std::optional<Reproduction> decide(const Reproduction& listed, const Failing& failing) {
  const Concrete done = done_by(listed);
  if (done.decisions.size() > kMostDecided) return std::nullopt;
  Reproduction r = listed;
  r.root = with(r.root, "network", fmt::format("{{ latency: {} }}", to_text(done.latency)));
  Lists lists = *r.lists;
  std::erase_if(lists.chaos, [](const ChaosEntry& e) { return e.one_of[0].info->weather; });
  lists.decisions = done.decisions;
  r.lists = std::make_shared<const Lists>(std::move(lists));
  return still_fails(r, failing) ? std::optional(r) : std::nullopt;
}

std::optional<Reproduction> lose(const Reproduction& listed, std::size_t fault,
                                 const Failing& failing) {
  const Concrete done = done_by(listed);
  Reproduction r = listed;
  Lists lists = *r.lists;
  lists.chaos.erase(lists.chaos.begin() + static_cast<std::ptrdiff_t>(fault));
  lists.decisions.insert(lists.decisions.end(), done.cut.begin(), done.cut.end());
  r.lists = std::make_shared<const Lists>(std::move(lists));
  return still_fails(r, failing) ? std::optional(minimize(r, failing)) : std::nullopt;
}

}  // namespace seedbed
