#include "sim/check/history/operations.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/check/history/line_maps.h"
#include "sim/check/history/map_reader.h"
#include "sim/check/history/order.h"
#include "sim/check/history/porcupine.h"
#include "sim/check/history/processes.h"
#include "sim/check/history/run_history.h"
#include "sim/check/history/table.h"

namespace seedbed::history {

namespace {

using Visit = std::function<void(const Value&)>;

void for_each_line_as_it_stands(const Source& source, Reading* reading, const Visit& visit) {
  if (source.run != nullptr) {
    for_each_run_map(*source.run, visit);
  } else if (source.maps) {
    for (const Value& map : *source.maps) visit(map);
  } else if (source.format == "jepsen-edn" || source.format == "kv-log") {
    for_each_map(source.text, Syntax::kEdn, visit);
  } else if (source.format == "jepsen-json") {
    for_each_map(source.text, Syntax::kJson, visit);
  } else if (source.format == "jepsen-text" || source.format == "etcd-log") {
    for_each_line_map(source.text, visit, reading);
  } else if (source.format == "table") {
    for_each_row_map(source.text, visit);
  } else if (source.format == "porcupine") {
    for_each_porcupine_map(source.text, reading, visit);
  } else {
    throw BadHistory(
        0, fmt::format("the format {} holds transactions, not single operations", source.format));
  }
}

bool succeeds(const Value& map) {
  const Value* type = map.get("type");
  if (type == nullptr || !type->is("ok")) return false;
  const Value* process = map.get("process");
  return process == nullptr ? !is_change(map) : !is_nemesis(*process);
}

void note(Reading* reading, std::string name, std::string text) {
  if (reading != nullptr) reading->notes.emplace_back(std::move(name), std::move(text));
}

std::string line_of(const Source& source, std::uint64_t offset) {
  return fmt::format("line {}", place_of(source.text, offset).line);
}

}  // namespace

bool is_change(const Value& map) {
  constexpr std::string_view kChanges[] = {"join", "leave", "crash", "settled", "owner", "servers"};
  const Value* f = map.get("f");
  return f != nullptr && std::any_of(std::begin(kChanges), std::end(kChanges),
                                     [&](std::string_view change) { return f->is(change); });
}

void for_each_operation(const Source& source, Reading* reading, const Visit& visit,
                        const std::function<void()>& restart) {
  if (source.run != nullptr && reading == nullptr) {  // A run's history is always in order.
    return for_each_run_map(*source.run, visit);
  }
  LineOrder order;
  std::optional<BadHistory> wrong;  // The error may be due only to the order of the lines.
  try {
    for_each_line_as_it_stands(source, reading, [&](const Value& map) {
      order.look(map);
      if (reading != nullptr && succeeds(map)) ++reading->succeeded;
      if (wrong) return;
      try {
        visit(map);
      } catch (const BadHistory& e) {
        wrong = e;
      }
    });
  } catch (const BadHistory&) {
    if (wrong) throw BadHistory(*wrong);
    throw;
  }
  if (const auto back = order.clock_ran_back()) {
    note(reading, "time",
         fmt::format(":time decreases at {}; operations are ordered by :index",
                     line_of(source, *back)));
  }
  if (order.runs_back()) {
    Arena arena;
    std::vector<Value> maps;
    for_each_line_as_it_stands(source, nullptr,
                               [&](const Value& map) { maps.push_back(arena.copy(map)); });
    const std::string_view by = order.sort(maps);
    if (!by.empty()) {
      note(reading, "order", fmt::format("the lines are out of order and were sorted by :{}", by));
      restart();
      for (const Value& map : maps) visit(map);
      return;
    }
  }
  if (wrong) throw BadHistory(*wrong);
}

}  // namespace seedbed::history
