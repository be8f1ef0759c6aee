#include "protocols/cache/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>

#include "protocols/cache/fault_points.h"
#include "sim/base/text.h"

namespace seedbed::cache {

// --- writes_invalidate

static void check_purge(NodeId n, const Contents& s, Report& report) {
  if (s.entries() == 0) return;
  report.fail("a purge leaves entries", {n},
              fmt::format("{} still has {} entries after a purge", to_text(n), s.entries()));
}

void WritesInvalidate::after(const Servers<Database>& servers, NodeId n, const Database& s,
                             Report& report) {
  if (servers.handled<Purge>() != nullptr) check_purge(n, s, report);
}

void WritesInvalidate::after(const Servers<Cache>& servers, NodeId n, const Cache& s,
                             Report& report) {
  if (servers.handled<Purge>() != nullptr) check_purge(n, s, report);
  const auto expect_known = [&](kv::Key key, Version version) {
    report.examined();
    if (s.last_write(key) >= version) return;
    report.fail("a cache ignores a write", {n},
                fmt::format("{} is notified of write {} to k{}, but does not invalidate the key",
                            to_text(n), version, key));
  };
  if (const auto* m = servers.handled<Changed>()) expect_known(m->key, m->copy.version);
  const bool passes_through = is_cdn(s.parameters()) || s.writes_through();
  const auto* written = servers.handled<Written>();
  if (written != nullptr && passes_through) expect_known(written->key, written->copy.version);
}

void WritesInvalidate::after(const Servers<Application>& servers, NodeId n, const Application& s,
                             Report& report) {
  if (!looks_aside(s.parameters())) return;
  Owed& owed = owed_[n];
  if (!servers.exchange().handled) owed.clear();  // A crash loses invalidations.
  if (const auto* m = servers.handled<Known>()) {
    const auto found = owed.find({servers.sender(), m->key});
    if (found != owed.end() && found->second <= m->version) owed.erase(found);
  }
  const auto expect_sent = [&](NodeId cache, kv::Key key, Version version, std::string_view flaw) {
    report.examined();
    for (const auto& [to, m] : servers.sent<Changed>()) {
      if (to == cache && m->key == key && m->copy.version >= version) return;
    }
    report.fail(std::string(flaw), {n, cache},
                fmt::format("{}: {} does not notify {} of write {} to k{}", flaw, to_text(n),
                            to_text(cache), version, key));
  };
  if (servers.handled<TellAgain>() != nullptr) {
    for (const auto& [whom, version] : owed) {
      expect_sent(whom.first, whom.second, version, "an invalidation is not repeated");
    }
  }
  const auto* m = servers.handled<Written>();
  if (m == nullptr || m->reply.outcome != kv::Outcome::kDone) return;
  for (const FaultPointCount& point : servers.world().fault_points()) {
    const bool is_it = point.name == fault_points::kTellNobody;
    if (is_it && std::exchange(excused_, point.taken) != point.taken) return;
  }
  for (NodeId cache{2}; cache.value <= s.parameters().caches + 1; ++cache.value) {
    Version& version = owed[{cache, m->key}];
    version = std::max(version, m->copy.version);
    expect_sent(cache, m->key, m->copy.version, "a write does not invalidate");
  }
}

// --- reads_are_valid

namespace {

/// `copy` is what the node has served in the event that brought the request.
void check_hit(const World& world, NodeId n, const Cache& s, const Page& page, const Copy& copy,
               Report& report) {
  const Contents::Entry* const entry = s.peek(page);
  if (entry == nullptr || copy.version == kNotWrittenYet) return;
  const Parameters& p = s.parameters();
  const Duration age = entry->copy.age + (world.clock(n).monotonic(world.now()) - entry->since);
  if (p.ttl != Duration{} && age >= p.ttl + p.stale) {
    report.fail("a cache serves an expired entry", {n},
                fmt::format("{} serves an expired entry for {} whose age is {}", to_text(n),
                            brief_text(page), to_text(age)));
  } else if (copy.age != age) {
    report.fail("a cache misstates the age of an entry", {n},
                fmt::format("{} serves an entry for {} whose age is {}, but reports an age of {}",
                            to_text(n), brief_text(page), to_text(age), to_text(copy.age)));
  } else if (p.leases && copy.version < s.last_write(page.key)) {
    report.fail(
        "a cache serves an invalidated entry", {n},
        fmt::format(
            "{} answers a read of {} with {}, although it has been notified of the later write {}",
            to_text(n), brief_text(page), brief_text(copy), s.last_write(page.key)));
  }
}

}  // namespace

void ReadsAreValid::after(const Servers<Database>& servers, NodeId, const Database&,
                          Report& report) {
  follow_database(servers.world(), report);
}

void ReadsAreValid::after(const Servers<Application>& servers, NodeId n, const Application& s,
                          Report& report) {
  check_answers(servers, n, s, report);
}

void ReadsAreValid::after(const Servers<Cache>& servers, NodeId n, const Cache& s, Report& report) {
  const World& world = servers.world();
  for (const auto& [to, m] : servers.sent<Got>()) {
    if (m->found) check_hit(world, n, s, servers.handled<Get>()->page, m->copy, report);
  }
  if (servers.handled<Load>() != nullptr) {
    for (const auto& [to, m] : servers.sent<Loaded>())
      check_hit(world, n, s, m->page, m->copy, report);
  }
  if (servers.handled<kv::Request>() != nullptr && answers_[n] < s.answers().last_index()) {
    const Answer& answer = s.answers().back();
    check_hit(world, n, s, {answer.key, answer.copy.user}, answer.copy, report);
  }
  check_answers(servers, n, s, report);
}

template <class Server>
void ReadsAreValid::check_answers(const Servers<Server>& servers, NodeId n, const Server& s,
                                  Report& report) {
  if (!servers.exchange().handled) answers_[n] = 0;
  for (std::uint64_t& seen = answers_[n]; seen < s.answers().last_index();) {
    report.examined();
    const auto& [client, key, copy] = s.answers()[++seen];
    follow_database(servers.world(), report);
    if (copy.version == kNotWrittenYet || copy.value == value_at(key, copy.version)) continue;
    report.fail(
        "a read returns a value that the database did not have", {n},
        fmt::format("{} returns {} for k{}, but the database's value at that version was {}",
                    to_text(n), brief_text(copy), key,
                    brief_text(Copy{value_at(key, copy.version), copy.version})));
  }
}

void ReadsAreValid::follow_database(const World& world, Report& report) {
  const NodeId n = kDatabaseId;
  if (std::exchange(incarnation_, world.incarnation(n)) != world.incarnation(n)) {
    store_ = {};
    version_ = 0;
    values_.clear();
  }
  const Database* const database = Servers<Database>(world)[n];
  const auto log = database != nullptr ? database->log() : world.durable(n).log<kv::Request>();
  while (version_ < log.last_index()) {
    const kv::Request& request = log[++version_];
    if (store_.answer_to(request) || !store_.apply(request)) {
      report.fail("the database applies a write again", {n},
                  fmt::format("the database logs request {}, which it has already answered",
                              brief_text(request.id)));
    }
    values_[request.command.key][version_] = store_.read(request.command.key);
  }
}

kv::Value ReadsAreValid::value_at(kv::Key key, Version version) {
  const std::map<Version, kv::Value>& values = values_[key];
  const auto later = values.upper_bound(version);
  return later == values.begin() ? kv::kNil : std::prev(later)->second;
}

// --- memory_matches_disk

template <class Server>
void MemoryMatchesDisk<Server>::after(const Servers<Server>& servers, NodeId n, const Server& s,
                                      Report& report) {
  if (s.log().empty()) return;
  report.examined();
  const World& world = servers.world();
  if (!world.is_synced(n)) {
    if (!servers.overtakes_disk(n)) return;
    return report.fail("a message does not wait for the disk", {n},
                       fmt::format("{} sends a message before its writes are durable", to_text(n)));
  }
  if (servers.template handled<Synced>() == nullptr) return;
  const std::size_t durable = world.durable(n).log<kv::Request>().size();
  if (durable == s.log().size()) return;
  report.fail(
      "the log differs between memory and disk", {n},
      fmt::format("{} has {} writes in memory but {} on disk, although no disk write is in flight",
                  to_text(n), s.log().size(), durable));
}

template class MemoryMatchesDisk<Cache>;
template class MemoryMatchesDisk<Database>;

// --- nothing_pending

static std::string_view pending_at(const World& world, NodeId n, const Database& database) {
  const Application* const application = Servers<Application>(world)[n];
  const bool is_busy =
      application != nullptr ? application->has_reads() : n == kDatabaseId && database.is_busy();
  if (is_busy) return "a request is never finished";
  if (application != nullptr && application->has_unconfirmed())
    return "an invalidation is never confirmed";
  const Cache* const cache = Servers<Cache>(world)[n];
  if (cache == nullptr) return "";
  if (cache->has_unflushed()) return "a write is never flushed";
  const SharedLog<kv::Request>& log = cache->log();
  std::map<kv::Key, kv::Value> last;
  for (std::uint64_t i = 1; i <= log.last_index(); ++i) {
    if (is_write(log[i])) last[log[i].command.key] = log[i].command.value;
  }
  const auto is_stored = [&](const auto& row) {
    return database.store().read(row.first) == row.second;
  };
  return std::ranges::all_of(last, is_stored) ? "" : "the database lacks the last write";
}

template <class Server>
void NothingPending<Server>::when_settled(const Servers<Server>& servers, Report& report) const {
  if (!requested_at_) return;
  report.examined();
  const Database& database = *Servers<Database>(servers.world())[kDatabaseId];
  const Parameters& p = database.parameters();
  const Duration idle = servers.world().now() - *requested_at_;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const std::string_view flaw = pending_at(servers.world(), n, database);
    if (flaw.empty()) continue;
    if (idle < p.lease + p.flush + (p.timeout + p.takes) * 10) {
      return report.skip("requests were still in progress when the run ended");
    }
    report.fail(std::string(flaw), {n},
                fmt::format("{} on node {}, although the last request was {} ago", flaw, to_text(n),
                            to_text(idle)));
  }
}

template class NothingPending<Application>;
template class NothingPending<Cache>;

}  // namespace seedbed::cache
