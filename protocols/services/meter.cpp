#include "protocols/services/meter.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/check/invariant.h"
#include "sim/workload/calls_client.h"

namespace seedbed::services {

namespace {

double ratio(double part, double whole) { return whole > 0 ? part / whole : 0; }

/// The mean number of calls that each service gets per client request, without retries. With
/// `errors`, a request that fails at a service makes no further calls.
std::vector<double> calls_per_request(const ServiceGraph& graph, bool errors) {
  std::vector<double> calls(graph.size());
  calls[0] = 1;
  for (std::uint32_t s = 0; s < graph.size(); ++s) {
    const double survivors = errors ? 1 - ratio(graph[s].fails.ppb, Probability::kOne) : 1;
    for (const std::uint32_t called : graph[s].calls) {
      calls[called] += calls[s] * survivors * graph[s].fan_out;
    }
  }
  return calls;
}

}  // namespace

void LoadMeter::Totals::advance(Time now) {
  const auto elapsed = static_cast<double>((now - until).count());
  for (Gauge* const gauge : {&instances, &cores, &workers, &queue}) {
    gauge->integral += static_cast<double>(gauge->value) * elapsed;
  }
  until = now;
}

void LoadMeter::look(const World& world, NodeId touched, std::size_t faults) {
  if (touched.value > world.servers()) {
    const CallsClient* const client = Servers<CallsClient>(world)[touched];
    if (client != nullptr && client->last_acknowledged_write()) {
      ledger_.acknowledge({touched, *client->last_acknowledged_write()});
    }
  } else if (touched) {
    sample(world, touched);
  }
  if (std::exchange(faults_, faults) == faults) return;
  if (!before_faults_) before_faults_ = totals_at(world);
  // A fault can stop a node without an event on that node.
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) sample(world, n);
}

void LoadMeter::sample(const World& world, NodeId n) {
  const Instance* const instance = Servers<Instance>(world)[n];
  if (!graph_ && instance != nullptr) {
    graph_ = instance->shared_graph();
    if (graph_) totals_.resize(graph_->size());
  }
  if (!graph_ || n.value > graph_->instances()) return;
  const std::uint32_t service = graph_->service_of(n);
  const std::uint32_t cores = cores_of(world, service);
  Totals& totals = totals_[service];
  totals.advance(std::min(world.now(), clients_stop_));
  const auto add = [&](const Instance::Usage& usage, std::int64_t sign) {
    const std::uint32_t busy_cores = std::min(usage.on_cpu, cores);
    totals.instances.value += usage.is_running || usage.working > 0 ? sign : 0;
    totals.cores.value += sign * busy_cores;
    totals.workers.value += sign * usage.working;
    totals.queue.value += sign * (usage.queued + usage.on_cpu - busy_cores);
  };
  const Sample next =
      instance == nullptr ? Sample{} : Sample{world.incarnation(n), instance->usage()};
  Sample last = std::exchange(samples_[n], next);
  add(last.usage, -1);
  add(next.usage, +1);
  totals.max_queue = std::max(totals.max_queue, totals.queue.value);
  if (instance == nullptr) return;
  if (last.incarnation != next.incarnation) last = {};
  totals.received += next.usage.received - last.usage.received;
  totals.offered += next.usage.offered - last.usage.offered;
  totals.begun += next.usage.begun - last.usage.begun;
  ledger_.follow(n, next.incarnation, instance->effects(), [](const Effect&, auto) {});
}

std::vector<LoadMeter::Totals> LoadMeter::totals_at(const World& world) const {
  std::vector<Totals> all = totals_;
  for (Totals& totals : all) totals.advance(std::min(world.now(), clients_stop_));
  return all;
}

inline std::uint32_t LoadMeter::cores_of(const World& world, std::uint32_t service) const {
  const CpuConfig& cpu = world.config().cpu_of(graph_->first_of(service));
  return (*graph_)[service].cores.value_or(cpu.cores);
}

/// Returns a note if the service cannot serve `demand` requests in the period of `totals`, or "".
/// The excess must be more than one standard deviation of a Poisson count.
std::string LoadMeter::overload(const World& world, std::uint32_t service, const Totals& totals,
                                double demand) const {
  const calls::Service& s = (*graph_)[service];
  const auto check = [&](std::string_view key, std::uint32_t per_instance, double ns_per_request) {
    const double load = ratio(demand * ns_per_request, totals.instances.integral * per_instance);
    const double excess = demand - ratio(demand, load);
    if (load <= 1 || excess * excess <= demand) return std::string();
    return fmt::format(
        "{} is overloaded before any fault: the workload needs {:.0f}% of its {} (`{}: {}` per "
        "instance, each busy for {:.1f}ms per request)",
        s.name, load * 100, key, key, per_instance, ns_per_request / 1e6);
  };
  const std::uint32_t cores = cores_of(world, service);
  if (cores <= s.workers) {
    std::string note = check("cores", cores, static_cast<double>(s.takes.mean().count()));
    if (!note.empty()) return note;
  }
  return check("workers", s.workers,
               ratio(totals.workers.integral, static_cast<double>(totals.begun)));
}

void LoadMeter::count_writes(metrics::WriteCounts& counts) const {
  if (!graph_) return;
  const std::vector<double> calls = calls_per_request(*graph_, false);
  double effects_per_write = 0;
  for (std::uint32_t s = 0; s < graph_->size(); ++s) {
    if ((*graph_)[s].calls.empty()) effects_per_write += calls[s];
  }
  counts = {.acknowledged = counts.acknowledged};
  for (const auto& [request, write] : ledger_.writes()) {
    const bool is_complete = static_cast<double>(write.applied.size()) >= effects_per_write;
    if (write.is_acknowledged && !is_complete) ++counts.lost;
    if (write.is_duplicated) ++counts.duplicated;
  }
}

calls::Readings LoadMeter::read(const World& world) const {
  calls::Readings readings;
  if (!graph_) return readings;
  const std::vector<Totals> all = totals_at(world);
  const std::vector<Totals>& fault_free = before_faults_ ? *before_faults_ : all;
  const std::vector<double> calls = calls_per_request(*graph_, true);
  for (std::uint32_t s = 0; s < graph_->size(); ++s) {
    std::string note;
    if (!fault_free.empty()) {
      // Open breakers and expired deadlines keep a part of the demand from arriving.
      const double demand = std::max(static_cast<double>(fault_free[s].offered),
                                     static_cast<double>(fault_free[0].offered) * calls[s]);
      note = overload(world, s, fault_free[s], demand);
    }
    const Totals& t = all[s];
    readings.services.push_back(
        {.service = (*graph_)[s].name,
         .requests = t.received,
         .cpu_utilization = ratio(t.cores.integral, t.instances.integral * cores_of(world, s)),
         .worker_utilization =
             ratio(t.workers.integral, t.instances.integral * (*graph_)[s].workers),
         .mean_queue = ratio(t.queue.integral, static_cast<double>(t.until.count())),
         .max_queue = static_cast<std::uint64_t>(t.max_queue),
         .overloaded = !note.empty()});
    if (!note.empty()) readings.notes.push_back(std::move(note));
  }
  metrics::WriteCounts writes;
  count_writes(writes);
  readings.metrics = {{"writes_lost", writes.lost}, {"writes_duplicated", writes.duplicated}};
  return readings;
}

}  // namespace seedbed::services
