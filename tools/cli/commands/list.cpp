// seedbed list WHAT: protocols, mutants, faults, checks, workloads, scenarios or topics; which of
// these there are without WHAT.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "tools/cli/common/command.h"
#include "tools/cli/help/catalogue.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct ListOptions {
  std::string what;
  std::string of;  // A protocol, or a folder of scenarios.
  bool json = false;
  std::vector<std::string> plugins;
};

/// Returns the protocol that a thing belongs to, or the folder of a scenario.
std::string group_of(const NamedThing& thing) {
  constexpr std::string_view kTop = "scenarios/";
  if (!thing.name.starts_with(kTop)) return thing.protocol;
  return thing.name.substr(kTop.size(), thing.name.find('/', kTop.size()) - kTop.size());
}

void keep_group(const ListOptions& options, std::vector<NamedThing>& things) {
  std::set<std::string> groups;
  for (const NamedThing& thing : things) groups.insert(group_of(thing));
  groups.erase("");
  if (groups.empty()) throw BadInput(fmt::format("list {} takes no further name", options.what));
  if (!groups.contains(options.of)) {
    throw BadInput(fmt::format("there are no {} of '{}'; expected one of: {}", options.what,
                               shown(options.of), fmt::join(groups, ", ")));
  }
  // What belongs to no protocol is common to all.
  std::erase_if(things, [&](const NamedThing& thing) {
    return !group_of(thing).empty() && group_of(thing) != options.of;
  });
}

void print_folders(const std::vector<NamedThing>& scenarios) {
  std::map<std::string, std::size_t> counts;
  for (const NamedThing& scenario : scenarios) ++counts[group_of(scenario)];
  for (const auto& [folder, count] : counts)
    fmt::print(result_stream(), "{:5}  {}\n", count, shown(folder));
  fmt::print(result_stream(),
             "`seedbed list scenarios FOLDER` describes the scenarios of one folder.\n");
}

}  // namespace

static int list(const ListOptions& options) {
  load_plugins(options.plugins);
  std::vector<NamedThing> things = catalogue(options.what);
  if (!options.of.empty()) keep_group(options, things);
  if (options.json) {
    auto array = nlohmann::ordered_json::array();
    for (const NamedThing& t : things) {
      nlohmann::ordered_json item{{"name", t.name}, {"about", t.about}};
      if (!t.source.empty()) item["source"] = t.source;
      if (!t.protocol.empty()) item["protocol"] = t.protocol;
      if (!t.dies_by.empty()) item["dies_by"] = t.dies_by;
      if (!t.also.empty()) item["also"] = t.also;
      if (!t.scenario.empty()) item["scenario"] = t.scenario;
      if (!t.vary.empty()) item["vary"] = t.vary;
      if (!t.shows.empty()) item["shows"] = t.shows;
      array.push_back(std::move(item));
    }
    fmt::print(result_stream(), "{}\n", array.dump(2));
    return kAsExpected;
  }
  // Scripts rely on the complete list.
  if (options.what == "scenarios" && options.of.empty() && screen_width(result_stream()) > 0) {
    print_folders(things);
    return kAsExpected;
  }
  std::size_t width = 0;
  for (const NamedThing& t : things) width = std::max(width, t.name.size());
  std::string text;
  for (const NamedThing& t : things) {
    text += fmt::format("{}  {}{}\n", styled(Style::kBold, fmt::format("{:<{}}", t.name, width)),
                        t.about,
                        t.also.empty() ? "" : fmt::format(" Also: {}.", fmt::join(t.also, ", ")));
  }
  print_wrapped(result_stream(), text);
  return kAsExpected;
}

void add_list_command(CLI::App& app, int& exit_code) {
  const std::string kinds = "protocols, mutants, faults, checks, workloads, scenarios or topics";
  auto [command, options] = add_command(app, "list", "List " + kinds, list, exit_code);
  command->add_option("what", options.what, kinds + " (default: list these categories)");
  command->add_option("of", options.of, "only those of this protocol, or folder of scenarios");
  command->add_flag("--json", options.json, "print a JSON array");
  add_plugins(*command, options.plugins);
}

}  // namespace seedbed::cli
