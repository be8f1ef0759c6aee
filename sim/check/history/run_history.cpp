#include "sim/check/history/run_history.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/check/history/map_reader.h"
#include "sim/world/history_processes.h"

namespace seedbed {

namespace {

std::string value_text(kv::Value value) {
  return value == kv::kNil ? "nil" : std::to_string(value);
}

/// What stands as :value, after the :key where there is one: what is written, what a cas compares
/// and sets, what a read saw; of another service its own texts.
std::string value_of(const Operation& op, bool completion) {
  if (op.about_key) return completion && !op.answered.empty() ? std::string(op.answered) : "nil";
  if (!op.asked.empty()) {
    return std::string(completion && !op.answered.empty() ? op.answered : op.asked);
  }
  const kv::Command& command = op.command;
  switch (command.function) {
    case kv::Function::kWrite: return value_text(command.value);
    case kv::Function::kCas:
      return fmt::format("[{} {}]", value_text(command.expected), value_text(command.value));
    case kv::Function::kRead: break;
  }
  return completion && op.completion == Completion::kOk ? value_text(op.result) : "nil";
}

struct End {
  std::uint64_t position = 0;
  const Operation* operation = nullptr;
  bool completion = false;
};

/// Every invocation and completion, in the order of the history.
std::vector<End> ends_of(const std::vector<Operation>& operations) {
  std::vector<End> ends;
  for (const Operation& op : operations) {
    ends.push_back({op.invoked, &op, false});
    if (op.returned_at != Time::never()) {
      ends.push_back({std::max(op.invoked, op.returned), &op, true});
    }
  }
  // An :info has no return position: its completion is placed by its time.
  std::stable_sort(ends.begin(), ends.end(), [](const End& a, const End& b) {
    const auto time = [](const End& e) {
      return e.completion ? e.operation->returned_at : e.operation->invoked_at;
    };
    return time(a) != time(b) ? time(a) < time(b) : a.position < b.position;
  });
  return ends;
}

struct Line {
  static constexpr std::uint64_t kNobodys = ~std::uint64_t{0};

  std::uint64_t operation = kNobodys;
  Time time;
  std::optional<std::uint32_t> process;
  std::string_view type = "ok";
  std::string_view function;
  std::string told;  // ":key 7, :value 1"
};

std::string told_by(const Operation& op, bool completion) {
  const std::string value = value_of(op, completion);
  if (op.about_key) return fmt::format(":key {}, :value {}", op.asked, value);
  return op.asked.empty() ? fmt::format(":key {}, :value {}", op.command.key, value)
                          : ":value " + value;
}

std::string text_of(const RunSummary& summary) {
  std::vector<std::string> levels;
  for (const std::string& level : summary.levels) levels.push_back('"' + level + '"');
  return fmt::format("{{:model \"{}\", :levels [{}]{}, :settled {}}}", summary.model,
                     fmt::join(levels, " "), summary.init ? ", :init " + *summary.init : "",
                     summary.settled.count());
}

/// Calls `take(line)` in the order in which it happened; of one instant, what was noted is first.
template <class Visit>
void each_line(const RunHistory& run, const Visit& take) {
  bool first = true;
  const auto visit = [&](Line line) {
    if (std::exchange(first, false) && run.summary) {
      line.told += ", :seedbed " + text_of(*run.summary);
    }
    take(line);
  };
  const std::vector<std::uint32_t> process_of = processes_of(run.operations);
  const auto& changes = run.history->changes();
  std::uint64_t noted = 0;
  const auto tell_changes = [&](Time until) {
    while (noted < changes.last_index() && changes[noted + 1].time <= until) {
      const History::Change& change = changes[++noted];
      visit(Line{.time = change.time,
                 .function = change.function,
                 .told = ":value " + to_text(change.node)});
    }
  };
  for (const End& end : ends_of(run.operations)) {
    const Operation& op = *end.operation;
    const Time time = end.completion ? op.returned_at : op.invoked_at;
    tell_changes(time);
    const auto place = static_cast<std::uint64_t>(&op - run.operations.data());
    visit(Line{.operation = place,
               .time = time,
               .process = process_of[place],
               .type = end.completion ? name_of(op.completion) : "invoke",
               .function = op.function,
               .told = told_by(op, end.completion)});
  }
  tell_changes(Time::never());
  for (const RunHistory::Told& told : run.told) {
    visit(Line{.time = run.ended, .function = told.function, .told = told.rest});
  }
}

std::string text_of(const Line& line, std::uint64_t index) {
  const std::string process = line.process ? fmt::format(":process {}, ", *line.process) : "";
  return fmt::format("{{:index {}, :time {}, {}:type :{}, :f :{}, {}}}\n", index, line.time.count(),
                     process, line.type, line.function, line.told);
}

}  // namespace

std::string jepsen_history(const RunHistory& history) {
  std::string text;
  std::uint64_t index = 0;
  each_line(history, [&](const Line& line) { text += text_of(line, index++); });
  return text;
}

std::string jepsen_history(const History& history) { return jepsen_history(RunHistory(history)); }

namespace history {

void for_each_run_map(const RunHistory& run, const std::function<void(const Value& map)>& visit) {
  const auto word = [](std::string_view text) { return Value::of(Value::Kind::kKeyword, text); };
  std::int64_t index = 0;
  std::uint64_t operation = 0;
  std::vector<Value> items;
  // Values of services are EDN already where the clients note them.
  const std::function<void(const Value&)> complete = [&](const Value& told) {
    items.insert(items.end(), told.items().begin(), told.items().end());
    Value map = Value::of(Value::Kind::kMap, std::span<const Value>(items));
    map.set_offset(operation);
    visit(map);
  };
  const auto read = edn_reader(complete);
  std::string text;
  each_line(run, [&](const Line& line) {
    operation = line.operation;
    items = {word("index"), Value::of(index++), word("time"), Value::of(line.time.count()),
             word("type"),  word(line.type),    word("f"),    word(line.function)};
    if (line.process) {
      items.insert(items.end(), {word("process"), Value::of(std::int64_t{*line.process})});
    }
    read(text.assign("{").append(line.told).append("}"));
  });
}

Recorded recorded_of(std::span<const Operation> operations, bool with_processes) {
  Recorded recorded;
  recorded.operations.reserve(operations.size());
  const std::vector<std::uint32_t> process_of =
      with_processes ? processes_of(operations) : std::vector<std::uint32_t>();
  const auto value_of = [](kv::Value v) { return v == kv::kNil ? Value() : Value::of(v); };
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& op = operations[i];
    RecordedOp& out = recorded.operations.emplace_back();
    out.function = Value::of(Value::Kind::kKeyword, name_of(op.command.function));
    out.function.set_offset(i);
    out.key = Value::of(std::int64_t{op.command.key});
    switch (op.command.function) {
      case kv::Function::kRead: out.value = value_of(op.result); break;
      case kv::Function::kWrite: out.value = value_of(op.command.value); break;
      case kv::Function::kCas: {
        const Value pair[] = {value_of(op.command.expected), value_of(op.command.value)};
        out.value = Value::of(Value::Kind::kList, recorded.arena->keep(pair));
      }
    }
    if (with_processes) out.process = process_of[i];
    out.completion = op.completion;
    out.invoked = op.invoked;
    out.invoked_time = op.invoked_at.count();
    if (op.returned_at == Time::never()) continue;
    out.returned_time = op.returned_at.count();
    if (op.completion != Completion::kInfo) out.returned = out.completed = op.returned;
  }
  return recorded;
}

}  // namespace history

}  // namespace seedbed
