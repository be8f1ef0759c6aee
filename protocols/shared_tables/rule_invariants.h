// The rules that shared tables rest on. Later writes repair much of what a bug breaks, so these are
// checked while the run goes on.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "protocols/shared_tables/invariants.h"

namespace seedbed::shared_tables {

/// An acknowledged row is on the disks of all its copies. A server's rows and index are those on
/// its disk, and it remembers every row that an index has not stored yet.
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
  void check_news(const World& world, NodeId n, const Server& s, Report& report);

  Steps steps_;
  PerNode<Replayed> disks_;
  PerNode<std::pair<std::uint32_t, std::uint64_t>> events_;  // Its life, and the events in it.
};

/// A response has each row once, and only rows that match the query.
class AnswersMatch {
 public:
  static constexpr std::string_view kName = "answers_match";
  static constexpr std::string_view kVacuousIf = "no answer contained a row";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  Steps steps_;
};

/// Once faults have ended, every request whose rows have a live copy gets a response, and in the
/// end no global index finds a row by an old value.
class WorkFinishes {
 public:
  static constexpr std::string_view kName = "work_finishes";
  static constexpr std::string_view kVacuousIf = "no request began after the faults";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);
  void at_end(const Servers<Server>& servers, Report& report) const;
  static void when_settled(const Servers<Server>& servers, Report& report);

 private:
  struct Open {
    NodeId server;
    tables::Asked asked;
    Time since;
    std::uint64_t refused = 0;  // An overload excuses it, which this count would show.
  };
  Steps steps_;
  std::map<kv::RequestId, Open> open_;
};

}  // namespace seedbed::shared_tables
