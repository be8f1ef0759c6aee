// A Procfile: each line `name: command` is a service that runs the host's programs in /app.
#include <algorithm>
#include <sstream>

#include "sim/programs/servers/compose/outside_values.h"
#include "sim/programs/servers/compose/translation.h"
#include "sim/scenario/keys/shell_command.h"

namespace seedbed::compose {

void translate_procfile(std::string_view text, Translation& t) {
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  constexpr int kPort = 5000;  // Every service has its own machine, so they need not differ.
  auto& [errors, context, commands] = *t.project.document;
  commands.kind = YamlNode::Kind::kMap;
  std::istringstream lines{with_line_feeds(text)};
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line.erase(line.find_last_not_of(" \t\r") + 1).erase(0, line.find_first_not_of(" \t"));
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t colon = std::min(line.find_first_not_of(kLetters), line.size());
    const std::string name = line.substr(0, colon);
    if (name.empty() || line[colon] != ':' || colon + 1 == line.size()) {
      errors.add({number}, "", "expected `name: command`, got " + in_quotes(line));
    } else if (commands.find(name) != nullptr) {
      errors.add({number}, name, "the process is defined twice");
    } else {
      commands.children.push_back({.key = name,
                                   .key_place = {number},
                                   .text = line.substr(line.find_first_not_of(" \t", colon + 1)),
                                   .place = {number}});
    }
  }
  Variables environment = t.dot_env;
  for (auto& [path, file] : outside_values().files) file.is_passed_on = true;
  if (!environment.value_of("PORT")) environment.define("PORT", std::to_string(kPort));
  for (const Cursor& entry : entries_of(Cursor(commands, context))) {
    const std::string& name = entry.node().key;
    servers::ServiceDraft& draft = t.add_service(entry);
    draft.container = {.image = std::string(servers::Container::kHost),
                       .command = {{"/bin/sh", "-c", with_final_exec(entry.node().text)}},
                       .root = {.mounts = {{.target = "/app", .source = canonical(t.folder)}}}};
    draft.service.env = environment.text_map();
    draft.service.workdir = keep_command({"/app"});
    // As on Heroku, the release command must succeed before the other processes start.
    if (name == "release") {
      draft.service.restart = servers::RestartPolicy::kNo;
      draft.given("restart", entry);
    } else if (commands.find("release") != nullptr) {
      draft.service.depends_on = {{"release", servers::Dependency::Condition::kCompleted}};
    }
    if (name == "web" && !t.dot_env.value_of("PORT")) t.project.ports.emplace(name, kPort);
  }
}

}  // namespace seedbed::compose
