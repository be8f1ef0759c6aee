// The checks that apply only to real servers. Every run of them has these checks, whatever its
// scenario lists under `check:`, except for those of everyday_checks.h.
#pragma once

#include <string_view>
#include <vector>

#include "sim/run/evaluation/durability.h"
#include "sim/servers/programs/containment.h"

namespace seedbed {

inline constexpr ServerCheck kNoCrashCheck = {
    "no_crash",
    "No process of a real server dies of SIGSEGV, SIGABRT, SIGBUS, SIGILL, SIGFPE or SIGTRAP, or "
    "with a report of AddressSanitizer. A "
    "server may abort while its disk fails, or after a fault has damaged its data. With `with: { "
    "exits: forbid }`, any other exit fails the check too."};
inline constexpr ServerCheck kRunningCheck = {
    "running",
    "At the end of the run, every real server is running and does not keep exiting, unless a fault "
    "has removed it or damaged its data."};
inline constexpr ServerCheck kServingCheck = {
    "serving",
    "Every real server that clients call serves requests after the last fault. The check fails if "
    "one that had served is still silent after `with.recovery`. The verdict is unknown if one "
    "never served, only refuses requests, or had less time. With `with: { serving: any }`, one "
    "server that serves is enough."};
namespace detail {
class ApplicationCase;

inline constexpr ServerCheck kHealthyCheck = {
    "healthy",
    "After the last fault, every service that has a `healthcheck` passes it again within "
    "`with.recovery`, unless it may depend on a server that a fault has removed or damaged. It "
    "also fails if the services do not start, although they do with another seed."};
inline constexpr ServerCheck kCommandsCheck = {
    "commands",
    "The test commands have shown something: one has reached a service, a driver has finished, a "
    "command has ended after the first fault, and a final check has run if there is one. "
    "Otherwise the verdict is unknown. Each command is also a check of its own, which a non-zero "
    "exit fails."};
inline constexpr ServerCheck kUpgradesCheck = {
    "upgrades",
    "Each rolling restart with `command` or `env` reaches all of its servers within `duration`. "
    "Otherwise the verdict is unknown."};
inline constexpr ServerCheck kAssertionsCheck = {
    "assertions",
    "All that real programs write to the file of Antithesis's SDKs can be read. Otherwise the "
    "verdict is unknown. Each assertion is also a check of its own, named by its message."};
inline constexpr ServerCheck kActionsCheck = {
    "actions",
    "Each action that `chaos` runs exits with code 0 at least once. Otherwise the verdict is "
    "unknown. If only a swarm ran that action, its other faults may be the reason, and the check "
    "is "
    "not evaluated."};
inline constexpr ServerCheck kRequestsCheck = {
    "requests",
    "With test commands, each HTTP route that is answered gets a status below 500 at least once, "
    "and some request "
    "a status below 400. The same applies to the methods and statuses of gRPC. Each fault on a "
    "request meets one. Otherwise the verdict is unknown."};
inline constexpr ServerCheck kServerErrorsCheck = {
    "server_errors",
    "No service answers with a server error of HTTP or gRPC, except during a fault or its recovery "
    "time, and no transaction of a database deadlocks. `with.expected_errors` lists exceptions. "
    "Without `with: { server_errors: forbid }`, its findings are only notes."};
inline constexpr ServerCheck kLeaksCheck = {
    "leaks",
    "No service keeps sockets, other descriptors, threads or open transactions in proportion to "
    "the failures of a fault with `times` and `confirm`, which a swarm injects. Without `with: { "
    "leaks: forbid }`, its findings are only notes."};
inline constexpr ServerCheck kInterleavingsCheck = {
    "interleavings",
    "If two routes of `workload.serializable` are interleaved, their statuses and the answers to "
    "the GET requests of the round are those of a serial order. For other routes, its findings are "
    "only notes."};
inline constexpr ServerCheck kNoDeadlockCheck = {
    "no_deadlock",
    "No threads of a real server wait for each other's locks in a cycle, without a timeout. The "
    "mutexes of glibc are always watched, and other locks during `switch_threads`."};
}  // namespace detail
inline constexpr ServerCheck kServerChecks[] = {
    kNoCrashCheck,           kRunningCheck,
    kServingCheck,           kDurabilityCheck,
    kContainmentCheck,       detail::kHealthyCheck,
    detail::kCommandsCheck,  detail::kAssertionsCheck,
    detail::kActionsCheck,   detail::kUpgradesCheck,
    detail::kRequestsCheck,  detail::kServerErrorsCheck,
    detail::kLeaksCheck,     detail::kInterleavingsCheck,
    detail::kNoDeadlockCheck};

/// Returns one entry per server, or none if the nodes are not real servers.
std::vector<ServerStatus> server_statuses(const Run& run);

/// Adds to the outcomes of all other checks.
void add_server_outcomes(const Run& run, const detail::ApplicationCase& application,
                         const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed
