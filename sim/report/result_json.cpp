#include "sim/report/result_json.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "sim/chaos/plan.h"
#include "sim/report/gap_report.h"
#include "sim/report/impact_json.h"
#include "sim/report/spread_json.h"
#include "sim/run/evaluation/write_audit.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/splits.h"
#include "sim/scenario/migration/migration.h"

namespace seedbed::host {

namespace {

using Json = nlohmann::ordered_json;

double seconds(Time t) { return static_cast<double>(t.count()) / 1e9; }
double milliseconds(Duration d) { return static_cast<double>(d.count()) / 1e6; }

Json names(const std::vector<NodeId>& nodes, const NodeNames& name) {
  Json list = Json::array();
  for (const NodeId n : nodes) list.push_back(name(n));
  return list;
}

Json violation_json(const Violation& v, const NodeNames& name) {
  Json json{{"at_s", seconds(v.at)},
            {"event", v.event},
            {"nodes", names(v.nodes, name)},
            {"message", v.message},
            {"fingerprint", fmt::format("{:016x}", v.fingerprint())}};
  if (const auto kind = diagnosis_name(v.liveness); !kind.empty()) json["liveness"] = kind;
  return json;
}

Json fault_json(const FaultRecord& fault, const NodeNames& name) {
  Json json{{"at_s", seconds(fault.at)},
            {"until_s", fault.until ? Json(seconds(*fault.until)) : Json(nullptr)},
            {"name", fault.name},
            {"kind", migration::first_name_of_fault(fault.name)},
            {"on", names(fault.on, name)}};
  if (!fault.detail.empty()) json["detail"] = fault.detail;
  return json;
}

Json check_json(const CheckResult& check, const NodeNames& name) {
  Json json{{"name", check.name}, {"kind", check.kind}, {"verdict", name_of(check.verdict)}};
  if (!check.note.empty()) json["note"] = check.note;
  json["violations"] = Json::array();
  for (const Violation& v : check.violations) {
    json["violations"].push_back(violation_json(v, name));
  }
  return json;
}

Json latency_json(const std::optional<LatencyFigures>& latency) {
  if (!latency) return nullptr;
  return {{"p50", milliseconds(latency->p50)},
          {"p90", milliseconds(latency->p90)},
          {"p99", milliseconds(latency->p99)},
          {"p999", milliseconds(latency->p999)},
          {"max", milliseconds(latency->max)},
          {"mean", milliseconds(latency->mean)}};
}

Json gap_json(const std::optional<Gap>& gap) {
  if (!gap) return nullptr;
  return {{"from_s", seconds(gap->from)}, {"length_s", seconds(Time{} + gap->length)}};
}

/// Who became what, "down" included, in the order in which it happened.
Json roles_json(const Run& run) {
  const NodeNames& name = run.world().names();
  const auto& changes = run.world().role_changes();
  Json list = Json::array();
  for (std::uint64_t i = changes.first_index(); i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    if (change.node.value > name.servers) continue;
    list.push_back({{"at_s", seconds(change.at)},
                    {"node", name(change.node)},
                    {"role", change.role},
                    {"term", change.epoch}});
    if (run.world().placement() && change.role != kDown)
      list.back()["component"] = (*run.world().placement())[change.service].name;
  }
  return list;
}

Json found(const Measured& measured) {
  const auto value = measured.value.value_or(0);
  switch (measured.kind) {
    case MeasureKind::kTime: return {{"ms", milliseconds(Duration(value))}};
    case MeasureKind::kYesOrNo: return {{"yes", value != 0}};
    case MeasureKind::kNumber: return {{"number", static_cast<double>(value) / 1e9}};
  }
  return {};
}

Json measured_json(const std::vector<Measured>& measured) {
  Json list = Json::array();
  for (const Measured& m : measured) {
    Json json = found(m);
    if (!m.value) json.begin().value() = nullptr;
    Json named{{"name", m.name}};
    named.update(json);
    list.push_back(std::move(named));
  }
  return list;
}

Json services_json(const std::vector<calls::ServiceLoad>& services) {
  Json list = Json::array();
  for (const calls::ServiceLoad& s : services) {
    list.push_back({{"service", s.service},
                    {"requests", s.requests},
                    {"cpu_utilization", s.cpu_utilization},
                    {"worker_utilization", s.worker_utilization},
                    {"mean_queue_length", s.mean_queue},
                    {"max_queue_length", s.max_queue},
                    {"overloaded_before_faults", s.overloaded}});
  }
  return list;
}

/// The keys are those of Maelstrom's results.edn.
Json splits_json(const Run& run, ComparisonPlan::Split by) {
  Json json = Json::object();
  for (const auto& [name, part] : detail::splits_of(run, by)) {
    json[name] = {{"operations", part.started()},
                  {"served", part.served()},
                  {"throughput_per_s", static_cast<double>(part.throughput_millihertz()) / 1e3},
                  {"latency_ms", latency_json(latency_figures(part))}};
  }
  return json;
}

Json maelstrom_json(const MaelstromFigures& f, std::uint64_t ok) {
  const auto per_operation = [&](std::uint64_t count) {
    return static_cast<double>(count) / static_cast<double>(f.operations);
  };
  const auto messages = [&](std::uint64_t count) {
    return Json{{"msg_count", count}, {"msgs_per_op", per_operation(count)}};
  };
  Json stable = nullptr;
  for (const auto& [quantile, latency] : f.stable_latencies) {
    const double fraction = static_cast<double>(quantile.ppb) / Probability::kOne;
    stable[fmt::format("{}", fraction)] = latency.count() / 1'000'000;
  }
  return {{"ok_fraction", per_operation(ok)},
          {"servers", messages(f.server_messages)},
          {"all", messages(f.server_messages + f.client_messages)},
          {"stable_latencies_ms", stable}};
}

Json text_or_null(const std::string& text) { return text.empty() ? Json(nullptr) : Json(text); }

void add_requests_json(const Result& r, Json& json) {
  for (const detail::RouteTally& t : r.requests) {
    json["requests"].push_back({{"service", t.service},
                                {"protocol", t.protocol},
                                {"route", t.route},
                                {"count", t.count},
                                {"served", t.served},
                                {"statuses", t.statuses},
                                {"p50_s", seconds(Time{} + t.p50)},
                                {"p99_s", seconds(Time{} + t.p99)}});
  }
  for (const detail::UndecodedTraffic& u : r.undecoded) {
    json["undecoded"].push_back(
        {{"service", u.service}, {"port", u.port}, {"reason", u.reason}, {"bytes", u.bytes}});
  }
}

Json servers_json(const std::vector<ServerStatus>& servers, const NodeNames& name) {
  const auto time = [](std::optional<Time> t) { return t ? Json(seconds(*t)) : Json(nullptr); };
  Json list = Json::array();
  for (const ServerStatus& s : servers) {
    list.push_back({{"node", name(s.node)},
                    {"running", s.is_running},
                    {"removed", s.is_removed},
                    {"starts", s.starts},
                    {"exits", s.exits},
                    {"fatal_signals", s.fatal_signals},
                    {"requests", s.requests},
                    {"served", s.served},
                    {"first_served_s", time(s.first_served)},
                    {"last_served_s", time(s.last_served)},
                    {"last_exit", text_or_null(s.last_exit)},
                    {"log", s.log},
                    {"declined_calls", s.declined_calls},
                    {"outside_paths", s.outside_paths}});
    if (!s.image.empty()) list.back()["image"] = {{"name", s.image}, {"id", s.image_id}};
  }
  return list;
}

Json fault_points_json(const std::vector<FaultPointCount>& points) {
  Json list = Json::array();
  for (const FaultPointCount& point : points) {
    list.push_back({{"name", point.name},
                    {"active", point.active},
                    {"reached", point.reached},
                    {"taken", point.taken}});
  }
  return list;
}

}  // namespace

std::string result_json(const Run& run, const Result& r, const RunCosts& costs,
                        const std::vector<std::string>& drawn) {
  const NodeNames& name = run.world().names();
  Json json{{"scenario", r.scenario},
            {"protocol", r.protocol},
            {"variant", text_or_null(r.variant)},
            {"seed", r.seed},
            {"mutant", text_or_null(r.mutant)},
            {"verdict", name_of(r.verdict)},
            {"as_expected", r.as_expected},
            {"digest", fmt::format("{:016x}", r.digest)},
            {"simulated_s", seconds(r.simulated)},
            {"wall_s", costs.wall_s},
            {"check_wall_s", costs.check_wall_s},
            {"memory_bytes", costs.memory_bytes},
            {"memory_bytes_per_node", costs.bytes_a_node(run.world())},
            {"events", r.events},
            {"messages",
             {{"sent", r.messages.sent},
              {"delivered", r.messages.delivered},
              {"lost", r.messages.lost},
              {"duplicated", r.messages.duplicated},
              {"cut", r.messages.cut},
              {"bytes", r.messages.bytes}}},
            {"operations",
             {{"ok", r.ok},
              {"fail", r.fail},
              {"info", r.info},
              {"rejected", r.rejected},
              {"timed_out", r.timed_out}}},
            {"longest_gap", gap_json(r.longest_gap)},
            {"throughput_per_s", static_cast<double>(r.throughput_millihertz) / 1e3},
            {"latency_ms", latency_json(r.latency)}};
  json["by_group"] = splits_json(run, ComparisonPlan::Split::kGroup);
  json["by_operation"] = splits_json(run, ComparisonPlan::Split::kOperation);
  json["faults"] = Json::array();
  for (const FaultRecord& fault : r.faults) json["faults"].push_back(fault_json(fault, name));
  json["role_changes"] = roles_json(run);
  json["checks"] = Json::array();
  for (const CheckResult& check : r.checks) json["checks"].push_back(check_json(check, name));
  json["not_checked"] = Json::array();
  for (const NotChecked& check : r.not_checked) {
    json["not_checked"].push_back(
        {{"name", check.name}, {"kind", check.kind}, {"reason", check.reason}});
  }
  json["metrics"] = Json::object();
  for (const auto& [metric, value] : r.metrics) json["metrics"][metric] = value;
  if (!r.services.empty()) json["services"] = services_json(r.services);
  if (!r.servers.empty()) json["servers"] = servers_json(r.servers, name);
  add_requests_json(r, json);
  if (run.scenario().protocol->gaps != nullptr) json["gaps"] = gap_list_json(r.gaps);
  if (r.maelstrom) json["maelstrom"] = maelstrom_json(*r.maelstrom, r.maelstrom->ok);
  if (r.spread.values > 0) json["spread"] = spread_json(r.spread);
  if (!drawn.empty()) json["settings"] = drawn;
  json["fault_points"] = fault_points_json(r.fault_points);
  json["measured"] = measured_json(r.measured);
  json["notes"] = r.notes;
  json["over_time"] = {{"slice_s", seconds(Time{} + r.curve.slice)},
                       {"asked", r.curve.asked},
                       {"answered", r.curve.answered}};
  json.update(impact_json(run, impact_of(run)));
  const metrics::WriteCounts writes = audit_writes(run);
  json["writes"] = {{"acknowledged", writes.acknowledged},
                    {"lost", writes.lost},
                    {"duplicated", writes.duplicated},
                    {"unverified", writes.unverified}};
  return json.dump(2, ' ', false, Json::error_handler_t::replace);
}

}  // namespace seedbed::host
