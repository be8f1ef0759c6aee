#include "sim/check/history/recorded.h"
#include "sim/check/history/comments.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/check/history/completions.h"
#include "sim/check/history/line_maps.h"
#include "sim/check/history/log_lines.h"
#include "sim/check/history/map_reader.h"
#include "sim/check/history/porcupine.h"
#include "sim/check/history/run_history.h"
#include "sim/check/history/table.h"

namespace seedbed::history {

namespace {

/// "[[:r 1 nil] [:append 2 3]]": of these each is told by its completion alone.
bool is_transaction(const Value* value) {
  if (value == nullptr || !value->is_list() || value->items().empty()) return false;
  const auto first = value->items()[0].items();
  return !first.empty() && (first[0].is("r") || first[0].is("w") || first[0].is("append"));
}

/// Pairs invocations with completions, process by process.
class Pairing {
 public:
  /// The clients of a run record what a server answered, however wrong: that is for a check to
  /// find, and no reason to refuse the history.
  explicit Pairing(bool of_run) : of_run_(of_run) {}

  void add(const Value& map) {
    position_ += 2;
    note_settling(map);
    const Value* process = map.get("process");
    if (process != nullptr && is_nemesis(*process)) return;
    const Value* type = map.get("type");
    if (type == nullptr) refuse_untyped(map);
    if (process != nullptr && is_nobody(*process)) process = nullptr;
    if (process == nullptr && !is_change(map)) {
      // The nemesis, of a table that has no word where others have a number.
      if (map.get("process") != nullptr && type->is("info")) return;
      want_process(map, !is_transaction(map.get("value")));
    }
    if (type->is("invoke")) return invoke(map, process);
    if (type->is("ok")) return complete(map, process, Completion::kOk);
    if (type->is("fail")) return complete(map, process, Completion::kFail);
    if (type->is("info")) return complete(map, process, Completion::kInfo);
    throw BadHistory(*type, fmt::format("invalid :type {}: expected :invoke, :ok, :fail or :info",
                                        history::to_text(*type, 30)));
  }

  Recorded take() {
    refuse_split_operations();
    // A completion without an invocation may have begun before what stands above it.
    if (!std::ranges::is_sorted(recorded_.operations, {}, &RecordedOp::invoked)) {
      std::ranges::stable_sort(recorded_.operations, {}, &RecordedOp::invoked);
    }
    return std::move(recorded_);
  }

 private:
  struct Process {
    std::size_t open = kNone;         // its operation
    std::uint64_t last_position = 0;  // of its last completion
  };
  static constexpr std::size_t kNone = ~std::size_t{0};

  static std::int64_t time_of(const Value& map) {
    const Value* time = map.get("time");
    return time != nullptr && time->is_integer() ? time->integer() : RecordedOp::kNoTime;
  }
  /// An invocation that never completes, and then a completion of its kind that was never invoked,
  /// are one operation whose process is damaged. As two, they would allow too much.
  void refuse_split_operations() const {
    std::map<std::string_view, const RecordedOp*> first_open;  // by function
    for (const auto& [number, process] : processes_) {
      if (process.open == kNone) continue;
      const RecordedOp& op = recorded_.operations[process.open];
      if (!op.function.is_text()) continue;
      const RecordedOp*& first = first_open[op.function.text()];
      if (first == nullptr || op.invoked < first->invoked) first = &op;
    }
    for (const std::size_t i : uninvoked_) {
      const RecordedOp& op = recorded_.operations[i];
      const auto open = first_open.find(op.function.is_text() ? op.function.text() : "");
      if (open == first_open.end() || open->second->invoked > op.completed) continue;
      if (has_argument(op) && op.value != open->second->value) continue;
      throw BadHistory(op.offset(), fmt::format("{} completes an operation that {} invoked",
                                                process_of(op), process_of(*open->second)));
    }
  }
  /// A run says when it had settled (RunSummary); Maelstrom marks its reads with `:final? true`.
  void note_settling(const Value& map) {
    if (settling_known_) return;
    if (const Value* summary = position_ == 2 ? map.get("seedbed") : nullptr) {
      const Value* settled = summary->get("settled");
      if (settled != nullptr && settled->is_integer()) settled_time_ = settled->integer();
      if (settled_time_) recorded_.settled = RecordedOp::kNever;
    }
    const Value* is_final = settled_time_ ? nullptr : map.get("final?");
    settling_known_ = settled_time_ ? time_of(map) >= *settled_time_
                                    : is_final != nullptr && *is_final == Value::of(true);
    if (settling_known_) recorded_.settled = position_ - 1;
  }
  /// A function's name is kept once.
  Value function_of(const Value& map) {
    const Value* f = map.get("f");
    Value name = f == nullptr ? Value() : *f;
    const auto known = std::find(names_.begin(), names_.end(), name);
    if (known == names_.end()) {
      name = recorded_.arena->copy(name);
      if (names_.size() < kNames) names_.push_back(name);
    } else {
      name = *known;
    }
    name.set_offset(map.offset());
    return name;
  }
  Value kept(const Value& map, std::string_view key) {
    const Value* value = map.get(key);
    return value == nullptr ? Value() : recorded_.arena->copy(*value);
  }

  RecordedOp& begin(const Value& map, std::int64_t process, std::uint64_t invoked) {
    RecordedOp& op = recorded_.operations.emplace_back();
    op.function = function_of(map);
    op.key = kept(map, "key");
    op.value = kept(map, "value");
    op.process = process;
    op.process_name = recorded_.processes->name(process);
    op.invoked = invoked;
    op.invoked_time = time_of(map);
    return op;
  }

  void invoke(const Value& map, const Value* process) {
    if (process == nullptr) return;  // its completion says all that can be known
    const std::int64_t number = recorded_.processes->of(*process);
    Process& p = processes_[number];
    if (p.open != kNone) {
      throw BadHistory(map,
                       fmt::format("{} invokes an operation before its previous one has completed",
                                   process_of(recorded_.operations[p.open])));
    }
    p.open = recorded_.operations.size();
    begin(map, number, position_);
  }

  void complete(const Value& map, const Value* process, Completion completion) {
    // Without a process each is one of its own, and all that is known of its time is this.
    Process nobody;
    const std::int64_t number = process == nullptr ? --unnamed_ : recorded_.processes->of(*process);
    Process& p = process == nullptr ? nobody : processes_[number];
    const bool was_invoked = p.open != kNone;
    if (!was_invoked) {
      p.open = recorded_.operations.size();
      if (process != nullptr) uninvoked_.push_back(p.open);
      begin(map, number, process == nullptr ? position_ - 1 : p.last_position + 1);
    } else if (!of_run_) {
      refuse_contradiction(recorded_.operations[p.open], map);
    }
    RecordedOp& op = recorded_.operations[p.open];
    p.open = kNone;
    p.last_position = position_;
    op.completion = completion;
    op.completed = position_;
    if (completion != Completion::kInfo) op.returned = position_;
    op.returned_time = time_of(map);
    if (map.get("f") != nullptr && op.function.is_nil()) op.function = function_of(map);
    if (map.get("key") != nullptr && op.key.is_nil()) op.key = kept(map, "key");
    const Value* value = map.get("value");
    const bool says = value != nullptr && !value->is_nil();
    const bool ok = completion == Completion::kOk;
    if (ok && value == nullptr) want_value(map);
    if (ok && says && value->is_map() && op.is("echo") && was_invoked) {
      recorded_.asides[position_].value = op.value;
    }
    if (ok ? says || (value != nullptr && !has_argument(op)) : says && op.value.is_nil()) {
      op.value = kept(map, "value");
    } else if (says && !(*value == op.value)) {
      recorded_.asides[position_].value = kept(map, "value");
    }
    if (map.get("rebalance-log") != nullptr) {
      recorded_.asides[position_].rebalance_log = kept(map, "rebalance-log");
    }
  }

  static constexpr std::size_t kNames = 256;

  Recorded recorded_;
  std::map<std::int64_t, Process> processes_;
  std::vector<Value> names_;
  std::vector<std::size_t> uninvoked_;  // the operations that have only a completion
  std::uint64_t position_ = 0;
  std::int64_t unnamed_ = 0;
  bool of_run_;
  std::optional<std::int64_t> settled_time_;
  bool settling_known_ = false;
};

Recorded read_source(const Source& source, Reading* reading) {
  const bool of_commands = source.run != nullptr && !source.run->history->of_texts();
  if (of_commands) return recorded_of(source.run->operations);
  const bool of_run = source.run != nullptr;
  Pairing pairing(of_run);
  for_each_operation(
      source, reading, [&](const Value& map) { pairing.add(map); },
      [&] { pairing = Pairing(of_run); });
  Recorded recorded = pairing.take();
  recorded.texts = source.format == "kv-log";
  recorded.failures_tell = source.format == "etcd-log" || source.format == "porcupine";
  return recorded;
}

constexpr Format kFormats[] = {
    {"jepsen-edn", "operation maps in EDN, one per line or all in one vector",
     [](std::string_view text) {
       return read_source({text, "jepsen-edn"}, nullptr);
     }},
    {"jepsen-json", "operation maps in JSON, one per line or all in one array",
     [](std::string_view text) {
       return read_source({text, "jepsen-json"}, nullptr);
     }},
    {"etcd-log",
     "log lines for a single register: 'INFO  jepsen.util - PROCESS :TYPE :FUNCTION VALUE'",
     [](std::string_view text) {
       return read_source({text, "etcd-log"}, nullptr);
     }},
    {"kv-log", "operation maps in EDN with a :key and string values: :get, :put, :append",
     [](std::string_view text) {
       return read_source({text, "kv-log"}, nullptr);
     }},
    {"jepsen-text",
     "Jepsen's history.txt, jepsen.log or console output: 'PROCESS :TYPE :FUNCTION VALUE'",
     [](std::string_view text) {
       return read_source({text, "jepsen-text"}, nullptr);
     }},
    {"table", "a table with the columns process, type, f and value, and one row per operation map",
     [](std::string_view text) {
       return read_source({text, "table"}, nullptr);
     }},
    {"porcupine", "Porcupine operations in JSON, with Call and Return times",
     [](std::string_view text) {
       return read_source({text, "porcupine"}, nullptr);
     }},
};

}  // namespace

std::span<const Format> formats() { return kFormats; }

std::string_view guess_format(std::string_view text) {
  const std::string_view code = skip_comments(text);
  if (begins_as_json(code)) text = code;
  while (text.starts_with("# ")) {  // Plume's comments
    text.remove_prefix(std::min(text.size(), text.find('\n')));
    text.remove_prefix(std::min(text.size(), text.find_first_not_of("\r\n")));
  }
  const std::size_t first = text.find_first_not_of(" \t\r\n,");
  if (first == std::string_view::npos) return "jepsen-edn";  // of nothing
  const std::string_view begin = text.substr(first, 2000);
  const std::string_view line = begin.substr(0, begin.find_first_of("\r\n"));
  // Today's logs have a time in brackets after the level, and the usual meaning of a failure.
  if (line.starts_with("INFO ") && !line.starts_with("INFO [")) return "etcd-log";
  if (is_table(text)) return "table";
  const bool maps = line.substr(0, 2).find_first_of("{;#") != line.npos;
  const bool edn = maps || line.starts_with('[') || line.starts_with('(');
  if (!edn && is_operation_line(line)) return "jepsen-text";
  if (!maps && read_log_line(line).is_record) return "jepsen-text";
  if (begin.starts_with("r(") || begin.starts_with("w(")) return "plume";
  if (begin.starts_with("r ") || begin.starts_with("w ")) return "awdit";
  if (text.size() >= 8 && text.substr(0, 8).find('\0') != std::string_view::npos) return "dbcop";
  if (std::string_view("{[(;#").find(begin.front()) == std::string_view::npos) return "";
  const std::size_t inner = begin.find_first_not_of("{[( \t\r\n");
  if (begins_as_json(code) || (inner != std::string_view::npos && begin[inner] == '"')) {
    return is_porcupine(begin) ? "porcupine" : "jepsen-json";
  }
  const bool keys = begin.find(":key ") != std::string_view::npos;
  const bool texts = begin.find(":f :append") != std::string_view::npos ||
                     begin.find(":f :get") != std::string_view::npos ||
                     begin.find(":f :put") != std::string_view::npos;
  return keys && texts ? "kv-log" : "jepsen-edn";
}

Recorded read_history(std::string_view text, std::string_view format) {
  return read_source({text, format}, nullptr);
}
Recorded read_history(const Source& source, Reading* reading) {
  const bool is_cached = source.run != nullptr && source.run->cache && reading == nullptr;
  if (!is_cached) return read_source(source, reading);
  std::optional<Recorded>& cached = *source.run->cache;
  if (!cached) cached = read_source(source, nullptr);
  return *cached;
}

Recorded read_operations(std::span<const Value> maps) {
  return read_source({.text = "", .maps = maps}, nullptr);
}

std::string process_of(const RecordedOp& op) {
  if (!op.process_name.empty()) return fmt::format("process {}", op.process_name);
  return fmt::format("process {}", op.process);
}

std::string to_text(const RecordedOp& op, std::size_t most) {
  const std::string key =
      op.key.is_nil() ? "" : " " + to_text(op.key, std::max<std::size_t>(most, 20));
  return fmt::format("{}: {}{} {}, {}", process_of(op),
                     op.function.is_nil()
                         ? "?"
                         : to_text(Value::of(Value::Kind::kSymbol, op.function.text()), most),
                     key, to_text(op.value, most), name_of(op.completion));
}

}  // namespace seedbed::history
