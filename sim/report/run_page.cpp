#include "sim/report/run_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/report/cluster_json.h"
#include "sim/report/evidence_json.h"
#include "sim/report/masking.h"
#include "sim/report/operations.h"
#include "sim/report/page.h"
#include "sim/report/recording.h"
#include "sim/report/why_json.h"
#include "sim/run/runtime.h"
#include "sim/workload/metrics/outcome.h"

namespace seedbed::host {

namespace {

using PageJson = nlohmann::ordered_json;

constexpr std::size_t kMostLanes = 64;
constexpr std::uint64_t kMostEvents = 40'000;
constexpr std::size_t kMostBytes = 8 << 20;

std::string compact(const PageJson& json) {
  return json.dump(-1, ' ', false, PageJson::error_handler_t::replace);
}

/// Interns strings so that each is written once.
class Texts {
 public:
  std::size_t number(std::string_view text) {
    const auto [known, is_new] = numbers_.try_emplace(std::string(text), list_.size());
    if (is_new) list_.push_back(known->first);
    return known->second;
  }
  const std::vector<std::string>& list() const { return list_; }

 private:
  std::map<std::string, std::size_t> numbers_;
  std::vector<std::string> list_;
};

/// Chooses the nodes that get a lane. If there are too many, those involved in violations, faults
/// and notable operations come first, followed by the lowest ids.
std::vector<NodeId> lanes_of(const RunPage& about, const std::vector<Operation>& worth_a_look) {
  if (!about.nodes.empty()) return about.nodes;
  const std::uint32_t nodes = about.run.world().nodes();
  std::vector<NodeId> lanes;
  const auto add = [&](NodeId n) {
    if (n && lanes.size() < kMostLanes && std::find(lanes.begin(), lanes.end(), n) == lanes.end()) {
      lanes.push_back(n);
    }
  };
  for (const CheckResult& check : about.result.checks) {
    for (const Violation& v : check.violations) std::ranges::for_each(v.nodes, add);
  }
  for (const FaultRecord& fault : about.result.faults) std::ranges::for_each(fault.on, add);
  for (const Operation& op : worth_a_look) add(op.client);
  for (std::uint32_t n = 1; n <= nodes && lanes.size() < kMostLanes; ++n) add({n});
  std::sort(lanes.begin(), lanes.end());
  return lanes;
}

/// Returns the causal trace in the format of `why --json`. It is empty without a violation.
PageJson story_of(const RunPage& about) {
  const std::optional<Violation>& violation = about.result.first_violation;
  if (!violation) return {{"story", PageJson::array()}};
  return PageJson::parse(why_json({.run = about.run,
                                   .command = about.command,
                                   .violation = violation,
                                   .found = why(about.scenario, *violation, about.why)}));
}

Moments moments_of(const RunPage& about, const std::vector<Operation>& worth_a_look,
                   const PageJson& story) {
  Moments moments;
  moments.from = about.from;
  moments.until = about.until;
  moments.end = about.result.simulated;
  moments.nodes = lanes_of(about, worth_a_look);
  for (const CheckResult& check : about.result.checks) {
    for (const Violation& v : check.violations) moments.violations.push_back(v.at);
  }
  for (const FaultRecord& fault : about.result.faults) {
    if (!fault.on.empty()) moments.others.push_back(fault.at);
  }
  for (const Operation& op : worth_a_look) moments.others.push_back(op.invoked_at);
  for (const PageJson& line : story) {
    moments.others.emplace_back(std::llround(line["at_s"].get<double>() * 1e9));
  }
  return moments;
}

/// Returns each node's group, such as its service, or "" if it has none.
PageJson groups_json(const Scenario& scenario, const std::vector<NodeId>& lanes) {
  PageJson list = PageJson::array();
  for (const NodeId n : lanes) {
    std::uint32_t last = 0;
    const auto group =
        std::find_if(scenario.groups.begin(), scenario.groups.end(),
                     [&](const NodeGroup& g) { return n.value <= (last += g.count); });
    list.push_back(group == scenario.groups.end() ? "" : group->name);
  }
  return list;
}

/// Returns the place of a node among the lanes, or -1 for nobody.
std::ptrdiff_t lane_of(const std::vector<NodeId>& lanes, NodeId n) {
  return n ? std::ranges::lower_bound(lanes, n) - lanes.begin() : -1;
}

/// Stops at the first node whose series would exceed `most_bytes`.
PageJson series_json(const Recording& recording, const std::vector<NodeId>& lanes,
                     std::size_t most_bytes) {
  constexpr std::string_view kKinds[] = {"field", "counter", "sent"};
  constexpr std::size_t kBytesPerSeries = 6 * Sampler::kIntervals;
  PageJson list = PageJson::array();
  NodeId last;
  for (const Series& series : recording.series) {
    if (series.node != std::exchange(last, series.node) &&
        list.size() * kBytesPerSeries > most_bytes) {
      break;
    }
    PageJson values;
    for (const auto& value : series.values) values.push_back(value ? PageJson(*value) : PageJson());
    list.push_back({{"kind", kKinds[static_cast<std::uint8_t>(series.kind)]},
                    {"name", series.name},
                    {"lane", lane_of(lanes, series.node)},
                    {"values", std::move(values)}});
  }
  const bool is_complete = list.size() == recording.series.size();
  return {{"interval_s", static_cast<double>(recording.interval.count()) / 1e9},
          {"complete", is_complete},
          {"list", std::move(list)}};
}

PageJson output_json(const Recording& recording, const Moments& moments, std::size_t most_bytes) {
  std::vector<Time> times = moments.others;
  times.insert(times.end(), moments.violations.begin(), moments.violations.end());
  std::vector<OutputLine> wanted = recording.output;
  std::erase_if(wanted, [&](const OutputLine& line) {
    return line.at < moments.from || line.at >= moments.until;
  });
  PageJson lines = PageJson::array();
  for (const OutputLine& line : lines_near(wanted, std::move(times), most_bytes)) {
    lines.push_back({line.at.count(), lane_of(moments.nodes, line.node), line.text});
  }
  return {{"total", recording.output.size()}, {"lines", std::move(lines)}};
}

/// Each change is [event, at_ns, lane, first, commit, from, terms, identities].
PageJson logs_json(const Recording& recording, const std::vector<NodeId>& lanes) {
  PageJson list = PageJson::array();
  std::map<std::uint64_t, std::size_t> numbers;  // JavaScript numbers have only 53 bits.
  for (const Recording::LogChange& change : recording.logs) {
    PageJson terms = PageJson::array(), identities = PageJson::array();
    for (const LogView::Entry& entry : change.tail.entries) {
      terms.push_back(entry.term);
      identities.push_back(numbers.try_emplace(entry.identity, numbers.size()).first->second);
    }
    list.push_back({change.event, change.at.count(), lane_of(lanes, change.node), change.first,
                    change.tail.commit, change.tail.first, std::move(terms),
                    std::move(identities)});
  }
  return list;
}

/// Returns the violation that the report leads with, its kind, and the evidence for it.
PageJson lead_json(const RunPage& about) {
  const std::optional<Violation>& violation = about.result.first_violation;
  if (!violation) return nullptr;
  PageJson json{{"check", violation->check}, {"kind", "safety"}};
  const auto check = std::ranges::find(about.result.checks, violation->check, &CheckResult::name);
  const auto& invariants = about.scenario->protocol->invariants;
  const auto invariant = std::ranges::find(invariants, violation->check, &InvariantInfo::name);
  if (check->kind == "history") {
    json["kind"] = "history";
    json["evidence"] = PageJson::parse(evidence_json(about.run, *violation));
  } else if (check->kind == "run" || violation->is_message_storm ||
             (check->kind == "temporal" && violation->nodes.empty()) ||
             (invariant != invariants.end() && invariant->kind == InvariantKind::kLiveness)) {
    json["kind"] = "liveness";
  }
  return json;
}

/// Stores events by column to save space. A handler shares its message's text, and -1 means none.
class Stretches {
 public:
  Stretches(const std::vector<NodeId>& lanes, const Recording& recording)
      : lanes_(lanes), recording_(recording) {}

  PageJson json() {
    PageJson list = PageJson::array();
    for (const Recording::Stretch& s : recording_.stretches) {
      list.push_back({{"first", s.first},
                      {"last", s.last},
                      {"from_ns", s.from.count()},
                      {"until_ns", s.until.count()},
                      {"before", states(s.before)},
                      {"handlers", handlers(s)},
                      {"messages", messages(*s.log)}});
    }
    return {{"stretches", std::move(list)}, {"texts", texts_.list()}};
  }

 private:
  static std::int64_t or_none(std::size_t i) {
    return i == MessageLog::kNone ? -1 : static_cast<std::int64_t>(i);
  }
  std::ptrdiff_t lane(NodeId n) const { return lane_of(lanes_, n); }
  PageJson states(const std::vector<std::size_t>& numbers) {
    PageJson list = PageJson::array();
    for (const std::size_t i : numbers) {
      const bool up = i != Recording::kNoState;
      list.push_back(up ? static_cast<std::int64_t>(texts_.number(recording_.states[i])) : -1);
    }
    return list;
  }

  PageJson handlers(const Recording::Stretch& s) {
    PageJson event, at, node, kind, text, message, cause;
    for (const MessageLog::Handler& h : s.log->handlers()) {
      event.push_back(h.event);
      at.push_back(h.at.count());
      node.push_back(lane(h.node));
      kind.push_back(texts_.number(h.kind));
      text.push_back(texts_.number(h.text));
      message.push_back(or_none(h.message));
      cause.push_back(or_none(h.cause));
    }
    return {{"event", event}, {"at_ns", at},        {"node", node},   {"kind", kind},
            {"text", text},   {"message", message}, {"cause", cause}, {"after", states(s.after)}};
  }

  PageJson messages(const MessageLog& log) {
    PageJson from, to, sent, arrived, text, fate, handler;
    for (const MessageLog::Message& m : log.messages()) {
      from.push_back(lane(m.from));
      to.push_back(lane(m.to));
      sent.push_back(m.sent.count());
      arrived.push_back(m.arrived ? m.arrived->count() : -1);
      text.push_back(texts_.number(m.text));
      fate.push_back((m.lost ? 1 : 0) + (m.cut ? 2 : 0) + (m.duplicated ? 4 : 0));
      handler.push_back(or_none(m.handler));
    }
    return {{"from", from}, {"to", to},     {"sent_ns", sent},   {"arrived_ns", arrived},
            {"text", text}, {"fate", fate}, {"handler", handler}};
  }

  const std::vector<NodeId>& lanes_;
  const Recording& recording_;
  Texts texts_;
};

/// Samples fill in what the stretches lack. For a server without a lane, they are all there is.
std::size_t bytes_of_samples(const Recording& recording, const Moments& moments,
                             std::size_t other_bytes) {
  constexpr std::size_t kPerServer = 256, kShare = 6;
  if (!std::ranges::includes(moments.nodes, recording.cluster.servers()))
    return std::max(other_bytes / kShare, kPerServer * recording.cluster.servers().size());
  const bool is_whole = recording.stretches.size() == 1 && recording.stretches[0].first == 1 &&
                        recording.stretches[0].last == recording.events;
  return is_whole ? 0 : other_bytes / kShare;
}

/// Returns the scenario file's text, or "" if it came from stdin.
std::string text_of(const std::string& path) {
  if (path == "-") return "";
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

}  // namespace

std::string run_data(const RunPage& about, std::uint64_t most_events, std::size_t most_bytes) {
  const Scenario& scenario = *about.scenario;
  const std::vector<Operation> operations = about.run.world().history().operations();
  const std::vector<Operation> worth_a_look = slowest_and_failed(operations);
  const PageJson story = story_of(about);
  const Moments moments = moments_of(about, worth_a_look, story["story"]);
  PageJson data{{"command", about.command},
                {"about", scenario.about},
                {"expects", scenario.first_expected()},
                {"nodes", PageJson::array()},
                {"groups", groups_json(scenario, moments.nodes)},
                {"all_nodes", about.run.world().nodes()},
                {"roles", PageJson::array()},
                {"result", PageJson::parse(about.json)}};
  data["result"].erase("role_changes");  // The cluster has them more compactly.
  for (const NodeId n : moments.nodes) {
    data["nodes"].push_back(scenario.node_names()(n));
  }
  for (const RoleInfo& role : scenario.protocol->roles) data["roles"].push_back(role.name);
  data["definitions"] = {
      {"messages lost", "dropped at random or by a fault"},
      {"messages blocked", "stopped by a partition, or sent to a node that was down"},
      {"fsyncs", "forced writes of all nodes"}};
  for (const MetricInfo& metric : scenario.protocol->metrics)
    data["definitions"][std::string(metric.name)] = metric.about;
  for (const FaultPointInfo& point : scenario.protocol->fault_points)
    data["definitions"][fmt::format("fault point {}", point.name)] = point.about;
  data["unserved"] = std::ranges::count_if(
      operations, [](const Operation& op) { return !metrics::is_served(op); });
  data.update(PageJson::parse(operations_json(about.run, worth_a_look, scenario)));
  data["scenario"] = text_of(about.file);
  const auto secrets = detail::runtime_of(scenario).secrets_in(about.run);
  if (secrets) data["result"]["notes"].push_back(kMaskingNotice);
  data["why"] = story;
  data["lead"] = lead_json(about);
  data["servers"] =
      std::ranges::count_if(moments.nodes, [&](NodeId n) { return n.value <= scenario.servers(); });
  data["has_window"] = about.from > Time{} || about.until != Time::never();
  data["planned_stop_s"] = static_cast<double>(scenario.clients_stop().count()) / 1e9;
  data["clients_stop_s"] = static_cast<double>(about.run.scenario().clients_stop().count()) / 1e9;
  for (std::uint64_t most = most_events;; most /= 2) {
    const Recording recording = record(about.scenario, moments, most);
    data["slice_s"] = static_cast<double>(recording.slice.count()) / 1e9;
    data["activity"] = recording.activity;
    data["events"] = recording.events;
    // Real programs may behave differently on the second run.
    data["repeats"] = recording.digest == about.result.digest;
    data["series"] = series_json(recording, moments.nodes, most_bytes / 8);
    data["output"] = output_json(recording, moments, most_bytes / 4);
    data["log_changes"] = logs_json(recording, moments.nodes);
    data.update(Stretches(moments.nodes, recording).json());
    std::string json = compact(data);
    if (json.size() > most_bytes && most > 1) continue;
    json.pop_back();
    json += fmt::format(R"(,"cluster":{}}})",
                        cluster_json(about.run, recording.cluster,
                                     bytes_of_samples(recording, moments, json.size())));
    return secrets ? Masker(*secrets).json(json) : json;
  }
}

std::string run_page(const RunPage& about) {
  return page(fmt::format("{}, seed {}: {}", about.scenario->name, about.result.seed,
                          name_of(about.result.verdict)),
              "run.js", run_data(about, kMostEvents, kMostBytes), {"pictures.css", "cluster.css"});
}

}  // namespace seedbed::host
