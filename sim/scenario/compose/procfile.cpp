// A Procfile: each line `name: command` is a service that runs the host's programs in /app.
#include <algorithm>
#include <sstream>

#include "sim/scenario/compose/translation.h"

namespace seedbed::compose {

void translate_procfile(std::string_view text, Errors& errors, Translation& t) {
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  constexpr int kPort = 5000;  // Every service has its own machine, so they need not differ.
  Variables commands;
  std::istringstream lines{std::string(text)};
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line.erase(line.find_last_not_of(" \t\r") + 1).erase(0, line.find_first_not_of(" \t"));
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t colon = std::min(line.find_first_not_of(kLetters), line.size());
    const std::string name = line.substr(0, colon);
    if (name.empty() || line[colon] != ':' || colon + 1 == line.size()) {
      errors.add({number}, "", "expected `name: command`, got " + in_quotes(line));
    } else if (value_in(commands, name)) {
      errors.add({number}, name, "the process is defined twice");
    } else {
      define(commands, name, line.substr(line.find_first_not_of(" \t", colon + 1)));
    }
  }
  Variables environment = t.dot_env;
  if (!value_in(environment, "PORT")) define(environment, "PORT", std::to_string(kPort));
  for (const auto& [name, command] : commands) {
    YamlNode& group = t.project.groups.children.emplace_back();
    put(group, "name", node_of(t.group_name(name)));
    put(group, "image", node_of("host"));
    put(group, "command", node_of(std::vector<std::string>{"/bin/sh", "-c", command}));
    put(group, "env", node_of(environment));
    put(group, "workdir", node_of("/app"));
    put(group, "mounts", node_of(Variables{{"/app", t.folder}}));
    // As on Heroku, the release command must succeed before the other processes start.
    if (name != "release" && value_in(commands, "release")) {
      put(group, "depends_on", node_of(Variables{{"release", "service_completed_successfully"}}));
    }
    if (name == "release") put(group, "restart", node_of("no"));
    if (name == "web" && !value_in(t.dot_env, "PORT")) t.project.ports.emplace(name, kPort);
  }
}

}  // namespace seedbed::compose
