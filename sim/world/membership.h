// The servers that an administrator has taken out of the cluster. They may still be running.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/base/ids.h"

namespace seedbed::detail {

class Membership {
 public:
  bool excludes(NodeId server) const { return std::ranges::count(excluded_, server) > 0; }
  bool has_changed() const { return has_changed_; }

  void exclude(NodeId server) {
    if (!excludes(server)) excluded_.push_back(server);
    has_changed_ = true;
  }
  void admit(NodeId server) {
    std::erase(excluded_, server);
    has_changed_ = true;
  }

 private:
  std::vector<NodeId> excluded_;  // Each is listed once.
  bool has_changed_ = false;
};

}  // namespace seedbed::detail
