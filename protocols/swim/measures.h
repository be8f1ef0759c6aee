// What papers published about SWIM and Lifeguard: how soon a failure is detected, what that costs,
// and how often it is none.
#pragma once

#include <vector>

#include "protocols/swim/messages.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"

namespace seedbed::swim {

/// From a crash until the first member holds the crashed one for `kState` or worse; the mean, where
/// several crash: when all are detected.
template <State kState>
class FirstDetection : public Measure<FirstDetection<kState>> {
 public:
  void look(const World& world, NodeId touched) override;

 private:
  struct Crash {
    NodeId node;
    Time at;
    bool detected = false;
  };
  void see_crashes(const World& world);

  std::uint64_t seen_ = 0;  // role changes
  std::vector<Crash> crashes_;
  Duration sum_;
};

/// Messages that a member sends in a protocol period while it is up, without those of the workload.
class Load : public Measure<Load> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;

 private:
  std::uint64_t seen_ = 0;      // messages
  std::uint64_t requests_ = 0;  // of those, sent by clients
  std::uint64_t changes_ = 0;   // role changes seen
  PerNode<std::uint8_t> is_up_;
  std::uint32_t up_ = 0;
  Int128 uptime_ = 0;  // of all members together until `at_`, in nanoseconds
  Time at_;
  Duration period_;
};

/// The share of probes that fail.
class FailedProbes : public Measure<FailedProbes> {
 public:
  void end(const World& world) override;
};

/// How often a healthy member declared another healthy one dead, or heard it. Healthy is who was
/// never cut off from the servers, paused or down.
class FalsePositives : public Measure<FalsePositives> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;

 private:
  void note_the_sick(const World& world);

  std::vector<bool> sick_;  // by node
  std::vector<std::pair<NodeId, NodeId>> declared_;
};

}  // namespace seedbed::swim
