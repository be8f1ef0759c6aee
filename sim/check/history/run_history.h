// The history of a run as the checks of recorded histories take it: in Jepsen's form, `:invoke`
// then
// `:ok`, `:fail` or `:info`, paired by process. A process is of one client and has one operation
// open at a time; one that ended `:info` is never used again, so an open-loop client appears as
// several. What nobody asked for (`History::note`) has no process.
//
//   const RunHistory history(world.history());
//   judge_history(*check, {.run = &history}, options);          // the run itself
//   judge_history(*check, {jepsen_history(history), "jepsen-edn", ""}, options);      // its text
//
//   {:index 0, :time 183000000, :process 0, :type :invoke, :f :write, :key 2, :value 17}
//   {:index 1, :time 184000000, :type :ok, :f :crash, :value n3}
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/history/recorded.h"
#include "sim/check/history/value.h"
#include "sim/world/history.h"

namespace seedbed {

/// How a run checks its history. The first op map has it under the key `:seedbed`, which other
/// tools ignore: {:model "counter", :levels ["settled"], :settled 12500000000}.
struct RunSummary {
  std::string model;                    // the name of a HistoryCheck
  std::vector<std::string> levels{};    // none: the model's default
  std::optional<std::string> init{};    // EDN, as `--init` takes it
  Time settled{};                       // no read that begins earlier is final
};

struct RunHistory {
  explicit RunHistory(const History& seen) : operations(seen.operations()), history(&seen) {}

  std::vector<Operation> operations;
  const History* history;  // for what was noted
  /// What the run itself says at its end, as `:f` and the rest of the map: ":value 5".
  struct Told {
    std::string_view function;
    std::string rest;
  };
  std::vector<Told> told{};
  Time ended{};
  std::optional<RunSummary> summary{};
  /// If this is set, `read_history` keeps its result here for later checks. The fields above must
  /// then stay as they are.
  std::shared_ptr<std::optional<history::Recorded>> cache{};
};

/// One EDN map a line.
std::string jepsen_history(const RunHistory& history);
std::string jepsen_history(const History& history);

namespace history {

/// The same maps, in the same order; `offset()` of one is its operation's place in `operations`.
void for_each_run_map(const RunHistory& history,
                      const std::function<void(const Value& map)>& visit);
/// Those of the key-value service, at once. Each stands at its place. Which process had which
/// operation takes a while to find out: without it, all are of nobody.
Recorded recorded_of(std::span<const Operation> operations, bool with_processes = true);

}  // namespace history

}  // namespace seedbed
