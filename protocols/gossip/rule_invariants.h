// The rules of Demers et al. 1987, checked message by message. An epidemic is redundant: if one
// mechanism is broken, another one delivers the update, so the final databases reveal few bugs.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "protocols/gossip/gossiper.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::gossip {

using Database = FlatMap<Value, Item>;

/// The database with which the site would restart.
Database database_on_disk(const World& world, NodeId n);

/// A site that receives an update holds it afterwards, or one that supersedes it, unless it is an
/// expired death certificate (sections 1.1 and 2).
class UpdatesAreApplied {
 public:
  static constexpr std::string_view kName = "updates_are_applied";
  static constexpr std::string_view kVacuousIf = "no site received an update";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site,
                    Report& report);
};

/// A site loses interest in a rumour exactly as the parameters prescribe (section 1.4).
class RumourMongering {
 public:
  static constexpr std::string_view kName = "rumour_mongering";
  static constexpr std::string_view kVacuousIf = "no site spread a rumour";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site, Report& report);

 private:
  PerNode<std::vector<Rumour>> hot_;  // After the site's previous event.
};

/// A site sends a true checksum, and two sites compare their whole databases exactly if their
/// checksums differ (section 1.3).
class AntiEntropy {
 public:
  static constexpr std::string_view kName = "anti_entropy";
  static constexpr std::string_view kVacuousIf = "no site began anti-entropy";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site, Report& report);
};

}  // namespace seedbed::gossip
