// The debugger's commands that change the faults. Each change edits the scenario, and runs it
// again, so a saved file always has the verdict that the user has seen.
#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "sim/base/text.h"
#include "sim/explore/shrinking/shrink.h"
#include "sim/host/installed.h"
#include "sim/scenario/migration/migration.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/workload/retry_policy.h"
#include "sim/workload/workload.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/common/command.h"
#include "tools/cli/debug/commands.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli::debugger {

namespace {

/// `path` is where the YAML belongs in a scenario.
YamlNode tree_of(const std::string& text, const std::string& path, const Scenario& scenario) {
  Errors errors({""});
  std::optional<YamlNode> tree = parse_yaml(text, 0, "", errors);
  if (tree) migration::rename_keys(*tree, path, scenario.protocol, errors);
  if (!errors.none()) throw BadInput(errors.take().front().message);
  return std::move(*tree);
}

bool retry_alike(const Scenario& a, const Scenario& b) {
  if (!b.clients_retry()) return true;
  return detail::pauses_of(*a.workload).max == detail::pauses_of(*b.workload).max;
}

/// An adversary would react to the change, so its faults and operations become lists first.
void list_faults_of_adversary(Session& session) {
  const Recording& drawn = session.recording();
  const std::string verdict = drawn.verdict;
  const std::size_t faults = drawn.faults.size();
  // `write_down` first offers clients without backoff, which would give another run.
  const auto accepts = [&](std::size_t, const auto& candidate) {
    const std::shared_ptr<const Scenario> offered = candidate(0).scenario;
    return offered == nullptr || retry_alike(*offered, *drawn.scenario)
               ? std::optional<std::size_t>(0)
               : std::nullopt;
  };
  std::optional<Reproduction> listed = write_down(drawn.source, accepts);
  if (!listed || listed->lists->keeps_workload)
    throw BadInput("the operations of this workload cannot be listed in a scenario");
  listed->root = tree_of(document_of(*listed), "", *drawn.scenario);
  listed->lists = nullptr;
  session.change_to(std::move(*listed));
  const Recording& now = session.recording();
  const auto outcome = [](const std::string& text) { return text.substr(0, text.find(" at ")); };
  if (outcome(now.verdict) == outcome(verdict) && now.faults.size() == faults) return;
  session.undo();
  throw BadInput("a list of the adversary's faults gives another run; use `seedbed shrink` first");
}

void omit_from(YamlNode& chaos, const ChaosPlan& plan, const Recording::Injected& fault) {
  YamlNode& entry = chaos.children.at(fault.entry);
  const ChaosEntry& planned = plan.at(fault.entry);
  // An entry with a condition or in an episode has effects on the run even if it does nothing.
  if (planned.at && planned.after.empty() && planned.ends_after.empty() && planned.episode == 0) {
    entry = {};
    return;
  }
  if (entry.find("skip") == nullptr) entry = with(entry, "skip", "[]");
  entry.find("skip")->children.push_back(
      {.kind = YamlNode::Kind::kScalar, .text = std::to_string(fault.firing)});
}

}  // namespace

void omit_faults(Session& session, std::string_view numbers) {
  std::vector<std::size_t> omitted;
  do {
    omitted.push_back(number_in(take_word(numbers), "a fault", session.recording().faults.size()));
  } while (!numbers.empty());
  if (session.recording().scenario->adversary) list_faults_of_adversary(session);
  const Recording& recording = session.recording();
  Reproduction changed = recording.source;
  YamlNode* const chaos = changed.root.find("chaos");
  for (const std::size_t number : omitted) {
    const Recording::Injected& fault = recording.faults[number - 1];
    if (chaos == nullptr || fault.entry >= chaos->children.size())
      throw BadInput(fmt::format("fault {} does not come from the scenario's `chaos`", number));
    omit_from(*chaos, recording.scenario->chaos, fault);
  }
  std::erase_if(chaos->children, [](const YamlNode& entry) { return !entry.is_map(); });
  if (chaos->children.empty()) changed.root = without(std::move(changed.root), "chaos");
  session.change_to(std::move(changed));
  show_verdict(session, "");
}

/// Without a time of its own, the fault follows the present moment at once.
void inject_fault(Session& session, std::string_view entry) {
  const Recording& recording = session.recording();
  const std::string text =
      entry.starts_with('{') ? fmt::format("[{}]", entry) : fmt::format("[{{ {} }}]", entry);
  YamlNode list = tree_of(text, "chaos", *recording.scenario);
  if (list.children.size() != 1 || list.children[0].children.empty())
    throw BadInput("expected a fault, such as `crash: n1, for: 1s`");
  YamlNode& added = list.children[0];
  const bool has_time = std::ranges::any_of(added.children, [&](const YamlNode& key) {
    return list_contains("at, after, gap, episode", key.key) ||
           (key.key == "every" && !added.find("flap"));
  });
  if (!has_time) {
    added.children.insert(added.children.begin(), {.kind = YamlNode::Kind::kScalar,
                                                   .key = "at",
                                                   .text = to_text(session.now() - Time{} + 1_ns)});
  }
  Reproduction changed = recording.source;
  const YamlNode* const chaos = changed.root.find("chaos");
  if (chaos == nullptr || !chaos->is_list()) changed.root = with(changed.root, "chaos", "[]");
  changed.root.find("chaos")->children.push_back(std::move(added));
  session.change_to(std::move(changed));
  show_verdict(session, "");
}

void undo_change(Session& session, std::string_view /*nothing*/) {
  session.undo();
  show_verdict(session, "");
}

void show_verdict(Session& session, std::string_view /*nothing*/) {
  const Recording& recording = session.recording();
  const std::string message = recording.violation ? ": " + shown(recording.violation->message) : "";
  print_wrapped(result_stream(), recording.verdict + message + '\n');
}

void save_scenario(Session& session, std::string_view file) {
  if (file.empty()) throw BadInput("expected the name of a file");
  const Recording& recording = session.recording();
  std::vector<std::string> inputs = inputs_of(*recording.scenario);
  inputs.push_back(installed_or_here(recording.source.file));
  const Output out =
      Outputs(std::move(inputs)).open("save", std::string(file), FileKind::kScenario);
  out.write(document_for(out.is_file() ? out.path() : "", *recording.scenario, recording.source));
  if (!out.is_file()) return;
  session.note_saved(out.path());
  fmt::print(result_stream(), "{} run {}\n", shell_quoted(program_called()),
             shell_quoted(out.path()));
}

}  // namespace seedbed::cli::debugger
