#include "sim/programs/servers/checks/leaks.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/verdict/program_rules.h"

namespace seedbed::servers {

namespace {

ResourceLevels count_resources(Run& run, ServerJournal& journal) {
  using enum Resource::Kind;
  World& world = run.world();
  ResourceLevels levels;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (world.is_up(n) && !world.is_paused(n)) world.tell(n, CountUsage{});
    const ServerRecord& record = journal.of(n);
    const std::string service = service_at(run, n);
    levels[{kThread, service}] += record.threads;
    for (const auto& [peer, count] : record.descriptors)
      levels[{peer ? kSocket : kDescriptor, service, peer ? service_at(run, peer) : ""}] += count;
  }
  for (const traffic::Connect& c : journal.shared_traffic->open_transactions()) {
    if (c.caller.value <= world.servers())
      ++levels[{kTransaction, service_at(run, c.caller), service_at(run, c.callee)}];
  }
  return levels;
}

std::uint64_t count_starts(const ServerJournal& journal) {
  std::uint64_t starts = 0;
  for (const ServerRecord& server : journal.servers) starts += server.starts;
  return starts;
}

class RepeatedFault {
 public:
  RepeatedFault(Run& run, ServerJournal& journal)
      : run_(run),
        journal_(journal),
        series_(*journal.leaks.series),
        fault_(journal.own_traffic().faults.at(series_.fault)),
        confirm_(run.chaos().records().at(fault_.record).exact->own.get<RequestOptions>().confirm),
        now_(run.world().now()) {}

  void begin() {
    series_.began_at = now_;
    if (confirm_ == 0) return;
    series_.starts = count_starts(journal_);
    series_.initial = series_.before = count_resources(run_, journal_);
  }

  /// Returns false once the series is over.
  bool advance() {
    if (series_.rests_since) return now_ < series_.counts_at || count_again();
    // The caller may back off, or have run out of connections.
    const Time latest = std::max(series_.began_at, fault_.struck_at);
    if (fault_.left > 0 && now_ < latest + kLongestGap) return true;
    fault_.left = 0;
    series_.rests_since = now_;
    series_.counts_at = now_ + kInterval;
    return confirm_ > 0 && strikes() >= kFewestStrikes;
  }

 private:
  static constexpr Duration kLongestGap = 12_s, kInterval = 250_ms;
  static constexpr Duration kRest = 65_s;  // Many timeouts are a minute.
  static constexpr std::int64_t kFewestStrikes = 10, kFaultsPerLeak = 4;
  static constexpr int kLastBatch = 2;

  std::int64_t strikes() const {
    return static_cast<std::int64_t>(fault_.strikes - series_.earlier_strikes);
  }

  bool count_again() {
    if (count_starts(journal_) != series_.starts) return false;
    ResourceLevels levels = count_resources(run_, journal_);
    ResourceLevels& suspects = series_.suspects;
    if (suspects.empty()) suspects = levels;
    for (auto& [resource, lowest] : suspects) lowest = std::min(lowest, levels[resource]);
    std::erase_if(suspects, [&](const auto& suspect) {
      return (suspect.second - series_.before[suspect.first]) * kFaultsPerLeak < strikes();
    });
    const Duration rested = now_ - *series_.rests_since;
    series_.counts_at = now_ + std::clamp(rested / 2, kInterval, 5_s);
    LeakRecord& record = journal_.leaks;
    if (std::exchange(series_.has_suspicion, false)) record.suspicions.pop_back();
    if (suspects.empty() || (series_.batch == kLastBatch && rested >= kRest)) {
      if (!suspects.empty()) record.leaks.push_back(likeliest_leak(levels));
      record.has_examined = true;
      return false;
    }
    record.suspicions.push_back(likeliest_leak(levels));
    series_.has_suspicion = true;
    if (series_.batch != 1 && rested < kRest) return true;
    begin_next_batch(std::move(levels));
    return true;
  }

  void begin_next_batch(ResourceLevels levels) {
    SEEDBED_ASSERT(fault_.left == 0, "a fault does not strike during a rest");
    ++series_.batch;
    series_.began_at = now_;
    series_.earlier_strikes = fault_.strikes;
    series_.before = std::move(levels);
    series_.rests_since.reset();
    for (auto& [resource, lowest] : series_.suspects) lowest = INT64_MAX;
    fault_.left = confirm_ / 2;
  }

  /// The callee's end of a leaked connection is a suspect too, so the other services come first.
  Leak likeliest_leak(ResourceLevels& levels) {
    const auto grows_at_rest = [&](const auto& suspect) {
      const auto& [resource, lowest] = suspect;
      return (levels[resource] - lowest) * 2 > lowest - series_.before[resource];
    };
    const auto suspect = std::ranges::min_element(series_.suspects, {}, [&](const auto& s) {
      const auto holds_it = [&](NodeId n) { return service_at(run_, n) == s.first.service; };
      return std::pair(grows_at_rest(s), std::ranges::any_of(fault_.callees, holds_it));
    });
    const Resource& resource = suspect->first;
    return {resource,
            now_,
            fault_.pattern,
            series_.initial[resource],
            suspect->second,
            static_cast<std::int64_t>(fault_.strikes),
            grows_at_rest(*suspect)};
  }

  Run& run_;
  ServerJournal& journal_;
  LeakRecord::Series& series_;
  traffic::RequestFault& fault_;
  std::uint64_t confirm_;
  Time now_;
};

std::string name_of_resource(const Resource& resource, bool is_plural) {
  constexpr std::string_view kNouns[] = {"open transaction", "socket", "file descriptor", "thread"};
  const std::string noun =
      fmt::format("{}{}", kNouns[static_cast<int>(resource.kind)], is_plural ? "s" : "");
  if (resource.peer.empty()) return noun;
  return noun + (resource.kind == Resource::Kind::kSocket ? " to " : " in ") + resource.peer;
}

}  // namespace

bool advance_repeated_faults(Run& run, ServerJournal& journal) {
  LeakRecord& state = journal.leaks;
  if (state.series && !RepeatedFault(run, journal).advance()) state.series.reset();
  const ChaosPlan& plan = run.scenario().chaos;
  for (; !state.series && state.next_fault < journal.shared_traffic->faults.size();
       ++state.next_fault) {
    const FaultRecord& record =
        run.chaos().records().at(journal.shared_traffic->faults[state.next_fault].record);
    if (record.entry >= plan.size() || plan[record.entry].episode == 0 ||
        record.exact->own.get<RequestOptions>().times < 2)
      continue;
    state.series = LeakRecord::Series{.fault = state.next_fault};
    RepeatedFault(run, journal).begin();
  }
  return state.series.has_value();
}

Violation describe_suspicion(const Leak& leak) {
  Violation finding;
  finding.shape =
      fmt::format("{} may leak {}", leak.resource.service, name_of_resource(leak.resource, true));
  finding.message = fmt::format(
      "{}: it had {} before {} failures of {} and {} after them, but the series ended early",
      finding.shape, leak.before, leak.failures, leak.route, leak.after);
  return finding;
}

Violation describe_leak(const Run& run, const Leak& leak) {
  const Resource& resource = leak.resource;
  const std::string shape =
      fmt::format("{} keeps more and more {}", resource.service, name_of_resource(resource, true));
  const std::int64_t tenths = (leak.after - leak.before) * 10 / leak.failures;
  const std::string cause = leak.grows_at_rest ? shape + ", even without faults"
                            : tenths == 9 || tenths == 10
                                ? fmt::format("{} keeps one {} for each failed call",
                                              resource.service, name_of_resource(resource, false))
                                : shape + " after failed calls";
  std::vector<NodeId> nodes;
  for (NodeId n{1}; n.value <= run.world().servers(); ++n.value) {
    if (service_at(run, n) == resource.service) nodes.push_back(n);
  }
  return {.check = std::string(verdict::kLeaks),
          .at = leak.at,
          .event = run.world().events(),
          .nodes = std::move(nodes),
          .message = fmt::format(
              "{}: it had {} before {} failures of {}, and still {} a minute after them", cause,
              leak.before, leak.failures, leak.route, leak.after),
          .shape = shape};
}

}  // namespace seedbed::servers
