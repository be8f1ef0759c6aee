// The rules of find_successor (Stoica et al. 2003, Figure 5 and section IV.E.3). A client retries a
// lookup that fails, and a detour still reaches the owner, so the results of lookups reveal few
// bugs.
#pragma once

#include <string_view>

#include "protocols/chord/node.h"
#include "sim/check/invariant.h"

namespace seedbed::chord {

/// A member names as a key's owner only a successor that follows the key. Any other hop precedes
/// the key, so every lookup makes progress.
class Routing {
 public:
  static constexpr std::string_view kName = "routing";
  static constexpr std::string_view kVacuousIf = "no node routed another node's lookup";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);
};

/// The origin of a lookup asks only nodes that precede the key, and takes for the owner only a
/// successor or the node that a response has named.
class LookupsFollowRoutes {
 public:
  static constexpr std::string_view kName = "lookups_follow_routes";
  static constexpr std::string_view kVacuousIf = "no node began a lookup";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);
};

}  // namespace seedbed::chord
