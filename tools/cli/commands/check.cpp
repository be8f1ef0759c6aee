// seedbed check HISTORY: judges a history that came from anywhere.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <new>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/check/history/check_report.h"
#include "sim/check/history/maelstrom.h"
#include "sim/check/history/recorded.h"
#include "sim/host/input/history_file.h"
#include "sim/host/input/timed_check.h"
#include "sim/report/analysis/check_page.h"
#include "sim/scenario/yaml/units.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct CheckHistoryOptions {
  std::string file;    // "kv.txt", or one part of it: "kv.txt#7", a key's or a case
  std::string model;   // a history check
  std::string level;   // "": the model's first
  std::string format;  // "": guessed
  std::optional<std::string> init;
  bool session_per_line = false;
  bool independent = false;
  std::string budget = "60s";
  std::string memory = "2GiB";
  bool json = false;
  std::string report;  // An HTML file.
};

using Json = nlohmann::ordered_json;

/// "--model: 'regster' is none; did you mean 'register'? There are ...".
[[noreturn]] void refuse(std::string_view what, std::string_view found,
                         const std::vector<std::string_view>& known) {
  const std::string_view near = nearest(found, known);
  throw BadInput(fmt::format(
      "{}: {}{}expected one of: {}", what,
      found.empty() ? "a value is required; " : fmt::format("invalid value '{}'; ", found),
      near.empty() ? "" : fmt::format("did you mean '{}'? ", near), fmt::join(known, ", ")));
}

/// What is asked for, or what the history is plainly of.
ModelChoice model_of(const CheckHistoryOptions& options, std::string_view text) {
  const std::string_view format =
      options.format.empty() ? history::guess_format(text) : std::string_view(options.format);
  ModelChoice choice = choose_model(options.model, options.level, {text, format});
  if (!options.level.empty()) choice.model.levels.clear();
  if (choice.model.check != nullptr) return choice;
  std::vector<std::string_view> names;
  for (const HistoryCheck* c : history_checks()) names.push_back(c->name);
  for (const MaelstromWorkload& workload : maelstrom_workloads()) {
    if (workload.name != workload.check) names.push_back(workload.name);
  }
  refuse("--model", options.model, names);
}

std::string level_of(const std::string& level, const HistoryCheck& check) {
  if (level.empty()) {
    return check.levels.empty() ? "" : std::string(check.levels.front());
  }
  if (check.levels.empty()) {
    throw BadInput(fmt::format("--level: the check {} has no levels", check.name));
  }
  if (has_level(check, level)) return level;
  refuse(fmt::format("--level for {}", check.name), level,
         {check.levels.begin(), check.levels.end()});
}

std::string beginning_of(std::string_view text) {
  const std::string_view line = text.substr(0, std::min(text.find('\n'), text.size()));
  return history::to_text(history::Value::of(history::Value::Kind::kString, line), 30);
}

std::string_view format_of(const CheckHistoryOptions& options, const HistoryCheck& check,
                           std::string_view text) {
  const std::string_view format =
      options.format.empty() ? history::guess_format(text) : std::string_view(options.format);
  const auto known = std::find(check.formats.begin(), check.formats.end(), format);
  if (known != check.formats.end()) return *known;
  // Where a guess is wrong, the format that the check reads may be plain by itself.
  if (options.format.empty() && check.formats.size() == 1) return check.formats.front();
  if (format.empty()) {
    throw BadInput(fmt::format(
        "cannot detect the format of a history that begins with {}; --format for {} is one of: {}",
        beginning_of(text), check.name, fmt::join(check.formats, ", ")));
  }
  refuse(fmt::format("--format for {}", check.name), format,
         {check.formats.begin(), check.formats.end()});
}

/// "kv.txt#7" is the part 7 of kv.txt, unless there is a file of that very name.
std::pair<std::string, std::string> file_and_part(const std::string& name) {
  const std::size_t hash = name.rfind('#');
  std::error_code none;
  if (hash == std::string::npos || std::filesystem::exists(name, none)) return {name, ""};
  return {name.substr(0, hash), name.substr(hash + 1)};
}

/// Texts for people have long values cut; a script wants them whole.
std::string with_whole_values(std::string text, const CheckReport& report) {
  for (const WitnessOp& op : report.witness) {
    const std::size_t at = op.whole.empty() ? std::string::npos : text.find(op.text);
    if (at != std::string::npos) return text.replace(at, op.text.size(), op.whole);
  }
  return text;
}

std::string json_of(const CheckReport& report, const HistoryCheck& check, std::string_view text,
                    double wall_s) {
  Json json{{"verdict", name_of(report.verdict)},
            {"model", check.name},
            {"level", report.level.empty() ? Json(nullptr) : Json(report.level)},
            {"operations", report.operations},
            {"steps", report.steps},
            {"wall_s", wall_s},
            {"message", with_whole_values(report.message, report)}};
  json["witness"] = Json::array();
  for (const WitnessOp& op : report.witness) {
    const history::Place place = history::place_of(text, op.offset);
    json["witness"].push_back({{"line", place.line},
                               {"operation", op.whole.empty() ? op.text : op.whole},
                               {"role", op.role}});
  }
  json["anomalies"] = Json::array();
  for (const Anomaly& a : report.anomalies) {
    json["anomalies"].push_back(
        {{"name", a.name}, {"count", a.count}, {"message", with_whole_values(a.message, report)}});
  }
  json["picture"] = Json::array();
  for (std::size_t at = 0; at < report.picture.size();) {
    const std::size_t end = std::min(report.picture.find('\n', at), report.picture.size());
    json["picture"].push_back(report.picture.substr(at, end - at));
    at = end + 1;
  }
  json["notes"] = Json::object();
  for (const auto& [name, note] : report.notes) json["notes"][name] = note;
  return json.dump(2, ' ', false, Json::error_handler_t::replace);
}

void print(const CheckReport& report, const HistoryCheck& check, std::string_view text,
           double wall_s) {
  // A check that was abandoned has no count.
  const bool is_counted = report.operations > 0 || !report.message.contains("--budget");
  fmt::print(result_stream(), "{}  {}{}: {}{}\n",
             styled(report.verdict, fmt::format("{}", name_of(report.verdict))), check.name,
             report.level.empty() ? "" : " " + report.level,
             is_counted ? count_of(report.operations, "operation") + ", " : "",
             brief(Duration(static_cast<std::int64_t>(wall_s * 1e9))));
  if (!report.message.empty()) fmt::print(result_stream(), "  {}\n", report.message);
  for (const Anomaly& a : report.anomalies) {
    if (a.message == report.message) continue;
    fmt::print(result_stream(), "  {} ({}): {}\n", styled(Style::kBold, a.name), grouped(a.count),
               a.message);
  }
  if (!report.witness.empty()) fmt::print(result_stream(), "\n");
  for (const WitnessOp& op : report.witness) {
    const history::Place place = history::place_of(text, op.offset);
    fmt::print(result_stream(), "  line {}: {} ({})\n", place.line, op.text, op.role);
  }
  if (!report.picture.empty()) fmt::print(result_stream(), "\n{}\n", report.picture);
  for (const auto& [name, note] : report.notes)
    fmt::print(result_stream(), "  {}: {}\n", name, note);
}

CheckOptions check_options(const CheckHistoryOptions& options, const ModelChoice& choice) {
  CheckOptions o;
  o.level = level_of(choice.level, *choice.model.check);
  o.level_left_out = options.level.empty();
  o.init = options.init;
  o.session_per_line = options.session_per_line;
  o.independent = options.independent || choice.independent;
  // Unlike linearizability, a register's other levels can hold for each key but not for all.
  const std::string_view model = choice.model.check->name;
  const bool is_register = model == "kv" || model.ends_with("register");
  if (is_register && choice.independent && !options.independent && !o.level_left_out &&
      o.level != "linearizable") {
    throw BadInput(
        fmt::format("--level {}: every value in this history is [key value]; add --independent to "
                    "check each key separately",
                    o.level));
  }
  const auto memory = parse_size(options.memory);
  if (!memory.value) throw BadInput(fmt::format("--memory: {}", memory.error));
  o.budget.steps = ~std::uint64_t{0};
  o.budget.bytes = static_cast<std::size_t>(*memory.value);
  return o;
}

}  // namespace

static int check(const CheckHistoryOptions& options) {
  const auto [name, part] = file_and_part(options.file);
  const auto shared_file = std::make_shared<const HistoryFile>(name);
  const HistoryFile& file = *shared_file;
  const auto begin = std::chrono::steady_clock::now();
  const Output page =
      Outputs(std::vector{name}).open("--report", options.report, FileKind::kReport);
  const ModelChoice choice = model_of(options, file.text());
  const Recognised& model = choice.model;
  const HistoryCheck& check = *model.check;
  CheckOptions o = check_options(options, choice);
  if (!o.init) o.init = model.init;
  const std::string_view format = format_of(options, check, file.text());
  const auto budget = parse_duration(options.budget);
  if (!budget.value) throw BadInput(fmt::format("--budget: {}", budget.error));
  const auto judge = [shared_file, choice, format, part = part](const CheckOptions& timed) {
    const std::string_view text = shared_file->text();
    CheckReport found =
        judge_levels(*choice.model.check, {text, format, part}, timed, choice.model.levels);
    if (choice.is_of_maelstrom && part.empty()) require_successes({text, format}, found);
    return found;
  };
  CheckReport report;
  try {
    const auto spent = std::chrono::steady_clock::now() - begin;
    report = host::check_within(std::chrono::nanoseconds(budget.value->count()) - spent, o, judge);
  } catch (const history::BadHistory& e) {
    const history::Place place = history::place_of(file.text(), e.offset());
    const bool has_pairs = !o.independent && may_have_independent_keys({file.text(), format});
    throw BadInput(fmt::format("{}:{}:{}: {}{}", name, place.line, place.column, e.what(),
                               has_pairs ? "; if values are [key value], add --independent" : ""));
  } catch (const std::bad_alloc&) {
    report.verdict = Verdict::kUnknown;
    report.message = "out of memory: the history and the search need more than this process can "
                     "get (--memory limits only the search)";
  }
  if (report.level.empty()) report.level = o.level;
  if (choice.independent && !options.independent) {
    report.notes.emplace_back("independent",
                              "each value is [key value]; keys are checked separately");
  }
  const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - begin;
  if (page) {
    page.write(check_page({options.file,
                           {file.text(), format},
                           report,
                           json_of(report, check, file.text(), wall.count())}));
  }
  if (options.json) {
    fmt::print(result_stream(), "{}\n", json_of(report, check, file.text(), wall.count()));
  } else {
    print(report, check, file.text(), wall.count());
  }
  if (report.verdict == Verdict::kUnknown) return kUndecided;
  return report.verdict == Verdict::kPass ? kAsExpected : kNotAsExpected;
}

void add_check_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "check", "Check a recorded history against a consistency model", check, exit_code);
  command
      ->add_option("history", options.file,
                   "history file; FILE#KEY selects one key or one named history in the file; '-' "
                   "reads stdin")
      ->required();
  command->add_option("--model", options.model,
                      "model to check against, from 'seedbed list checks', or a Maelstrom workload "
                      "such as lin-kv (default: detected, if the history is unambiguous)");
  command->add_option("--level", options.level,
                      "consistency or isolation level, if the model has several");
  command->add_option("--format", options.format,
                      "history format (default: detected from the contents)");
  command->add_option("--init", options.init, "initial value of a register, in EDN")
      ->type_name("VALUE");
  command->add_flag("--session-per-line", options.session_per_line,
                    "treat each line as a separate session");
  command->add_flag("--independent", options.independent,
                    "check each :key separately; without :key, each value must be [key value], as "
                    "with Jepsen's independent keys");
  command->add_option("--budget", options.budget, "time limit, after which the verdict is unknown")
      ->capture_default_str();
  command
      ->add_option("--memory", options.memory,
                   "memory limit for the search; the verdict is unknown if it is exceeded")
      ->capture_default_str();
  command->add_flag("--json", options.json, kJsonHelp);
  command->add_option("--report", options.report, "write an HTML report that draws the failure")
      ->type_name("FILE.html");
}

}  // namespace seedbed::cli
