// Compares a page's abridged output with that of real programs, which depends on the machine.
#pragma once

#include <gmock/gmock.h>

#include <regex>
#include <sstream>
#include <string>

#include "tests/cli/command_line.h"
#include "tests/pages/page.h"

namespace seedbed::testing {

/// A block of the language `console` shows only some lines of its commands' output.
inline bool has_abridged_output(const std::string& page) {
  return page.find("\n```console\n") != page.npos;
}

/// Other tests run these scenarios, because their output depends on the servers' versions.
inline bool needs_a_server(const Command& command) {
  return command.text.find("scenarios/servers/") != std::string::npos ||
         command.text.starts_with("tools/seedbed hunt") ||
         command.text.find("etcd-small.yaml") != std::string::npos ||
         command.text.find("myshop") != std::string::npos;
}

/// Ignores numbers, and the line breaks that depend on them.
inline void expect_lines_of(const Command& command, const Outcome& outcome) {
  const auto words_of = [](const std::string& text) {
    return std::regex_replace(text, std::regex(R"([\d\s.,]|nil)"), "");
  };
  const std::string printed = outcome.out + outcome.err;
  std::istringstream shown(command.output.value_or(""));
  for (std::string line; std::getline(shown, line);) {
    EXPECT_THAT(words_of(printed), ::testing::HasSubstr(words_of(line))) << printed;
  }
}

}  // namespace seedbed::testing
