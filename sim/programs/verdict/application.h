// What became of the services of a run of real servers, and of all that its scenario declares.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/programs/verdict/member_readings.h"
#include "sim/verdict/declared.h"
#include "sim/verdict/evidence.h"

namespace seedbed::verdict {

struct Service {
  NodeId node;
  bool is_running = true;
  bool has_completed = false;  // It is a job that has succeeded.
  bool is_removed = false;
  bool is_damaged = false;  // A correct server may refuse to work with damaged data.
  bool has_peers = false;   // It has tried to talk to another server.

  struct Exit {
    Time at;
    bool is_final = false;   // No restart follows it.
    std::string text;        // It completes "the server on n1 ...".
    std::string cause = {};  // It continues the shape of a violation, on a new line.
  };
  std::optional<Exit> exit = {};  // It has exited since its latest start, or keeps exiting.

  /// The end of the server, or of one of its processes, that no fault caused.
  struct Death {
    Time at;
    std::string how;           // It completes "the server ...": "died of SIGSEGV".
    std::string details = {};  // The gaps that it has touched, and the end of its log.
    bool is_abort = false;
    bool has_bad_disk = false;  // Its disk was failing at that time, or its data was damaged.
    std::string cause = {};     // As in Exit. It is empty if the log cannot tell.
  };
  std::vector<Death> fatal_signals = {};
  std::optional<Death> forbidden_exit = {};  // Its first exit that `with.exits` rules out.

  bool has_health_check = false;
  std::string unhealthy = {};  // It completes "the server on n1 ...", if that check fails.

  /// When it last accepted a connection of a client, or sent data to one.
  std::optional<Time> last_reached = {};
  /// When clients began each request since its last response, in no order.
  std::vector<Time> unanswered = {};
};

struct TestCommands {
  bool has_finished_a_driver = true;
  bool are_over = true;
  bool has_passed_final_check = false;
  bool must_reach_a_service = true;
  std::string missing_final_check = {};  // Why a run that has final commands ran none, or "".
  Time last_end = {};
  std::optional<Time> first_planned_fault = {};  // It is empty if a swarm's fault came first.
};

struct Program {
  std::optional<Time> last_response = {};  // When it last sent any data to a client.
  std::string remark = {};                 // It is appended to each finding about the server.
};

struct Responses {
  struct Error {
    Failure request;
    Violation violation;  // It names one node, the callee.
    bool is_deadlock = false;
  };
  std::vector<Error> errors = {};     // In the order of the responses.
  std::vector<Failure> decoded = {};  // The times of all requests that could have shown an error.
  std::vector<Range<Time>> connections = {};  // The lifetimes of those between services.
};

struct ApplicationEvidence {
  std::vector<Service> services = {};
  bool survives_its_losses = false;  // The scenario promises that for the servers that were lost.
  TestCommands commands = {};
  std::vector<DeclaredDuty> actions = {}, upgrades = {}, requests = {};
  std::string unreadable_assertions = {};  // Why the output of an SDK cannot be read, or "".
  std::string idle = {};                   // Why servers without a workload have shown nothing.
  /// Describes the changes that programs made outside their nodes. Unless `writable` allows it,
  /// such a change by a program under test is beyond the reach of faults.
  std::string outside_changes = {};
  bool has_state_outside = false;
  MemberReadings replicas = {}, views = {};
  std::vector<DeclaredDuty> member_changes = {};
  std::optional<StuckChange> stuck_change = {};  // The first one.
  std::vector<Program> programs = {};            // Only `serving` needs these, ordered by id.
  Responses responses = {};                      // Only `server_errors` needs these.
};

/// It is empty if nothing has been collected.
inline const ApplicationEvidence& application_of(const Evidence& evidence) {
  static const ApplicationEvidence kEmpty;
  return evidence.of_runtime != nullptr ? *evidence.of_runtime : kEmpty;
}
inline ApplicationEvidence& application_of(Evidence& evidence) {
  if (evidence.of_runtime == nullptr) evidence.of_runtime = std::make_shared<ApplicationEvidence>();
  return *evidence.of_runtime;
}

}  // namespace seedbed::verdict
