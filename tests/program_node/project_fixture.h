// Runs scenarios of real programs from a temporary project folder.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class InProject : public ::testing::Test {
 protected:
  static constexpr auto kOneNode = "nodes: 1\nduration: 3s\n";

  void SetUp() override { SEEDBED_NEEDS("python3"); }

  std::string path(const std::string& name) const { return folder_ / ("project/" + name); }
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    std::ofstream(path(name)) << text;
    if (!text.starts_with("#!")) return;
    std::filesystem::permissions(path(name), std::filesystem::perms::owner_all);
  }
  /// Returns the text of probes/NAME.py.
  static std::string probe_text(const std::string& name) {
    return slurp(source_dir() + "/tests/program_node/probes/" + name + ".py");
  }
  /// Writes s.yaml for servers without clients.
  void write_scenario(const std::string& with, const std::string& rest = kOneNode) const {
    write("s.yaml", "protocol: servers\nwith: { " + with + " }\nsettle: 0s\n" + rest);
  }
  /// Returns the logs and the result of a run, with single spaces between all words.
  std::string run(const std::string& with, const std::string& rest = kOneNode) const {
    write_scenario(with, rest);
    return unwrapped(seedbed("run '" + path("s.yaml") + "' --log-stderr"));
  }
  /// The same for a server that runs this shell script and then sleeps.
  std::string run_script(const std::string& script, const std::string& with = "",
                         const std::string& rest = kOneNode) const {
    write("start.sh", script + "\nexec sleep 999\n");
    return run("command: sh start.sh" + (with.empty() ? "" : ", " + with), rest);
  }
  static std::string unwrapped(const Outcome& outcome) {
    std::istringstream words(outcome.err + outcome.out);
    std::string text;
    for (std::string word; words >> word;) text += word + " ";
    return text;
  }

  TemporaryFolder folder_;
};

}  // namespace seedbed::testing
