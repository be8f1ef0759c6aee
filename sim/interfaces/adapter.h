// The messages between a client and its adapter. A network server knows nothing of Seedbed's
// requests, so each client hands them to a second service on its own node, which asks the server in
// the server's protocol and sends the client an ordinary response.
#pragma once

#include <cstdint>

#include "sim/base/describe.h"

namespace seedbed {

inline constexpr ServiceId kAdapterService{1};

/// A request that the adapter is to make of `server`.
template <class Request>
struct Adapted {
  static constexpr auto kName = kNameOf<Request>;
  NodeId server;
  Duration timeout;       // The client gives up after this time.
  bool is_final = false;  // It is one of the final reads, which may be repeated.
  Request request;
  constexpr void describe(auto& d) const {
    d("server", server)("timeout", timeout)("final", is_final)("request", request);
  }
};

/// The adapter cannot tell whether an operation took effect, so the client need not wait any more.
struct Indeterminate {
  std::uint64_t sequence = 0;
};

}  // namespace seedbed
