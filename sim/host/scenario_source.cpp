#include "sim/host/scenario_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "sim/base/known_secrets.h"
#include "sim/base/os/platform.h"
#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/swarm_faults.h"
#include "sim/explore/swarm_source.h"
#include "sim/host/format.h"
#include "sim/host/installed.h"
#include "sim/host/partial_build.h"
#include "sim/host/pilot_process.h"
#include "sim/run/plugin.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::host {

std::vector<std::string> ScenarioOptions::arguments() const {
  std::vector<std::string> words;
  for (const std::string& setting : settings) words.insert(words.end(), {"--set", setting});
  if (!mutant.empty()) words.insert(words.end(), {"--mutant", mutant});
  for (const std::string& plugin : plugins) words.insert(words.end(), {"--plugin", plugin});
  if (swarm) words.push_back("--swarm");
  if (like) words.insert(words.end(), {"--like", std::to_string(*like)});
  if (!pilot.empty()) words.insert(words.end(), {"--pilot", pilot});
  for (const std::string& steps : experiments) words.insert(words.end(), {"--experiment", steps});
  if (!after.empty()) words.insert(words.end(), {"--after", after});
  if (!timeout.empty()) words.insert(words.end(), {"--timeout", timeout});
  if (!memory.empty()) words.insert(words.end(), {"--memory", memory});
  if (file.starts_with('-') && file != "-") {
    words.insert(words.end(), {"--", file});
  } else {
    words.insert(words.begin(), file);
  }
  return words;
}

namespace {

std::vector<Setting> parse_settings(const std::vector<std::string>& texts) {
  std::vector<Setting> settings;
  for (const std::string& text : texts) {
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || equals == 0) {
      throw BadInput(fmt::format("--set {}: expected PATH=VALUE, such as network.loss=2%", text));
    }
    settings.push_back({text.substr(0, equals), text.substr(equals + 1)});
  }
  return settings;
}

void use_mutant(Scenario& scenario, const std::string& name) {
  std::vector<std::string_view> known;
  for (const MutantInfo& mutant : scenario.protocol->mutants) known.push_back(mutant.name);
  if (std::find(known.begin(), known.end(), name) == known.end()) {
    const std::string_view near = nearest(name, known);
    throw BadInput(fmt::format("--mutant: {} has no mutant '{}'; {}", scenario.protocol->name, name,
                               near.empty()
                                   ? fmt::format("expected one of: {}", fmt::join(known, ", "))
                                   : fmt::format("did you mean '{}'?", near)));
  }
  scenario.mutant = name;
}

}  // namespace

ScenarioSource::ScenarioSource(ScenarioOptions options)
    : options_(std::move(options)), path_(installed_or_here(options_.file)) {
  FileText file = read_text_file(path_ == "-" ? "/dev/stdin" : path_, kMostBytes);
  if (!file.error.empty() && find_protocol(path_) != nullptr) {
    throw BadInput(fmt::format(
        "{0}: expected a scenario file, but this is a protocol; `seedbed list scenarios {0}` lists "
        "its examples",
        path_));
  }
  if (!file.error.empty()) throw BadInput(fmt::format("{}: {}", path_, file.error));
  text_ = std::move(file.text);
  Errors errors({path_});
  std::optional<YamlNode> root = parse_yaml(text_, 0, "", errors);
  if (!root || !root->is_map() || !errors.none()) return;
  parsed_ = std::make_shared<YamlNode>(*root);
  for_swarms_ = std::make_shared<detail::SwarmSource>(path_, std::move(*root));
}

std::vector<Setting> ScenarioSource::pinned() const { return parse_settings(options_.settings); }

bool ScenarioSource::pins_faults() const {
  return std::ranges::any_of(options_.settings,
                             [](const std::string& text) { return text.starts_with("chaos"); });
}

/// A swarm leaves out what the scenario rejects, but the user has asked for these faults.
void ScenarioSource::check_experiments(const Scenario& scenario) const {
  if (pins_faults()) throw BadInput("--experiment cannot be combined with --set chaos");
  SwarmExperiments drawn;
  const detail::RuntimeSearch& search = detail::runtime_search(scenario);
  const std::uint64_t seed = search.seed_of_settings(options_.experiments, 0);
  if (!search.draw_experiments(scenario, nullptr, seed, {}, options_.experiments, drawn)) {
    throw BadInput("--experiment requires `protocol: servers`");
  }
  const Setting settings[] = {{"chaos", fmt::format("[{}]", fmt::join(drawn.entries, ", "))},
                              {"progress", "off"},
                              {"about", "Only the faults are read."}};
  const ReadResult read = for_swarms_->read(pinned(), settings);
  if (!read.scenario) throw BadInput("--experiment: " + read.errors.front().message);
}

std::unique_ptr<detail::ExperimentJournal> ScenarioSource::journal(const Scenario& scenario,
                                                                   Shard shard) const {
  if (pins_faults() || options_.like || !options_.experiments.empty()) return nullptr;
  const detail::RuntimeSearch& search = detail::runtime_search(scenario);
  return search.make_journal(scenario, pilot(scenario).pilot.get(), shard);
}

const PilotOutcome& ScenarioSource::pilot(const Scenario& scenario, Listener* listener) const {
  if (pilot_) return *pilot_;
  if (!options_.experiments.empty()) check_experiments(scenario);
  if (pins_faults() || !options_.experiments.empty()) return pilot_.emplace();
  Listener silent;
  return pilot_.emplace(pilot_of(scenario, options_, listener != nullptr ? *listener : silent));
}

ScenarioSource::Swarmed ScenarioSource::swarm(const Scenario& scenario, std::uint64_t seed,
                                              const std::vector<std::string>& experiments) const {
  SEEDBED_ASSERT(for_swarms_ != nullptr, "a file that has been read is a map");
  const std::vector<Setting> own = pinned();
  auto [draw, read] = for_swarms_->read(own, [&](const auto& objection) {
    return draw_swarm(scenario, options_.like.value_or(seed), own, objection,
                      pilot(scenario).pilot.get(), experiments);
  });
  std::shared_ptr<Scenario> swarmed = scenario_in(std::move(read));
  swarmed->world.seed = seed;
  return {std::move(draw), std::move(swarmed)};
}

void note_rejected(const SwarmDraw& draw, Listener& listener) {
  for (const auto& [setting, reason] : draw.rejected) {
    listener.note(
        fmt::format("note: --swarm did not set {}={}: {}", setting.path, setting.value, reason));
  }
}

std::shared_ptr<Scenario> ScenarioSource::read(std::span<const Setting> more) const {
  std::vector<Setting> settings = pinned();
  settings.insert(settings.end(), more.begin(), more.end());
  return scenario_in(parsed_ ? read_parsed_scenario(path_, *parsed_, settings)
                             : read_scenario(path_, text_, settings));
}

std::shared_ptr<Scenario> ScenarioSource::scenario_in(ReadResult read) const {
  if (!read.scenario) {
    std::string text;
    for (const ScenarioError& error : read.errors) {
      text += (text.empty() ? "" : "\n") + error.text();
    }
    throw BadInput(detail::without_secrets(text) + partial_build_note(read.errors));
  }
  auto scenario = std::make_shared<Scenario>(std::move(*read.scenario));
  if (options_.seed) scenario->world.seed = *options_.seed;
  if (!options_.mutant.empty()) use_mutant(*scenario, options_.mutant);
  return scenario;
}

YamlNode ScenarioSource::tree(std::span<const Setting> more) const {
  std::vector<Setting> settings = parse_settings(options_.settings);
  settings.insert(settings.end(), more.begin(), more.end());
  if (!options_.mutant.empty()) settings.push_back({"mutant", text_to_line(options_.mutant)});
  Errors errors(names_of_sources(options_.file, settings));
  std::optional<YamlNode> root = parse_yaml(text_, 0, "", errors);
  if (!root) throw BadInput(options_.file + ": not a valid scenario");
  apply_settings(settings, *root, errors);
  return std::move(*root);
}

void note_warnings(const Scenario& scenario, Listener& listener) {
  for (const std::string& warning : scenario.warnings) listener.note("warning: " + warning);
}

void load_plugins(const std::vector<std::string>& paths) {
  for (const std::string& path : paths) {
    const std::string wrong = load_plugin(path);
    if (!wrong.empty()) throw BadInput(fmt::format("--plugin {}: {}", path, wrong));
  }
}

std::shared_ptr<const Scenario> load_scenario(const ScenarioOptions& options, Listener& listener,
                                              std::vector<std::string>* drawn) {
  load_plugins(options.plugins);
  const ScenarioSource source(options);
  const std::shared_ptr<const Scenario> scenario = source.read();
  if (!options.swarm) return scenario;
  source.pilot(*scenario, &listener);
  const auto [draw, swarmed] = source.swarm(*scenario, scenario->world.seed);
  note_rejected(draw, listener);
  const std::vector<Setting>& settings = draw.settings;
  for (const Setting& s : settings) {
    if (drawn != nullptr) drawn->push_back(s.path + "=" + s.value);
  }
  return swarmed;
}

std::string program_called() {
  const char* called = std::getenv("SEEDBED_CALLED");  // tools/seedbed says it of itself
  return called != nullptr ? called : os::invocation_name();
}

static std::string command_for(const std::string& program, const ScenarioOptions& options,
                               std::vector<std::string> more) {
  std::vector<std::string> words = options.arguments();
  // What comes after "--" is no option.
  words.insert(std::find(words.begin(), words.end(), "--"), more.begin(), more.end());
  std::string text = program;
  for (const std::string& word : words) text += " " + shell_quoted(word);
  return text;
}

std::string repeat_command(const ScenarioOptions& options, std::uint64_t seed,
                           std::string_view command) {
  return command_for(fmt::format("{} {}", shell_quoted(program_called()), command), options,
                     {"--seed", std::to_string(seed)});
}

std::string verify_command(const ScenarioOptions& options, std::uint64_t seed) {
  return command_for(shell_quoted(program_called()) + " verify", options,
                     {"--seeds", std::to_string(seed)});
}

std::string like_command(ScenarioOptions options, std::uint64_t seed) {
  options.like = seed;
  options.pilot.clear();  // A sweep records its own.
  return command_for(shell_quoted(program_called()) + " sweep", options, {});
}

std::string debug_command(const ScenarioOptions& options, std::uint64_t seed, std::uint64_t event) {
  const std::filesystem::path program = os::program_path();
  const std::string near = std::filesystem::proximate(program).string();
  return command_for("gdb -q -ex run --args " +
                         shell_quoted(near.starts_with("..") ? program.string() : near) + " run",
                     options,
                     {"--seed", std::to_string(seed), "--break-at", std::to_string(event)});
}

}  // namespace seedbed::host
