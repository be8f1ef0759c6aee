// A fixture for tests that write a small application into a folder and run it.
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

class ApplicationTest : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(folder_ / name).parent_path());
    std::ofstream(folder_ / name) << text;
  }
  /// Writes a shell script to tests/.
  void command(const std::string& name, const std::string& script) const {
    write("tests/" + name, "#!/bin/sh\n" + script + "\n");
  }
  /// The keys of a scenario whose test commands call no service, which would otherwise be unknown.
  static constexpr const char* kCallsNothing = "about: No service is called.\nprogress: off\n";
  void scenario(const std::string& text) const { write("app.yaml", "protocol: servers\n" + text); }

  /// Returns the exit code, and all output as words with single spaces.
  Outcome call(const std::string& verb, const std::string& options = "") const {
    Outcome outcome = seedbed(verb + " " + folder_ / "app.yaml" + " " + options);
    std::istringstream words(outcome.out + outcome.err);
    outcome.out.clear();
    for (std::string word; words >> word;) outcome.out += word + " ";
    return outcome;
  }
  Outcome run(const std::string& options = "") const {
    std::filesystem::remove_all(folder_ / "logs");
    return call("run", "--verbose --logs " + folder_ / "logs" + " " + options);
  }
  std::string log(const std::string& node) const {
    return slurp(folder_ / ("logs/" + node + ".log"));
  }
  /// The simulated second of the first line of the node's log with this text, or -1.
  double time_of(const std::string& node, const std::string& text, bool is_last = false) const {
    std::istringstream lines(log(node));
    double time = -1;
    for (std::string line; (time < 0 || is_last) && std::getline(lines, line);) {
      if (line.find(text) != line.npos) time = std::stod(line);
    }
    return time;
  }

  TemporaryFolder folder_;
};

MATCHER_P2(Ends, code, text, "exits with " + std::to_string(code) + " and prints " + text) {
  *result_listener << "it exits with " << arg.code << " and prints: " << arg.out;
  return arg.code == code && arg.out.find(text) != std::string::npos;
}

}  // namespace seedbed::testing
