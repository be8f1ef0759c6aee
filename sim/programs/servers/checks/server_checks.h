// The checks that apply only to real servers. Every run of them has these checks, whatever its
// scenario lists under `check:`, except for those of everyday_checks.h.
#pragma once

#include <string_view>
#include <vector>

#include "sim/programs/containment.h"
#include "sim/run/evaluation/durability.h"

namespace seedbed {

// The rules of sim/verdict give the details of each.
inline constexpr ServerCheck kNoCrashCheck = {
    "no_crash",
    "No process of a real server dies of SIGSEGV, SIGABRT, SIGBUS, SIGILL, SIGFPE or SIGTRAP, or "
    "with a report of AddressSanitizer, and no server exits without a fault."};
inline constexpr ServerCheck kRunningCheck = {
    "running", "At the end of the run, every real server is running and does not keep exiting."};
inline constexpr ServerCheck kServingCheck = {
    "serving",
    "Every real server that clients call serves requests after the last fault. With `promise: { "
    "serving: any }`, one is enough."};
inline constexpr ServerCheck kServerChecks[] = {
    kNoCrashCheck,
    kRunningCheck,
    kServingCheck,
    kDurabilityCheck,
    kContainmentCheck,
    {"healthy",
     "Every service passes its `healthcheck` again within the recovery time. It also fails if the "
     "services do not start, although they do with another seed."},
    {"commands", "The test commands have tested something. Each is also a check of its own."},
    {"assertions",
     "The output of Antithesis's SDKs can be read. Each assertion is also a check of its own."},
    {"actions", "Each action that `chaos` runs exits with code 0 at least once."},
    {"upgrades",
     "Each `upgrade_member`, and each rolling restart with `command` or `env`, reaches all of its "
     "servers."},
    {"replicas",
     "In the audit of a real cluster, all members return the same data within the recovery time."},
    {"views",
     "In the audit, `with.view` prints the same lines on all members within the recovery time."},
    {"member_changes", "The command of each `add_member` and `remove_member` succeeds."},
    {"requests",
     "With test commands, each route of HTTP or gRPC that is answered gets a status below 500 at "
     "least once, and some request one below 400. Each fault on a request meets one."},
    {"server_errors",
     "No service answers with a server error of HTTP or gRPC, or not at all, other than "
     "`with.expected_errors`. "
     "Without `with: { server_errors: forbid }`, a result lists it only if it fails."},
    {"leaks",
     "No service keeps a descriptor, a thread or a transaction for each failed call. Without "
     "`with: { leaks: forbid }`, a result lists it only if it fails."},
    {"interleavings",
     "Interleaved routes of `workload.serializable` have the statuses, and leave the answers to "
     "GET requests, of a serial order. For other routes, such a finding makes `races` unknown."},
    {"no_deadlock",
     "No threads of a real server deadlock. The mutexes of glibc are always watched, and other "
     "locks during `switch_threads` or `hold_threads`."}};

namespace servers {
class ApplicationCase;
}

/// Returns one entry per server, or none if the nodes are not real servers.
std::vector<ServerStatus> server_statuses(const Run& run);

/// Adds to the outcomes of all other checks.
void add_server_outcomes(const Run& run, const servers::ApplicationCase& application,
                         const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed
