// The checks that only real programs have, and the questions that their rules ask.
#pragma once

#include <span>
#include <string_view>

#include "sim/programs/verdict/application.h"
#include "sim/verdict/rules.h"

namespace seedbed::verdict {

inline constexpr std::string_view kServing = "serving";
inline constexpr std::string_view kRunning = "running";
inline constexpr std::string_view kHealthy = "healthy";
inline constexpr std::string_view kCommands = "commands";
inline constexpr std::string_view kActions = "actions";
inline constexpr std::string_view kUpgrades = "upgrades";
inline constexpr std::string_view kReplicas = "replicas";
inline constexpr std::string_view kViews = "views";
inline constexpr std::string_view kMemberChanges = "member_changes";
inline constexpr std::string_view kNoCrash = "no_crash";
inline constexpr std::string_view kContainment = "containment";
inline constexpr std::string_view kAssertions = "assertions";
inline constexpr std::string_view kRequests = "requests";
inline constexpr std::string_view kServerErrors = "server_errors";
inline constexpr std::string_view kLeaks = "leaks";
inline constexpr std::string_view kInterleavings = "interleavings";
inline constexpr std::string_view kNoDeadlock = "no_deadlock";
inline constexpr std::string_view kTestCommand = "test command";
inline constexpr std::string_view kSdkAssertion = "assertion";
/// Test commands record no requests, so their `recovery` has rules of its own.
inline constexpr std::string_view kRecoveryOfCommands = "recovery, with test commands";

std::span<const Rule> program_rules();

// server_errors.cpp
Found unexplained_errors(const Case& c);
Found no_undisturbed_response(const Case& c);

// replicas.cpp
Found replicas_not_read(const Case& c);
Found diverged_replicas(const Case& c);
Found unreadable_replica(const Case& c);
Found single_replica(const Case& c);
Found views_not_read(const Case& c);
Found diverged_views(const Case& c);
Found no_view(const Case& c);
Found stuck_member_change(const Case& c);
Found incomplete_member_change(const Case& c);

// programs.cpp
Found crashed_server(const Case& c);
Found state_outside_node(const Case& c);
Found unreadable_assertions(const Case& c);
Found unserved_request(const Case& c);

// application.cpp
Found exited_service(const Case& c);
Found service_not_restarted(const Case& c);
Found all_services_lost(const Case& c);
Found unhealthy_service(const Case& c);
Found excused_service(const Case& c);
Found no_driver_finished(const Case& c);
Found unfinished_commands(const Case& c);
Found commands_before_faults(const Case& c);
Found no_service_reached(const Case& c);
Found service_known_to_fail(const Case& c);
Found silent_service(const Case& c);
Found service_not_reached_again(const Case& c);
Found nothing_audited(const Case& c);
Found planned_action_unmet(const Case& c);
Found swarm_action_unmet(const Case& c);
Found upgrade_unmet(const Case& c);

// drivers.cpp
Found failing_service(const Case& c);
/// Whether test commands should go on, because a route that used to work has not yet done so again.
bool awaits_drivers(const Case& c);

// serving.cpp
Found idle_without_workload(const Case& c);
Found no_workload(const Case& c);
Found unresponsive_server(const Case& c);
Found idle_server(const Case& c);
Found no_final_read(const Case& c);
Found no_server_called(const Case& c);

}  // namespace seedbed::verdict
