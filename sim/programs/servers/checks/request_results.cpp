#include "sim/programs/servers/checks/request_results.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/checks/route_tallies.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/spared_volumes.h"
#include "sim/programs/servers/checks/unreached.h"
#include "sim/programs/servers/checks/unstruck.h"
#include "sim/programs/servers/checks/waivers.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/figures/figures.h"

namespace seedbed::servers {

namespace {

std::vector<const traffic::Exchange*> exchanges_of(const Run& run) {
  std::vector<const traffic::Exchange*> all;
  const auto traffic = server_journal(run.world()).shared_traffic;
  for (const traffic::Exchange& exchange : traffic->exchanges()) all.push_back(&exchange);
  return all;
}

std::string statuses_text(const detail::RouteTally& tally) {
  std::vector<std::string> parts;
  parts.reserve(tally.statuses.size());
  for (const auto& [status, count] : tally.statuses)
    parts.push_back(fmt::format("{} with {}", count, status));
  return fmt::format("no {} to {} succeeded ({})", tally.route, tally.service,
                     fmt::join(parts, ", "));
}

bool is_http(const detail::RouteTally& tally) {
  return tally.protocol.starts_with(traffic::HttpDecoder::kName);
}

bool has_success(const detail::RouteTally& tally) {
  return is_http(tally) ? tally.statuses.begin()->first < "400" : tally.served > 0;
}

/// Whether a route of HTTP or gRPC got a response that does not blame the server.
bool has_answer(const detail::RouteTally& tally) {
  if (tally.protocol != traffic::Http2Decoder::kGrpc) return is_http(tally) && tally.served > 0;
  return std::ranges::any_of(tally.statuses, [&](const auto& entry) {
    const traffic::Exchange e = {.protocol = tally.protocol, .status = entry.first, .sent_at = {}};
    return entry.first != "no reply" && !e.is_server_error();
  });
}

/// Adapters count their own.
void count_requests(const Run& run, std::vector<ServerStatus>& servers) {
  for (const Operation& request : requests_to_servers(run)) {
    ServerStatus& server = servers.at(request.server.value - 1);
    ++server.requests;
    if (!metrics::succeeded(request)) continue;
    ++server.served;
    server.first_served = server.first_served.value_or(request.returned_at);
    server.last_served = request.returned_at;
  }
}

void add_route_duties(const Run& run, std::map<std::string, std::string>& duties) {
  std::vector<const traffic::Exchange*> exchanges = exchanges_of(run);
  const verdict::Disturbances record = detail::disturbances_of(run);
  // A request without a reply may be a long poll, and a fault may have ended a stream.
  const auto is_interrupted = [&](const traffic::Exchange& e) {
    const Time end = std::max(e.broken_at, *e.received_at);
    return (e.status == traffic::kBrokenOff || !e.is_http()) && !e.is_served() &&
           record.any([&](const auto& f) {
             return record.reaches(f, e.callee) && e.sent_at <= f.from && f.from <= end;
           });
  };
  std::erase_if(exchanges, [&](const auto* e) {
    const bool is_call = e->is_http() || e->protocol == traffic::Http2Decoder::kGrpc;
    return !is_call || !e->received_at || is_interrupted(*e);
  });
  const std::vector<detail::RouteTally> tallies = route_tallies(run, exchanges, kSiblingsInCheck);
  const bool has_any_success = std::ranges::any_of(tallies, has_success);
  const auto is_met = [&](const detail::RouteTally& tally) {
    return has_answer(tally) && has_any_success;
  };
  const auto add = [&](const detail::RouteTally& tally) {
    duties[fmt::format("served {} to {}", tally.route, tally.service)] =
        is_met(tally) ? "" : statuses_text(tally);
  };
  std::ranges::for_each(tallies, add);
  // Another run of a sweep may have kept one of the merged routes apart.
  for (const detail::RouteTally& tally : route_tallies(run, exchanges, SIZE_MAX)) {
    if (is_met(tally)) add(tally);
  }
}

}  // namespace

void note_new_refusals(const Run& run, std::vector<verdict::Note>& notes) {
  const std::optional<Time> first_fault = detail::disturbances_of(run).first();
  struct Course {
    std::size_t accepted_at_first = 0, refused_at_first = 0, refused_at_last = 0;
  };
  std::map<std::pair<NodeId, std::string_view>, Course> courses;
  // The checks of the workload `http` decide what a refusal of its own requests means.
  const bool has_only_rounds =
      sends_rounds(run.scenario()) && !run.scenario().workload->suite_folder;
  for (const traffic::Exchange* e : exchanges_of(run)) {
    if (!e->is_http() || !e->is_served() || e->fault) continue;
    if (has_only_rounds && e->caller.value > run.world().servers()) continue;
    Course& course = courses[{e->callee, e->route}];
    const bool is_refused = e->status.starts_with('4');
    if (e->sent_at < first_fault)
      ++(is_refused ? course.refused_at_first : course.accepted_at_first);
    course.refused_at_last = is_refused ? course.refused_at_last + 1 : 0;
  }
  for (const auto& [key, course] : courses) {
    if (course.accepted_at_first == 0 || course.refused_at_first > 0 ||
        course.refused_at_last < verdict::kFew)
      continue;
    return notes.push_back(note_of(
        verdict::kRefusalNote,
        fmt::format("{} to {} succeeded before the faults, but its last {} requests got 4xx",
                    key.second, run.world().names()(key.first), course.refused_at_last)));
  }
}

void add_request_tallies(const Run& run, Result& result) {
  if (runs_commands(run.scenario().workload)) count_requests(run, result.servers);
  result.requests = route_tallies(run, exchanges_of(run), kSiblingsInTable);
  const auto traffic = server_journal(run.world()).shared_traffic;
  std::map<std::tuple<std::string, std::uint16_t, std::string>, std::uint64_t> undecoded;
  for (const auto& [key, bytes] : traffic->undecoded)
    undecoded[{service_at(run, std::get<0>(key)), std::get<1>(key),
               std::string(std::get<2>(key))}] += bytes;
  for (const auto& [key, bytes] : undecoded)
    result.undecoded.push_back({std::get<0>(key), std::get<1>(key), std::get<2>(key), bytes});
  std::ranges::move(notes_about_unreached(run), std::back_inserter(result.notes));
  std::ranges::copy(server_journal(run.world()).tests.guesses, std::back_inserter(result.notes));
  result.notes.append_range(notes_about_spared_volumes(run));
  // A test may ask for what must be refused, so this is no duty.
  const auto is_refused = [](const detail::RouteTally& tally) {
    return has_answer(tally) && !has_success(tally);
  };
  const auto refused = std::ranges::find_if(result.requests, is_refused);
  if (refused != result.requests.end() && runs_commands(run.scenario().workload))
    result.notes.push_back(statuses_text(*refused));
}

void trace_requests(const Run& run, const SpanTrace::Sink& sink) {
  const auto traffic = server_journal(run.world()).shared_traffic;
  std::uint64_t number = 1ULL << 62;  // No event has these numbers.
  for (const traffic::Exchange& exchange : traffic->exchanges()) {
    Span span;
    span.event = number++, span.node = exchange.caller, span.name = exchange.route;
    span.content = traffic::masked_text(exchange.request);
    span.start = exchange.sent_at;
    span.end = exchange.received_at.value_or(exchange.answered_at.value_or(exchange.sent_at));
    if (!exchange.is_served()) span.failure = exchange.status;
    if (!exchange.received_at) span.failure = "no reply";
    Trace trace = {{span.event, run.scenario().world.seed}, exchange.route, {span}};
    if (exchange.answered_at) {
      span.event = number++, span.parent = 0;
      span.from = exchange.caller, span.node = exchange.callee;
      span.content = traffic::masked_text(exchange.status + " " + exchange.response);
      span.start = std::min(exchange.arrived_at, *exchange.answered_at);
      span.end = *exchange.answered_at;
      if (!exchange.received_at) span.failure = {};
      trace.spans.push_back(span);
    }
    sink(trace);
  }
}

std::vector<verdict::DeclaredDuty> request_duties(const Run& run) {
  std::map<std::string, std::string> duties = request_fault_duties(run);
  if (runs_commands(run.scenario().workload) && must_be_served(run.scenario()))
    add_route_duties(run, duties);
  std::vector<verdict::DeclaredDuty> all;
  all.reserve(duties.size());
  for (const auto& [what, why_unmet] : duties)
    all.push_back({what, why_unmet, std::string(verdict::kRequests)});
  return unless_waived(run.scenario(), std::move(all));
}

}  // namespace seedbed::servers
