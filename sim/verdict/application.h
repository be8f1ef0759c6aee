// What became of the services of a run of real servers, and of all that its scenario declares.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/verdict/member_readings.h"

namespace seedbed::verdict {

/// Something that the user has declared, such as a test command. A sweep is unknown until one of
/// its runs has met it.
struct DeclaredDuty {
  std::string what;            // It completes "no run has ...": "completed the action backup".
  std::string why_unmet = {};  // It is empty if this run has met the duty.
  /// The check that is unknown in this run for this reason alone, or "". A sweep passes such a run
  /// once another has met the duty.
  std::string check = {};
};

/// A key of the scenario that promises something.
struct DeclaredPromise {
  std::string key;
  std::string_view check;  // It has tested the promise if it was evaluated and the promise was due.
  std::string remedy;      // It completes "to test it, ...".
  bool is_due = true;      // A promise about a kind of fault is due only after such a fault.
  bool needs_search = false;  // Only a swarm has to test it, and it has if it is due.
};

struct Service {
  NodeId node;
  bool is_running = true;
  bool has_completed = false;  // It is a job that has succeeded.
  bool is_removed = false;
  bool is_damaged = false;  // A correct server may refuse to work with damaged data.
  bool has_peers = false;   // It has tried to talk to another server.

  struct Exit {
    Time at;
    bool is_final = false;  // No restart follows it.
    std::string text;       // It completes "the server on n1 ...".
  };
  std::optional<Exit> exit = {};  // It has exited since its latest start, or keeps exiting.

  /// The end of the server, or of one of its processes, that no fault caused.
  struct Death {
    Time at;
    std::string how;           // It completes "the server ...": "died of SIGSEGV".
    std::string details = {};  // The gaps that it has touched, and the end of its log.
    bool is_abort = false;
    bool has_bad_disk = false;  // Its disk was failing at that time, or its data was damaged.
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
};

}  // namespace seedbed::verdict
