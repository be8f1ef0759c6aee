// The timers that clients of every workload know.
#pragma once

#include <cstdint>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/interfaces/kv.h"

namespace seedbed {

struct NextOperation {
  static constexpr auto kName = "NextOperation";
  constexpr void describe(auto&) const {}
};
struct AskAgain {
  static constexpr auto kName = "AskAgain";
  std::uint64_t sequence = 0;
  constexpr void describe(auto& d) const { d("sequence", sequence); }
};
struct GiveUp {
  static constexpr auto kName = "GiveUp";
  std::uint64_t sequence = 0;
  constexpr void describe(auto& d) const { d("sequence", sequence); }
};
struct ReadBack {
  static constexpr auto kName = "ReadBack";
  constexpr void describe(auto&) const {}
};

namespace detail {
/// Tells a client that the run was extended (sim/run/extension.h).
struct Extend {
  static constexpr auto kName = "Extend";
  Duration by;                // The end of the operations and the final reads are this much later.
  bool reduces_load = false;  // From now on the client sends a fraction of its load.
  NodeId try_server = {};     // If set, the client sends its next request there.
  /// The end of the faults moves too. A client that has done its final reads begins again.
  bool moves_faults = false;
  constexpr void describe(auto& d) const {
    d("by", by)("reduces_load", reduces_load)("try_server", try_server);
    d("moves_faults", moves_faults);
  }
};
}  // namespace detail

/// Tells a client to start one operation now, in addition to its load.
struct ExtraOperation {
  static constexpr auto kName = "ExtraOperation";
  NodeId server = {};  // If set, the request goes there. A `kv` client does not retry it.
  /// A `kv` client reads or writes this key. Other clients draw the operation as usual.
  kv::Key key = 0;
  bool writes = false;
  constexpr void describe(auto& d) const { d("server", server)("key", key)("writes", writes); }
};

}  // namespace seedbed
