// What the faults `interleave` and `switch_threads` have done and found during a run.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/servers/races/interleaver.h"
#include "sim/programs/tracer/thread_switches.h"

namespace seedbed::races {

/// Tells the machine of the tests to start one more driver, so that requests overlap.
struct StartDriver {};
/// Tells it that an interleaver has begun or ended. The workload `http` sends the pairs itself.
struct SendPairs {};
/// Tells a server that its entry in RaceRecord::switched has come or gone.
struct SwitchThreads {};

inline constexpr std::string_view kNoDeadlock = "no_deadlock";

struct Switch : tracer::ThreadSwitch {
  std::size_t fault = 0;
  NodeId node;
  Time at;
};

/// An interleaving whose outcome matches neither serial order.
struct Anomaly {
  std::string first, second;  // The routes.
  std::string difference;
  bool is_forbidden = false;
  std::size_t interleaving = 0;
  Time at;
};

struct RaceRecord {
  std::optional<Interleaver> interleaver;
  std::uint64_t orders_left = 0;  // With announced pairs, the number of times that each is sent.
  bool sends_pairs = false;
  Time next_driver_at;
  struct Switched {
    std::size_t fault = 0;
    tracer::SwitchOptions options;
  };
  std::map<NodeId, Switched> switched;

  std::map<std::size_t, std::uint64_t> strikes;   // By the record of each of these faults.
  std::map<std::size_t, std::string> held_calls;  // By the record of each `interleave`.
  std::vector<Interleaving> interleavings;
  std::vector<Switch> switches;
  std::map<NodeId, std::vector<tracer::CallDuringHold>> calls_during_holds;
  tracer::CallCounts calls;          // Those of the node whose holds have counted last.
  std::vector<Range<Time>> delays;   // A call or a thread was held during each.
  std::vector<Range<Time>> misuses;  // Requests had an order that no round has.
  std::vector<Anomaly> anomalies;
  bool has_judged_promise = false;  // Two serializable routes were compared with their orders.
  bool is_cut_short = false;        // The faults ended during such a comparison.
  std::string why_unjudged;         // It names a serializable pair that could not be compared.
};

}  // namespace seedbed::races
