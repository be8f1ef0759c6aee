// The log of one site of two-phase commit, as a service that the site's group replicates. Each
// leader opens an incarnation of the site, numbered by its term, which fences the earlier ones.
// Both operations can be repeated, so a caller may retry them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <variant>
#include <vector>

#include "protocols/two_phase_commit/messages.h"
#include "sim/base/shared_log.h"

namespace seedbed::commit_over_raft {

namespace tpc = two_phase_commit;

/// Traces show only its length, and copies share its records.
class Records : public SharedLog<tpc::Record> {
 public:
  Records() = default;
  void describe(auto& d) const { d("count", size()); }
};

struct Journal {
  struct Open {
    tpc::Life life = 0;
    std::uint64_t known = 0;  // The number of records that the caller has read before.
  };
  struct Opened {
    tpc::Life life = 0;
    std::vector<tpc::Record> records;  // The others.
  };
  struct Append {
    tpc::Life life = 0;
    std::uint64_t after = 0;  // The number of records of this incarnation that precede these.
    std::vector<tpc::Record> records;
  };
  struct Appended {
    tpc::Life life = 0;
    std::uint64_t written = 0;  // The number of records of that incarnation.
    bool has_gap = false;       // An earlier call is missing, so this one had no effect.
  };
  using Operation = std::variant<Open, Append>;

  tpc::Life life = 0;
  std::uint64_t opened_at = 0;  // The number of records of the earlier incarnations.
  Records records;

  Opened apply(const Open& open) {
    if (open.life > life) opened_at = records.size();
    life = std::max(life, open.life);
    Opened opened{life, {}};
    for (auto i = open.known + 1; i <= records.last_index(); ++i)
      opened.records.push_back(records[i]);
    return opened;
  }
  Appended apply(const Append& append) {
    std::uint64_t written = records.size() - opened_at;
    if (append.life != life || append.after > written) return {life, written, append.life == life};
    for (; written < append.after + append.records.size(); ++written)
      records.append(append.records[written - append.after]);
    return {life, written};
  }
};

}  // namespace seedbed::commit_over_raft
