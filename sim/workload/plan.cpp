#include "sim/workload/plan.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/workload/key_shares.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kIntervals = hash_text("interval");
constexpr std::uint64_t kOperations = hash_text("operation");
constexpr std::uint64_t kServers = hash_text("servers");

}  // namespace

std::shared_ptr<const ClientPlan> ClientPlan::make(const WorkloadConfig& config, std::uint64_t seed,
                                                   Time until, Time read_back_at,
                                                   bool has_adapters) {
  auto plan = std::make_shared<ClientPlan>();
  plan->has_adapters = has_adapters;
  plan->config = config;
  plan->seed = hash_of(seed, hash_text(config.kind->name));
  plan->until = until;
  plan->read_back_at = read_back_at;
  plan->key_bounds = detail::key_bounds_of(config);
  if (!config.listed.empty()) plan->listed.resize(config.clients);
  for (const ListedOperation& op : config.listed) plan->listed.at(op.client).push_back(op);
  for (auto& of_client : plan->listed) {
    std::stable_sort(of_client.begin(), of_client.end(),
                     [](const auto& a, const auto& b) { return a.at < b.at; });
  }
  if (config.rate_millihertz) {
    const std::int64_t millihertz =
        config.rates.empty() ? static_cast<std::int64_t>(*config.rate_millihertz) : 1'000;
    const Duration mean(1'000'000'000'000 * std::int64_t{config.clients} / millihertz);
    const bool even = config.arrivals == Arrivals::kEven;
    plan->interval = even ? Latency::constant(mean) : Latency::exponential(mean);
    if (config.arrivals == Arrivals::kUniform) plan->interval = Latency::uniform({{}, mean * 2});
  }
  return plan;
}

std::shared_ptr<const ClientPlan> ClientPlan::extended(const detail::Extend& extension) const {
  constexpr std::int64_t kReduction = 10;
  auto plan = std::make_shared<ClientPlan>(*this);
  plan->until = until + extension.by;
  plan->read_back_at = read_back_at + extension.by;
  if (extension.by < Duration{} && !extension.moves_faults && config.rates.size() > 1) {
    // The last rate begins earlier.
    const Duration from = std::max(config.rates.back().from + extension.by, Duration{});
    std::erase_if(plan->config.rates, [&](const auto& rate) { return rate.from >= from; });
    plan->config.rates.push_back({from, config.rates.back().millihertz});
  }
  if (extension.reduces_load) {
    plan->slowdown = kReduction;
    plan->config.think = std::max(config.think, config.timeout);
    plan->config.burst = 1;
  }
  return plan;
}

std::uint64_t ClientPlan::quota(std::uint32_t client) const {
  if (is_listed()) return listed[client].size();
  if (!config.operations) return ~std::uint64_t{0};
  const std::uint64_t clients = config.clients;
  return *config.operations / clients + (client < *config.operations % clients);
}

Duration ClientPlan::wait(Time now, std::uint32_t client, std::uint64_t sequence) const {
  if (is_listed()) return std::max(listed[client][sequence].at - now, Duration{});
  Duration share = interval.draw(hash_of(seed, kIntervals, client, sequence));
  const bool first = sequence == 0 && config.arrivals == Arrivals::kEven;
  if (first) share = share * (std::int64_t{client} + 1) / config.clients;  // they take turns
  if (config.busiest > 1) share = share_of(client, share);
  share = share * slowdown;
  return config.rates.empty() ? share : at_changing_rate(now, share);
}

Duration ClientPlan::share_of(std::uint32_t client, Duration wait) const {
  const Int128 all = Int128{config.clients} - 1 + config.busiest;
  const Int128 own = client == 0 ? config.busiest : 1;
  return Duration(static_cast<std::int64_t>(wait.count() * all / config.clients / own));
}

Duration ClientPlan::at_changing_rate(Time now, Duration share) const {
  Int128 left = Int128{share.count()} * 1'000;
  Time at = now;
  for (std::size_t i = 0; i < config.rates.size(); ++i) {
    const bool last = i + 1 == config.rates.size();
    const Time end = last ? Time::never() : Time{} + config.rates[i + 1].from;
    if (end <= at) continue;
    const Int128 rate = config.rates[i].millihertz;
    if (last || left <= rate * (end - at).count()) {
      return at - now + Duration(static_cast<std::int64_t>(left / rate));
    }
    left -= rate * (end - at).count();
    at = end;
  }
  return at - now;
}

std::uint64_t ClientPlan::next_sequence(Time now, std::uint32_t client, std::uint64_t begun) const {
  if (!is_listed()) return begun;
  const std::vector<ListedOperation>& of_client = listed[client];
  while (begun < of_client.size() && of_client[begun].at < now) ++begun;
  return begun;
}

Rng ClientPlan::search_draws(std::uint32_t client, std::uint64_t sequence) const {
  return Rng(hash_of(seed, kServers, client, sequence));
}

Rng ClientPlan::draws(std::uint32_t client, std::uint64_t sequence) const {
  return Rng(hash_of(seed, kOperations, client, sequence));
}

std::uint32_t ClientPlan::key_of(std::uint64_t bits) const {
  return detail::draw_key(config, key_bounds, bits);
}

}  // namespace seedbed
