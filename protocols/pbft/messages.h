// The messages of PBFT: Castro and Liskov, "Practical Byzantine Fault Tolerance" (OSDI 1999),
// section 4. They are signed, so any replica can forward a quorum of them as a proof. (Later
// versions of the paper replace most signatures with MACs.)
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/ids.h"
#include "sim/base/text.h"
#include "sim/interfaces/kv.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/signed.h"

namespace seedbed::pbft {

using View = std::uint64_t;    // Views start at 0.
using Number = std::uint64_t;  // The sequence number of a batch. Numbers start at 1.

/// A signed message as it is sent over the network.
template <class M>
struct SignedMessage {
  static constexpr auto kName = kNameOf<M>;
  Signed<M> body;
  constexpr void describe(auto& d) const { d("letter", body); }
};

struct PrePrepare {
  View view = 0;
  Number number = 0;
  std::vector<Signed<kv::Request>> request;  // The batch; empty for a null request.
  bool operator==(const PrePrepare&) const = default;
};
/// The digest that identifies a batch in votes.
std::uint64_t digest_of(const PrePrepare& proposal);

struct Prepare {
  View view = 0;
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Prepare&) const = default;
};
struct Commit {
  View view = 0;
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Commit&) const = default;
};
/// A vote for the state after a sequence number.
struct Checkpoint {
  Number number = 0;
  std::uint64_t digest = 0;
  constexpr bool operator==(const Checkpoint&) const = default;
};
std::uint64_t digest_of(const std::vector<kv::Record>& state);

// Certificates: messages that a quorum has signed.

/// For identities: the order in which votes have arrived has no effect.
template <class Vote>
std::vector<Signed<Vote>> sorted(std::vector<Signed<Vote>> votes) {
  std::ranges::sort(votes, {}, [](const auto& vote) { return std::pair(vote.by(), vote->digest); });
  return votes;
}

struct Prepared {
  Signed<PrePrepare> proposal;
  std::vector<Signed<Prepare>> votes;
  /// Honest replicas build only valid ones, and any valid one has the same effect.
  void identity(auto& h) const { h(proposal); }
};
struct Committed {
  Signed<PrePrepare> proposal;
  std::vector<Signed<Commit>> votes;
  void identity(auto& h) const { h(proposal, sorted(votes)); }
};
/// A stable checkpoint: a state and its certificate.
struct Stable {
  Number number = 0;
  std::vector<Signed<Checkpoint>> votes;
  std::vector<kv::Record> state;
};

// View changes, section 4.4.

struct ViewChange {
  View view = 0;
  Number stable = 0;
  std::vector<Signed<Checkpoint>> checkpoint;
  std::vector<Prepared> prepared;  // The certificates above the checkpoint.
};
struct NewView {
  View view = 0;
  std::vector<Signed<ViewChange>> asked;
  std::vector<Signed<PrePrepare>> proposals;
};

/// A replica's status. Replicas that are further ahead respond with what it lacks.
struct Behind {
  View view = 0;
  bool has_view = false;  // False during a view change.
  Number executed = 0;
  Number stable = 0;
};

// Durable state, in addition to Prepared and Stable.

struct Accepted {
  Signed<PrePrepare> proposal;
};
struct ViewState {
  static constexpr auto kName = "Standing";
  View view = 0;
  bool has_view = true;
  Number settled = 0;
};

// Timers.

struct Beat {};
/// A request has not been executed in time, or a new view has not started.
struct ViewTimeout {
  static constexpr auto kName = "Impatient";
};

// Short forms for traces.

/// "v0:7(n5#1,n6#4)": the view, the sequence number and the requests.
std::string brief_text(const Signed<PrePrepare>& proposal);
inline std::string brief_text(const SignedMessage<PrePrepare>& m) { return brief_text(m.body); }
/// A vote in a certificate is shown as its signer.
template <class M>
std::string brief_text(const Signed<M>& vote) {
  return to_text(vote.by());
}
template <class M>
std::string brief_text(const SignedMessage<M>& m) {
  std::string text;
  TextWriter writer(text);
  visit_fields(*m.body, writer("by", m.body.by()));
  return text;
}

}  // namespace seedbed::pbft
