#include "sim/programs/servers/search/conflicts.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/servers/traffic/access.h"

namespace seedbed::races {

namespace {

using traffic::Exchange;
using Order = servers::Pilot::Order;

/// What is known about a route of the tests, or about the background work of a service.
struct Profile {
  struct Call {
    std::string route, callee;
    std::uint64_t nth = 1;
    traffic::Access access = {};
    std::size_t samples = 0;
  };
  std::vector<Call> calls;  // In the order in which they first occurred.
  std::vector<std::pair<std::string, std::string>> changes;  // Of files, each with its service.
  std::size_t file_operations = SIZE_MAX;  // Those of the sample that `changes` is from.
  std::size_t samples = 0;
  Duration length;  // That of the longest request, or the longest pause of background work.
  bool is_request = true, overlaps_itself = true;

  Call& call(const std::string& route, const std::string& callee, std::uint64_t nth) {
    const auto known = std::ranges::find_if(calls, [&](const Call& c) {
      return c.route == route && c.callee == callee && c.nth == nth;
    });
    return known != calls.end() ? *known : calls.emplace_back(Call{route, callee, nth});
  }
};

/// One request, with the calls that the servers made while they were working on it.
struct Sample {
  std::vector<const Exchange*> exchanges;  // The request comes first.
  bool is_alone = true;                    // No other request can have made these calls.
};

class Profiler {
 public:
  Profiler(const Run& run, std::span<const servers::Pilot::Change> changes)
      : run_(run), changes_(changes), journal_(server_journal(run.world())) {}

  std::map<std::string, Profile> profiles() && {
    for (const Exchange& e : journal_.shared_traffic->exchanges()) {
      if (e.sent_at >= journal_.available_at.value_or(Time{})) attribute(e);
    }
    for (const bool is_alone : {true, false}) {
      for (const Sample& sample : samples_) {
        if (sample.is_alone == is_alone) add_sample(sample);
      }
    }
    return std::move(profiles_);
  }

 private:
  bool is_under_load(const Exchange& e) const {
    return e.sent_at >= journal_.phases.faults_began_at;
  }

  void attribute(const Exchange& e) {
    const auto is_open = [&](const Exchange* cause) {
      return cause->answered_at.value_or(Time::never()) >= e.sent_at;
    };
    std::erase_if(open_, [&](std::size_t i) { return !is_open(samples_[i].exchanges[0]); });
    if (is_test_request(e, {run_.world().servers() + 1})) {
      if (is_under_load(e) && e.is_point) routes_of_load_.insert(e.route);
      open_.push_back(samples_.size());
      return samples_.push_back({{&e}});
    }
    std::vector<Sample*> causes;
    for (const std::size_t i : open_) {
      const auto leads_to_it = [&](const Exchange* c) {
        return c->callee == e.caller && is_open(c);
      };
      if (std::ranges::any_of(samples_[i].exchanges, leads_to_it)) causes.push_back(&samples_[i]);
    }
    for (Sample* const sample : causes) {
      sample->exchanges.push_back(&e);
      sample->is_alone &= causes.size() == 1;
    }
    if (causes.empty() && is_under_load(e)) add_background_call(e);
  }

  void add_background_call(const Exchange& e) {
    const auto& application = run_.scenario().application;
    const bool is_test = e.caller.value > run_.world().servers();
    // The members of a cluster and the servers of the catalogue run no job of the application.
    if (!is_test && (!application || !application->of(e.caller)->like.empty())) return;
    const std::string service = servers::service_at(run_, e.caller);
    if (service == servers::service_at(run_, e.callee)) return;
    Profile& job = profiles_[service];
    if (job.calls.empty()) job.overlaps_itself = is_test || application->of(e.caller)->count > 1;
    job.is_request = false;
    // Several threads of one instance take turns on their connections.
    std::vector<std::uint64_t>& used = connections_[{e.caller, e.route}];
    if (used.empty() || used.back() != e.connection) {
      job.overlaps_itself |= std::ranges::count(used, e.connection) > 0;
      used.push_back(e.connection);
    }
    Time& last = last_calls_.try_emplace(e.caller, journal_.phases.faults_began_at).first->second;
    job.length = std::max(job.length, e.sent_at - std::exchange(last, e.sent_at));
    add_call(job, e, 1);
  }

  void add_call(Profile& profile, const Exchange& e, std::uint64_t nth) const {
    if (nth > servers::Pilot::kMostOrders || !e.is_point) return;
    // The commands of a transaction of Redis take effect together.
    const std::string callee = servers::service_at(run_, e.callee);
    Profile::Call& call =
        e.is_queued ? profile.call("MULTI", callee, 1) : profile.call(e.route, callee, nth);
    traffic::Access access = access_of(e);
    call.access.names.merge(access.names);
    call.access.writes |= access.writes;
    ++call.samples;
  }

  /// An overlapping request adds its own changes and mixes up their order, so the sample with the
  /// fewest operations is the likeliest.
  void add_changes(const Exchange& request, Profile& profile) const {
    decltype(profile.changes) own;
    std::size_t operations = 0;
    for (const auto& [at, node, name] : changes_) {
      if (at < request.arrived_at || at > request.answered_at || !is_file_operation(name)) continue;
      ++operations;
      const std::pair change(name, servers::service_at(run_, node));
      if (std::ranges::count(own, change) == 0) own.push_back(change);
    }
    if (own.empty() || operations > profile.file_operations) return;
    profile.changes = std::move(own);
    profile.file_operations = operations;
  }

  /// A request that overlaps another one counts only if none of its route was alone.
  void add_sample(const Sample& sample) {
    const Exchange& request = *sample.exchanges[0];
    if (!routes_of_load_.contains(request.route)) return;
    add_changes(request, profiles_[request.route]);
    if (sample.is_alone && request.answered_at) has_clean_sample_.insert(request.route);
    else if (!sample.is_alone && has_clean_sample_.contains(request.route)) return;
    Profile& profile = profiles_[request.route];
    ++profile.samples;
    if (request.answered_at)
      profile.length = std::max(profile.length, *request.answered_at - request.sent_at);
    std::map<std::pair<std::string, std::string_view>, std::uint64_t> counts;
    for (const Exchange* e : std::span(sample.exchanges).subspan(1)) {
      // A proxy only passes the request on.
      if (e->route == request.route && sample.exchanges.size() > 2) continue;
      const std::uint64_t nth = ++counts[{servers::service_at(run_, e->callee), e->route}];
      add_call(profile, *e, sample.is_alone ? nth : 1);
    }
  }

  const Run& run_;
  std::span<const servers::Pilot::Change> changes_;
  ServerJournal journal_;
  std::vector<Sample> samples_;
  std::vector<std::size_t> open_;  // The samples whose request has no response yet.
  std::set<std::string> routes_of_load_, has_clean_sample_;
  std::map<std::string, Profile> profiles_;
  std::map<std::pair<NodeId, std::string>, std::vector<std::uint64_t>> connections_;
  std::map<NodeId, Time> last_calls_;
};

bool conflicts(const Profile::Call& ours, const Profile& other) {
  return std::ranges::any_of(other.calls, [&](const Profile::Call& theirs) {
    return ours.callee == theirs.callee && (ours.access.writes || theirs.access.writes) &&
           ours.access.overlaps(theirs.access);
  });
}

using NamedProfile = std::pair<const std::string, Profile>;

void add_orders(const NamedProfile& first, const NamedProfile& second, std::vector<Order>& orders) {
  const Profile &held = first.second, &other = second.second;
  if (&held == &other && !held.overlaps_itself) return;
  // A request may also keep what it changes in the memory of its server.
  const bool is_other_unsafe =
      other.is_request &&
      !list_contains("GET, HEAD", second.first.substr(0, second.first.find(' ')));
  // No point shows what a request reads, but it has mostly done so by its first change of a file.
  for (const auto& change : held.changes) {
    if (!other.is_request) break;
    const bool is_likely =
        is_other_unsafe && &change == held.changes.data() && !first.first.starts_with("GET ");
    const auto chance = !is_likely        ? Order::Chance::kLow
                        : &held == &other ? Order::Chance::kHigh
                                          : Order::Chance::kFair;
    orders.push_back({first.first, second.first, change.first, change.second, 1, 1_s, chance});
  }
  const bool may_write_memory = &held == &other && is_other_unsafe;
  const auto is_conflict = [&](const Profile::Call& call) { return conflicts(call, other); };
  if (!may_write_memory && std::ranges::none_of(held.calls, is_conflict)) return;
  const Duration longest = std::max(other.length, held.is_request ? Duration{} : held.length);
  const Duration within =
      std::clamp(1_s * ((longest * 3 / 2).count() / (1_s).count() + 1), 1_s, 8_s);
  // In a write skew, the second request writes only if it has not seen the first one.
  const bool do_both_write =
      is_other_unsafe ||
      std::ranges::any_of(other.calls, [](const Profile::Call& c) { return c.access.writes; });
  bool follows_conflict = false;
  for (const Profile::Call& call : held.calls) {
    const bool is_plain = call.access.names.empty() && call.route != "COMMIT";
    // The greetings of a new connection will not recur, nor will the text of a script.
    const bool loads_script = call.route == "EVAL" &&
                              std::ranges::count(held.calls, "EVALSHA", &Profile::Call::route) > 0;
    if ((is_plain || loads_script) &&
        (call.samples * 2 < held.samples || (!held.is_request && call.samples < 3)))
      continue;
    Order::Chance chance = Order::Chance::kLow;
    if (follows_conflict && call.access.writes && do_both_write) chance = Order::Chance::kHigh;
    else if (!is_plain && (follows_conflict || held.calls.size() == 1))
      chance = Order::Chance::kFair;
    orders.push_back(
        {first.first, second.first, call.route, call.callee, call.nth, within, chance});
    follows_conflict |= is_conflict(call) || (is_other_unsafe && conflicts(call, held));
  }
}

}  // namespace

std::vector<Order> orders_to_try(const Run& run, std::span<const servers::Pilot::Change> changes) {
  if (!servers::runs_commands(run.scenario().workload)) return {};
  const std::map<std::string, Profile> profiles = Profiler(run, changes).profiles();
  std::vector<Order> orders;
  for (const NamedProfile& first : profiles) {
    for (const NamedProfile& second : profiles) add_orders(first, second, orders);
  }
  std::ranges::stable_sort(orders, {}, [](const Order& order) {
    return std::tuple(order.chance, order.nth, order.first != order.second);
  });
  orders.resize(std::min(orders.size(), servers::Pilot::kMostOrders));
  return orders;
}

}  // namespace seedbed::races
