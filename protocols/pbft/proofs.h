// Verifies certificates. Any two quorums share an honest replica, so two valid certificates cannot
// conflict.
//
//   Quorum quorum(4, 3);  // tolerates one Byzantine replica
//   quorum.proves(committed)
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "protocols/pbft/messages.h"
#include "sim/base/server_set.h"

namespace seedbed::pbft {

class Quorum {
 public:
  Quorum() = default;
  /// `size` is the number of replicas in a quorum.
  Quorum(std::uint32_t replicas, std::size_t size) : replicas_(replicas), size_(size) {}

  /// The paper's f: the number of replicas that may be Byzantine or down.
  static std::uint32_t max_faulty(std::uint32_t replicas) { return (replicas - 1) / 3; }
  std::size_t size() const { return size_; }
  NodeId primary_of(View view) const { return {static_cast<std::uint32_t>(view % replicas_) + 1}; }

  /// The replicas that have signed exactly this message.
  template <class M>
  ServerSet signers(const std::vector<Signed<M>>& votes, const M& wanted) const {
    ServerSet who;
    for (const Signed<M>& vote : votes) {
      if (vote.by().value <= replicas_ && *vote == wanted) who.insert(vote.by());
    }
    return who;
  }
  bool proves(const Prepared& p) const;
  bool proves(const Committed& c) const;
  bool proves(Number number, const std::vector<Signed<Checkpoint>>& votes) const;
  bool proves(const Stable& s) const;
  bool proves(const ViewChange& m) const;

 private:
  bool is_proposed(const Signed<PrePrepare>& proposal) const {
    return proposal.by() == primary_of(proposal->view);
  }
  std::uint32_t replicas_ = 0;
  std::size_t size_ = 0;
  SEEDBED_IDENTITY(2);
};

/// The initial proposals of a view, computed from a quorum of view-change messages. Each number
/// above their highest stable checkpoint gets the batch that was prepared in the latest view, or a
/// null request.
struct ViewStart {
  Number stable = 0;
  std::vector<PrePrepare> proposals;
};
ViewStart view_start(View view, const std::vector<Signed<ViewChange>>& asked);

}  // namespace seedbed::pbft
