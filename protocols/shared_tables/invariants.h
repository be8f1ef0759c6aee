// The guarantees of shared tables, checked whenever a server responds to a client.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/shared_tables/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::shared_tables {

/// Detects whether a server has taken a step since the last check.
class Steps {
 public:
  bool any(const Servers<Server>& servers, NodeId n, const Server& s) {
    const std::pair now{servers.incarnation(n), s.steps()};
    return std::exchange(seen_[n], now) != now && s.steps() > 0;
  }

 private:
  PerNode<std::pair<std::uint32_t, std::uint64_t>> seen_;
};

/// No tenant receives another tenant's row.
class OwnRows {
 public:
  static constexpr std::string_view kName = "own_rows";
  static constexpr std::string_view kVacuousIf = "no response contained a row";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  Steps steps_;
};

/// A response contains every matching row that was acknowledged before the request, or a newer
/// version. A global index may lag, unless the scenario names this invariant.
class FindsAll {
 public:
  static constexpr std::string_view kName = "finds_all";
  static constexpr std::string_view kVacuousIf = "no query had an acknowledged row to find";
  void be_strict() { strict_ = true; }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  std::vector<Row> acknowledged(Tenant tenant, const tables::Asked& asked) const;
  void compare(NodeId n, const Step& answer, Report& report);

  bool strict_ = false;
  Steps steps_;
  Rows acknowledged_;
  Rows written_;  // The rows that any replica has stored.
  /// The rows that each request must return, as of its first arrival. A duplicate is the same
  /// request, so its response may use the results of the original's subrequests.
  std::map<kv::RequestId, std::vector<Row>> expected_;
};

/// At the end of the run, a global index has the current version of every row.
class IndexAgrees {
 public:
  static constexpr std::string_view kName = "index_agrees";
  static constexpr std::string_view kVacuousIf = "no row was written";
  bool concerned(NodeId, const Server&) { return false; }
  void after(const Servers<Server>&, NodeId, const Server&, Report&) {}
  void eventually(const Servers<Server>& servers, Report& report);
};

}  // namespace seedbed::shared_tables
