// Faults that strike single requests. They only arm a rule in the journal, which requests.cpp
// or rounds.cpp carries out.
#include <fmt/format.h>

#include <algorithm>

#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/faults/supervisor.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

using traffic::RequestFault;

constexpr FaultField route_field(std::string_view fault) {
  return {fault, detail::kOwnOption<&RequestOptions::route>, true,
          "route of the request, such as `POST /charges` or `COMMIT`"};
}
constexpr FaultField kCallees = {"on", &Fault::who, false,
                                 "servers that receive it (default: all)"};
constexpr FaultField kTimes = {"times", detail::kOwnOption<&RequestOptions::times>,
                               false,   "number of requests in a row that it affects (default: 1)",
                               "",      1,
                               10'000};
constexpr FaultField kConfirm = {
    "confirm",
    detail::kOwnOption<&RequestOptions::confirm>,
    false,
    "in an episode, the number of further requests that it affects if a service then seems to leak",
    "",
    20,
    10'000};
constexpr FaultField kLoseRequestFields[] = {route_field("lose_request"), kCallees, kTimes,
                                             kConfirm};
constexpr FaultField kHangRequestFields[] = {route_field("hang_request"), kCallees, kTimes,
                                             kConfirm};
constexpr FaultField kLoseReplyFields[] = {route_field("lose_reply"), kCallees, kTimes, kConfirm};
constexpr FaultField kTruncateReplyFields[] = {route_field("truncate_reply"), kCallees, kTimes,
                                               kConfirm};
constexpr FaultField kFailRequestFields[] = {
    route_field("fail_request"),
    kCallees,
    kTimes,
    kConfirm,
    {"status", detail::kOwnOption<&RequestOptions::status>, false,
     "status of HTTP such as 429, SQLSTATE such as 40001, error of MySQL such as 1213, or error of "
     "Redis such as OOM"},
    {"retry_after", detail::kOwnOption<&RequestOptions::retry_after>, false,
     "value of the header Retry-After (default: 1s with 429, and otherwise none)"}};
constexpr FaultField kDelayReplyFields[] = {
    route_field("delay_reply"),
    kCallees,
    kTimes,
    {"by", detail::kOwnOption<&RequestOptions::delay>, true, "time for which the reply is held"},
    {"for", &Fault::lasts, false,
     "time after which no reply is held any more (default: until `duration` ends)"}};
constexpr FaultField kRepeatRequestFields[] = {
    {"repeat_request", detail::kOwnOption<&RequestOptions::route>, true,
     "route of one of `workload.requests`"},
    kTimes,
    {"later", detail::kOwnOption<&RequestOptions::delay>, false,
     "time from the first response to the second request (default: both are sent at once)", "", 0,
     (60_s).count()}};
constexpr FaultField kAbandonRequestFields[] = {
    {"abandon_request", detail::kOwnOption<&RequestOptions::route>, true,
     "route of one of `workload.requests` that has a body"},
    kTimes,
    kConfirm};

template <RequestFault::Kind kKind>
void arm(World& world, Firing& firing) {
  const auto& options = firing.fault.own.get<RequestOptions>();
  firing.record.on = resolve(firing.fault.who, world, firing.rng);
  if (kKind == RequestFault::Kind::kRepeatRequest) firing.record.on = {NodeId{world.servers() + 1}};
  firing.record.detail = options.route;
  const Duration delay =
      kKind == RequestFault::Kind::kDelayReply || kKind == RequestFault::Kind::kRepeatRequest
          ? pick(firing.rng.next(), options.delay)
          : Duration{};
  firing.exact.own.edit(&RequestOptions::delay) = {delay, delay};
  const std::string status = in_upper_case(options.status);
  const std::uint64_t times = std::max<std::uint64_t>(options.times, 1);
  world.history().shared<ServerJournal>().own_traffic().faults.push_back(
      {kKind, firing.record.detail, firing.record.on, firing.under_way.record,
       kKind == RequestFault::Kind::kFailRequest ? options.retry_after : delay, status, times});
  if (!status.empty()) firing.record.detail += " with " + status;
  if (times > 1) firing.record.detail += fmt::format(", {} times", times);
}

void end_delay_of_reply(World& world, const UnderWay& under_way) {
  auto& faults = world.history().shared<ServerJournal>().own_traffic().faults;
  const auto fault = std::ranges::find(faults, under_way.record, &RequestFault::record);
  if (fault == faults.end()) return;
  fault->left = 0;
  for (const NodeId n : std::vector(fault->callees)) {
    if (n.value <= world.servers() && world.is_up(n))
      world.inject(n, ServiceId{}, EndOfDrop{under_way.record});
  }
}

constexpr std::string_view kFilibuster = "Filibuster; Toxiproxy";

}  // namespace

constinit const FaultInfo kLoseRequest = {
    .name = "lose_request",
    .about =
        "The next request of a route does not reach its server, and its "
        "connection is reset.",
    .source = kFilibuster,
    .fields = kLoseRequestFields,
    .begin = arm<RequestFault::Kind::kLoseRequest>,
    .needs_servers = true,
};
constinit const FaultInfo kFailRequest = {
    .name = "fail_request",
    .about =
        "The next request of a route does not reach its server. The caller gets the status 503, "
        "or the corresponding error of its database or mail server, and the connection closes. "
        "`status` "
        "chooses another error, after which a database keeps the connection.",
    .source = kFilibuster,
    .fields = kFailRequestFields,
    .begin = arm<RequestFault::Kind::kFailRequest>,
    .needs_servers = true,
};
constinit const FaultInfo kLoseReply = {
    .name = "lose_reply",
    .about =
        "The server carries out the next request of a route, but its reply is lost, and the "
        "connection is reset.",
    .source = kFilibuster,
    .fields = kLoseReplyFields,
    .begin = arm<RequestFault::Kind::kLoseReply>,
    .needs_servers = true,
};
constinit const FaultInfo kHangRequest = {
    .name = "hang_request",
    .about =
        "The next request of a route does not reach its server. TCP acknowledges it, but its "
        "connection never carries a reply, even after the faults have ended.",
    .source = kFilibuster,
    .fields = kHangRequestFields,
    .begin = arm<RequestFault::Kind::kHangRequest>,
    .needs_servers = true,
};
constinit const FaultInfo kTruncateReply = {
    .name = "truncate_reply",
    .about =
        "The server carries out the next request of a route, but the connection closes in the "
        "middle of its reply.",
    .source = kFilibuster,
    .fields = kTruncateReplyFields,
    .begin = arm<RequestFault::Kind::kTruncateReply>,
    .needs_servers = true,
};
constinit const FaultInfo kRepeatRequest = {
    .name = "repeat_request",
    .about =
        "The workload `http` sends the next request of a route twice, with the same identifier, "
        "as after a double click or in a retry.",
    .source = "RFC 9110, idempotent methods",
    .fields = kRepeatRequestFields,
    .begin = arm<RequestFault::Kind::kRepeatRequest>,
    .needs_servers = true,
};
constinit const FaultInfo kAbandonRequest = {
    .name = "abandon_request",
    .about =
        "The workload `http` sends half of the body of the next request of a route, and then "
        "closes the connection, as when a user cancels an upload.",
    .source = "RFC 9112, handling incomplete messages",
    .fields = kAbandonRequestFields,
    .begin = arm<RequestFault::Kind::kAbandonRequest>,
    .needs_servers = true,
};
constinit const FaultInfo kDelayReply = {
    .name = "delay_reply",
    .about =
        "The server carries out the next request of a route, but its connection is then silent for "
        "a while. Afterwards, TCP sends the reply again.",
    .source = kFilibuster,
    .fields = kDelayReplyFields,
    .begin = arm<RequestFault::Kind::kDelayReply>,
    .end = end_delay_of_reply,
    .needs_servers = true,
};

}  // namespace seedbed::servers
