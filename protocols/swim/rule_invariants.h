// The rules of probing and dissemination, checked message by message. Every member probes every
// other one, so the final views reveal few bugs of a single member.
#pragma once

#include <cstdint>
#include <string_view>

#include "protocols/swim/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::swim {

/// Section 3.1: pings and their acknowledgements are answered and relayed, and a member accuses the
/// target of a probe if and only if the target's acknowledgement of that probe did not arrive.
class ProbesAreTrue {
 public:
  static constexpr std::string_view kName = "probes_are_true";
  static constexpr std::string_view kVacuousIf = "no probe ended";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

  struct Probe {
    std::uint32_t incarnation = 0;  // The probing node's incarnation.
    NodeId target;
    std::uint32_t sequence = 0;
    bool reached = false;  // The target has received a ping of this probe.
    bool answered = false;
  };

 private:
  PerNode<Probe> probes_;
};

/// Sections 4.1 and 4.2: a member accepts exactly the updates that override what it knows. A
/// suspicion lasts long enough to be refuted.
class UpdatesAreApplied {
 public:
  static constexpr std::string_view kName = "updates_are_applied";
  static constexpr std::string_view kVacuousIf = "no member's view changed";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);
};

}  // namespace seedbed::swim
