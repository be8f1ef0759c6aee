// The active faults of one kind, each with an id that is used to end it.
//
//   const std::uint32_t id = faults.add({.nodes = {n2}});
//   if (faults.any_on(n2)) ...
//   const auto ended = faults.remove(id);
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/ids.h"

namespace seedbed {

/// `Fault` must have an `id` and the `nodes` that it affects.
template <class Fault>
class ActiveFaults {
 public:
  std::uint32_t add(Fault fault) {
    fault.id = ++last_;
    touched_.resize(last_ + std::size_t{1});
    faults_.push_back(std::move(fault));
    return last_;
  }
  /// Ends the fault and returns it, or returns nothing if it has already ended.
  std::optional<Fault> remove(std::uint32_t id) {
    const auto found =
        std::ranges::find_if(faults_, [&](const Fault& fault) { return fault.id == id; });
    if (found == faults_.end()) return std::nullopt;
    std::optional<Fault> ended(std::move(*found));
    faults_.erase(found);
    return ended;
  }

  bool empty() const { return faults_.empty(); }
  /// Visits faults in the order in which they began.
  template <class Visit>
  void each_on(NodeId n, Visit visit) const {
    for (const Fault& fault : faults_) {
      if (std::ranges::find(fault.nodes, n) != fault.nodes.end()) visit(fault);
    }
  }
  /// Counts one operation that the fault has affected.
  void touch(const Fault& fault) const { ++touched_[fault.id]; }
  /// How many operations were counted for this fault, also after its removal.
  std::uint64_t touched_by(std::uint32_t id) const { return touched_.at(id); }
  bool any_on(NodeId n) const {
    bool any = false;
    each_on(n, [&](const Fault&) { any = true; });
    return any;
  }

 private:
  std::vector<Fault> faults_;
  std::uint32_t last_ = 0;
  mutable std::vector<std::uint64_t> touched_;  // Indexed by the id of a fault.
};

}  // namespace seedbed
