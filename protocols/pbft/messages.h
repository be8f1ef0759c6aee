// What the replicas of PBFT tell each other: Castro and Liskov, "Practical Byzantine Fault
// Tolerance" (OSDI 1999), section 4. All of it is signed, so that whoever is shown enough of it
// believes it, whoever shows it. (The paper's later versions replace most signatures by cheaper
// codes.)
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/ids.h"
#include "sim/interfaces/kv.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/signed.h"

namespace seedbed::pbft {

using View = std::uint64_t;    // the first is 0
using Number = std::uint64_t;  // of a request in the order of all; the first is 1

/// What goes through the network.
template <class M>
struct Letter {
  static constexpr auto kName = M::kName;
  Signed<M> letter;
  constexpr void describe(auto& d) const { d("letter", letter); }
};

struct PrePrepare {
  static constexpr auto kName = "PrePrepare";
  View view = 0;
  Number number = 0;
  std::vector<Signed<kv::Request>> request;  // none: a gap that a new view fills
  bool operator==(const PrePrepare&) const = default;
  constexpr void describe(auto& d) const { d("view", view)("number", number)("request", request); }
};
/// What stands for a request in votes.
std::uint64_t digest_of(const PrePrepare& proposal);

struct Prepare {
  static constexpr auto kName = "Prepare";
  View view = 0;
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Prepare&) const = default;
  constexpr void describe(auto& d) const { d("view", view)("number", number)("digest", digest); }
};
struct Commit {
  static constexpr auto kName = "Commit";
  View view = 0;
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Commit&) const = default;
  constexpr void describe(auto& d) const { d("view", view)("number", number)("digest", digest); }
};
/// The state after a request.
struct Checkpoint {
  static constexpr auto kName = "Checkpoint";
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Checkpoint&) const = default;
  constexpr void describe(auto& d) const { d("number", number)("digest", digest); }
};
std::uint64_t digest_of(const std::vector<kv::Record>& state);

// Proofs: what a quorum has signed.

struct Prepared {
  static constexpr auto kName = "Prepared";
  Signed<PrePrepare> proposal;
  std::vector<Signed<Prepare>> votes;
  constexpr void describe(auto& d) const { d("proposal", proposal)("votes", votes); }
};
struct Committed {
  static constexpr auto kName = "Committed";
  Signed<PrePrepare> proposal;
  std::vector<Signed<Commit>> votes;
  constexpr void describe(auto& d) const { d("proposal", proposal)("votes", votes); }
};
/// A state, and that it is right.
struct Stable {
  static constexpr auto kName = "Stable";
  Number number = 0;
  std::vector<Signed<Checkpoint>> votes;
  std::vector<kv::Record> state;
  constexpr void describe(auto& d) const { d("number", number)("votes", votes)("state", state); }
};

// View changes, section 4.4.

struct ViewChange {
  static constexpr auto kName = "ViewChange";
  View view = 0;
  Number stable = 0;
  std::vector<Signed<Checkpoint>> checkpoint;
  std::vector<Prepared> prepared;  // beyond it
  constexpr void describe(auto& d) const {
    d("view", view)("stable", stable)("checkpoint", checkpoint)("prepared", prepared);
  }
};
struct NewView {
  static constexpr auto kName = "NewView";
  View view = 0;
  std::vector<Signed<ViewChange>> asked;
  std::vector<Signed<PrePrepare>> proposals;
  constexpr void describe(auto& d) const {
    d("view", view)("asked", asked)("proposals", proposals);
  }
};

/// Whoever knows more may say so.
struct Behind {
  static constexpr auto kName = "Behind";
  View view = 0;
  bool has_view = false;  // it works in it
  Number executed = 0;
  Number stable = 0;
  constexpr void describe(auto& d) const {
    d("view", view)("has_view", has_view)("executed", executed)("stable", stable);
  }
};

// What is on the disk, beside Prepared and Stable.

struct Accepted {
  static constexpr auto kName = "Accepted";
  Signed<PrePrepare> proposal;
  constexpr void describe(auto& d) const { d("proposal", proposal); }
};
struct Standing {
  static constexpr auto kName = "Standing";
  View view = 0;
  bool has_view = true;
  Number settled = 0;
  constexpr void describe(auto& d) const {
    d("view", view)("has_view", has_view)("settled", settled);
  }
};

// Timers.

struct Beat {
  static constexpr auto kName = "Beat";
  constexpr void describe(auto&) const {}
};
/// A request, or a new view, takes too long.
struct Impatient {
  static constexpr auto kName = "Impatient";
  constexpr void describe(auto&) const {}
};

}  // namespace seedbed::pbft
