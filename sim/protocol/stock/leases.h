// Named leases with fencing tokens, after a lock in etcd: a key with a lease, whose revision is the
// token. A lease lasts at least its time to live, which starts again at a change of leaders. So a
// holder must count that time from before its call, and can still lose the lease during a pause.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "sim/protocol/design/machine.h"

namespace seedbed::stock {

struct Leases {
  /// Each grant has a higher token than all earlier ones. A renewal keeps its token.
  using Token = std::uint64_t;

  struct Lease {
    std::string holder;  // It is empty if the lease is free.
    Token token = 0;
  };

  /// Grants a free lease, or renews the caller's own. It returns the lease, whoever holds it.
  struct Acquire {
    std::string name;
    std::string holder;
    Duration ttl;
  };
  struct Inspect {
    std::string name;
  };
  /// It has no effect if the lease has another token by then.
  struct Release {
    std::string name;
    Token token = 0;
  };
  /// The service applies this itself.
  struct Expire {
    std::string name;
  };
  using Operation = std::variant<Acquire, Inspect, Release, Expire>;

  std::map<std::string, Lease> held;
  Token last_token = 0;

  Lease apply(const Acquire& acquire, MachineContext& ctx) {
    SEEDBED_ASSERT(!acquire.holder.empty(), "the lease '{}' needs a holder", acquire.name);
    Lease& lease = held[acquire.name];
    if (lease.holder.empty()) lease = {acquire.holder, ++last_token};
    if (lease.holder == acquire.holder) ctx.after(acquire.name, acquire.ttl, Expire{acquire.name});
    return lease;
  }
  Lease apply(const Inspect& inspect) const {
    const auto found = held.find(inspect.name);
    return found == held.end() ? Lease{} : found->second;
  }
  void apply(const Release& release, MachineContext& ctx) {
    if (apply(Inspect{release.name}).token != release.token) return;
    held.erase(release.name);
    ctx.cancel(release.name);
  }
  void apply(const Expire& expire) { held.erase(expire.name); }
};

}  // namespace seedbed::stock
