// seedbed diff A B: the first event where two runs part, with what led to it on both sides.
#include <fmt/format.h>

#include <charconv>
#include <fstream>
#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>

#include "sim/base/text_encoding.h"
#include "sim/host/diff/run_trace.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/parting_text.h"

namespace seedbed::cli {

namespace {

struct DiffOptions {
  std::string left, right;   // files with traces, or SCENARIO@SEED
  ScenarioOptions scenario;  // changes of the latter
  bool json = false;
};

/// "scenario.yaml@7"; nothing where it has no such end.
std::optional<RunName> run_named(const std::string& text, const ScenarioOptions& changes) {
  const std::size_t at = text.rfind('@');
  if (at == std::string::npos || at + 1 == text.size()) return std::nullopt;
  RunName run{changes, 0};
  const char* end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data() + at + 1, end, run.seed);
  if (error != std::errc{} || rest != end) return std::nullopt;
  run.options.file = text.substr(0, at);
  return run;
}

/// One of the two: a run or a file.
struct Side {
  std::optional<RunName> run;
  TraceLines lines;
};

/// A trace may be larger than the memory, so only one that an editor has saved is read at once.
TraceLines lines_of(std::shared_ptr<std::istream> in, const std::string& name) {
  constexpr int kLeastMark = 0xEF;  // The first byte of a byte-order mark.
  if (in->peek() >= kLeastMark) {
    DecodedText decoded = decode_text({std::istreambuf_iterator<char>(*in), {}});
    if (!decoded.error.empty()) throw BadInput(fmt::format("{}: {}", name, decoded.error));
    in = std::make_shared<std::istringstream>(std::move(decoded.text));
  }
  return [in, name](std::string& line) {
    if (!std::getline(*in, line)) return false;
    if (line.contains('\0')) throw BadInput(fmt::format("{}: {}", name, decode_text(line).error));
    if (line.ends_with('\r')) line.pop_back();
    return true;
  };
}

Side open_side(const std::string& text, const ScenarioOptions& changes) {
  Side side{run_named(text, changes), {}};
  if (side.run) {
    ScenarioOptions without_plugins = side.run->options;  // which are loaded
    without_plugins.plugins.clear();
    load(without_plugins);  // errors here, not in the other process
    side.lines = [run = *side.run, trace = std::shared_ptr<RunTrace>()](std::string& line) mutable {
      if (!trace) trace = std::make_shared<RunTrace>(run.options, run.seed);
      return trace->next(line);
    };
    return side;
  }
  auto file = std::make_shared<std::ifstream>(text, std::ios::binary);
  if (!*file) {
    throw BadInput(fmt::format("{}: expected a readable trace file or SCENARIO@SEED", text));
  }
  side.lines = lines_of(file, text);
  return side;
}

std::string diff_json(const std::optional<Parting>& parting, const Side& left, const Side& right) {
  nlohmann::ordered_json json{{"equal", !parting}};
  if (!parting) return json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace);
  const auto side = [&](const std::string& line, const std::vector<std::string>& causes,
                        const Side& of) {
    const auto states = of.run ? states_of(*parting, line, *of.run) : std::vector<std::string>{};
    return nlohmann::ordered_json{{"line", line}, {"causes", causes}, {"states", states}};
  };
  json["line"] = parting->line;
  json["last_event"] = parting->last_event;
  json["event"] = parting->event;
  json["before"] = parting->before;
  json["left"] = side(parting->left, parting->left_causes, left);
  json["right"] = side(parting->right, parting->right_causes, right);
  return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace

static int diff(const DiffOptions& options) {
  load_plugins(options.scenario.plugins);
  Side left = open_side(options.left, options.scenario);
  Side right = open_side(options.right, options.scenario);
  std::optional<Parting> parting;
  try {
    parting = left.run && right.run ? find_parting(*left.run, *right.run)
                                    : find_parting(left.lines, right.lines);
  } catch (const TraceCutShort& e) {
    const nlohmann::ordered_json json = {{"equal", nullptr}, {"unknown", e.what()}};
    fmt::print(result_stream(), "{}\n",
               options.json ? json.dump(2) : fmt::format("unknown: {}", e.what()));
    return kUndecided;
  }
  if (options.json) {
    fmt::print(result_stream(), "{}\n", diff_json(parting, left, right));
  } else if (!parting) {
    fmt::print(result_stream(), "the runs are identical\n");
  } else {
    print_parting(*parting);
    if (left.run && right.run) print_states(*parting, *left.run, *right.run);
  }
  return parting ? kNotAsExpected : kAsExpected;
}

void add_diff_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "diff", "Find the first event at which two runs diverge", diff, exit_code);
  const char* what = "trace file (from run --trace), or SCENARIO@SEED";
  command->add_option("a", options.left, what)->required();
  command->add_option("b", options.right, what)->required();
  add_changes(*command, options.scenario);
  command->add_flag("--json", options.json, kJsonHelp);
}

}  // namespace seedbed::cli
