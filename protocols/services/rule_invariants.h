// The rule invariant and the liveness invariant.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "protocols/services/instance.h"
#include "sim/check/handled_event.h"
#include "sim/check/per_node.h"

namespace seedbed::services {

/// An instance stays within its limits on queues, timeouts and retries, and its pools count exactly
/// the calls that are in flight.
class CallsFollowPolicy {
 public:
  static constexpr std::string_view kName = "calls_follow_policy";
  static constexpr std::string_view kVacuousIf = "no instance received a request";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Instance>& servers, NodeId n, const Instance& i, Report& report);

 private:
  struct Attempts {
    std::map<std::uint64_t, std::uint32_t> callees;  // By the number of the attempt.
    std::vector<std::uint32_t> in_flight;            // By callee.
  };
  static void check_call(const HandledEvent<Instance>& event, const Call& m,
                         const Instance::Attempt& attempt);

  PerNode<Attempts> open_;
};

/// In the end, no instance has a request, a busy worker, or a pool slot in use.
class AllAnswered {
 public:
  static constexpr std::string_view kName = "all_answered";
  static constexpr std::string_view kVacuousIf = "no request was processed";
  bool concerned(NodeId n, const Instance& i) {
    const std::uint64_t steps = i.last_begun().count + i.call_events();
    return std::exchange(steps_[n], steps) != steps;
  }
  void after(const Servers<Instance>& servers, NodeId, const Instance&, Report&) {
    progress_at_ = servers.world().now();
    has_worked_ = true;
  }
  void when_settled(const Servers<Instance>& servers, Report& report) const;

 private:
  PerNode<std::uint64_t> steps_;
  Time progress_at_;
  bool has_worked_ = false;
};

}  // namespace seedbed::services
