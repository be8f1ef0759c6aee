// Which servers are interchangeable. No protocol declares this. The search starts from the servers
// that look alike after booting, and repeats every step under every renaming of them. If a renamed
// step has a different result, it starts again without one of these servers.
//
//   Symmetry symmetry = Symmetry::of(booted);
//   for (const Renaming& names : symmetry.renamings()) ...
#pragma once

#include <cstddef>
#include <vector>

#include "sim/explore/exhaust/probe.h"

namespace seedbed::exhaustive {

/// Thrown when a renamed step shows that this server is unlike the others.
struct Asymmetry {
  NodeId server;
};

class Symmetry {
 public:
  /// No servers are interchangeable.
  explicit Symmetry(std::uint32_t nodes) : nodes_(nodes) {}
  /// Groups the servers that can swap their names without changing the run's identity.
  static Symmetry of(const Run& run);

  void exclude(NodeId server);
  /// Each group has at least two servers.
  const std::vector<std::vector<NodeId>>& groups() const { return groups_; }
  /// All permutations within the groups. The first one changes nothing.
  std::vector<Renaming> renamings() const;

 private:
  /// Every fingerprint takes time in proportion to the number of renamings.
  static constexpr std::size_t kMostRenamings = 120;

  Renaming unchanged() const;
  std::uint64_t count() const;

  std::uint32_t nodes_;
  std::vector<std::vector<NodeId>> groups_;
};

}  // namespace seedbed::exhaustive
