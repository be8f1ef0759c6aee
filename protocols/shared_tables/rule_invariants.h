// The rules that shared tables depend on. Later writes hide much of the damage that a bug does, so
// these are checked during the run.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "protocols/shared_tables/invariants.h"

namespace seedbed::shared_tables {

/// An acknowledged row is on the disks of all its replicas. A server's rows and index match its
/// disk, and it keeps every update that an index has not yet stored.
class RowsAreDurable {
 public:
  static constexpr std::string_view kName = "rows_are_durable";
  static constexpr std::string_view kVacuousIf = "no write was acknowledged";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  /// The newest version of each row in the first `read` entries of a server's log.
  struct Replayed {
    std::uint64_t read = 0;
    std::map<RowId, Row> rows, index;
  };
  const Replayed& replay(const World& world, NodeId n);
  void check_put(const World& world, NodeId n, const Server& s, Report& report);
  void check_index_updates(const World& world, NodeId n, const Server& s, Report& report);

  Steps steps_;
  PerNode<Replayed> disks_;
  PerNode<std::pair<std::uint32_t, std::uint64_t>> events_;  // Its incarnation and event count.
};

/// A response has each row once, and only rows that match the query.
class AnswersMatch {
 public:
  static constexpr std::string_view kName = "answers_match";
  static constexpr std::string_view kVacuousIf = "no response contained a row";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  Steps steps_;
};

/// After the faults, every request whose rows have a live replica gets a response, and eventually
/// no global index finds a row by an old value.
class WorkFinishes {
 public:
  static constexpr std::string_view kName = "work_finishes";
  static constexpr std::string_view kVacuousIf = "no request began after the faults";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);
  void eventually(const Servers<Server>& servers, Report& report) const;
  static void when_settled(const Servers<Server>& servers, Report& report);

 private:
  struct Open {
    NodeId server;
    tables::Asked asked;
    Time since;
    std::uint64_t refused = 0;  // If this count has grown, the request may have been shed.
  };
  Steps steps_;
  std::map<kv::RequestId, Open> open_;
};

}  // namespace seedbed::shared_tables
