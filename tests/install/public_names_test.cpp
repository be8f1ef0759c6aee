// Every public name is declared by the public headers and appears in the API reference.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>
#include <string>

#include "sim/public/protocol.h"
#include "sim/public/run.h"
#include "sim/public/testing.h"
#include "tests/cli/command_line.h"

namespace seedbed::testing {
namespace {

// Removing one of these names from the headers is a compile error here.
#define SEEDBED_PUBLIC_NAMES(name)                                                                \
  name(Process) name(Mutant) name(Context) name(Envelope) name(Recovered) name(NodeId) name(Time) \
      name(Duration) name(Rng) name(Protocol) name(Parameter) name(make_process) name(kPluginAbi) \
          name(make_watch) name(Servers) name(Report) name(PerNode) name(Measure) name(ServerSet) \
              name(FlatMap) name(SharedLog) name(read_scenario) name(read_scenario_file)          \
                  name(Scenario) name(Setting) name(swarm_settings) name(add_protocol)            \
                      name(find_protocol) name(Run) name(World) name(judge) name(Result)          \
                          name(CheckResult) name(Verdict) name(Violation) name(open_scenario)     \
                              name(inject) name(Simulation) name(holds) name(catches) name(Tries)
namespace names {
#define SEEDBED_USING(name) using seedbed::name;
SEEDBED_PUBLIC_NAMES(SEEDBED_USING)
}  // namespace names

TEST(PublicNames, AreInTheReference) {
  const std::string page = slurp(source_dir() + "/tools/guides/api.md");
#define SEEDBED_EXPECT_LISTED(name) \
  EXPECT_TRUE(std::regex_search(page, std::regex("`[^`\\n]*\\b" #name "\\b[^`\\n]*`"))) << #name;
  SEEDBED_PUBLIC_NAMES(SEEDBED_EXPECT_LISTED)
}

}  // namespace
}  // namespace seedbed::testing
