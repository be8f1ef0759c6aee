// Tries each YAML example of the manual that is no file of a worked example. Most are only a part
// of a scenario, so they are added to each of a few small ones, of which one must accept them.
#include <gtest/gtest.h>
#include <yaml-cpp/yaml.h>

#include <filesystem>
#include <fstream>

#include "tests/cli/command_line.h"
#include "tests/pages/page.h"
#include "tests/support/scenarios.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

constexpr const char* kBases[] = {
    "{}",
    "{ protocol: raft, nodes: 5, duration: 20s, workload: { kind: kv, rate: 20/s } }",
    "{ protocol: paxos, nodes: 5, duration: 5s, workload: { kind: kv, rate: 20/s } }",
    "{ protocol: saga, nodes: 5, duration: 5s }",
    "{ protocol: services, nodes: 4, duration: 5s }",
    "{ protocol: percolator, plugin: design.so, duration: 4s }",
    R"({ protocol: servers, nodes: 3, duration: 30s, workload: { kind: kv },
         with: { command: sleep infinity, client: sleep infinity } })",
    R"({ protocol: servers, workload: { kind: commands, command: sleep 1 },
         groups: [{ name: api, command: sleep infinity }, { name: payments, like: stub }] })",
    "{ protocol: servers, workload: { kind: commands, command: sleep 1 } }"};

constexpr const char* kComposeFile = R"(services:
  api: { image: api, privileged: false }
  worker: { image: worker, command: sleep infinity }
  db: { image: postgres }
  traefik: { image: traefik }
)";

std::vector<std::string> yaml_examples_of(const std::string& page) {
  const std::string text = slurp(source_dir() + "/" + page), fence = "\n```yaml\n";
  std::vector<std::string> examples;
  for (std::size_t at = text.find(fence); at != text.npos; at = text.find(fence, at)) {
    at += fence.size();
    examples.push_back(text.substr(at, text.find("```", at) - at));
  }
  return examples;
}

std::vector<std::string> pages_with_yaml() {
  std::vector<std::string> pages = pages_in(source_dir());
  // These two quote files that the commands on the same page run.
  std::erase(pages, "tools/guides/actions.md");
  std::erase(pages, "tools/guides/application-tutorial.md");
  std::erase_if(pages, [](const std::string& page) { return yaml_examples_of(page).empty(); });
  return pages;
}

YAML::Node added_to(const char* base, const std::string& example) {
  YAML::Node scenario = YAML::Load(base);
  for (const auto& entry : YAML::Load(example)) {
    if (entry.first.Scalar() != "with") scenario[entry.first.Scalar()] = entry.second;
    else
      for (const auto& key : entry.second) scenario["with"][key.first.Scalar()] = key.second;
  }
  return scenario;
}

class YamlExamples : public ::testing::TestWithParam<std::string> {
 protected:
  YamlExamples() {
    std::filesystem::create_directory(folder_ / "tests");
    std::ofstream(folder_ / "tests/parallel_driver_a.sh") << "#!/bin/sh\n";
    std::filesystem::permissions(folder_ / "tests/parallel_driver_a.sh",
                                 std::filesystem::perms::owner_all);
    const std::filesystem::path build = std::filesystem::path(binary()).parent_path().parent_path();
    std::filesystem::create_symlink(build / "tests/examples/libpercolator_example.so",
                                    folder_ / "design.so");
    std::ofstream(folder_ / "schema.sql") << "";
    std::ofstream(folder_ / "compose.yaml") << kComposeFile;
  }

  /// The real programs of an example are the reader's own, so only a model can also be run.
  Outcome try_out(const YAML::Node& scenario) const {
    std::ofstream(folder_ / "example.yaml") << scenario << '\n';
    const auto protocol = scenario["protocol"].as<std::string>("");
    const char* const verb = protocol == "servers" || protocol == "maelstrom" ? "validate" : "run";
    return shell("cd '" + folder_ / "." + "' && '" + binary() + "' " + verb + " example.yaml");
  }

  TemporaryFolder folder_;
};

TEST_P(YamlExamples, AreAccepted) {
  constexpr int kBadInput = 2;
  for (const std::string& example : yaml_examples_of(GetParam())) {
    Outcome outcome;
    std::string errors;
    for (const char* const base : kBases) {
      outcome = try_out(added_to(base, example));
      errors += outcome.out + outcome.err;
      if (outcome.code != kBadInput) break;
    }
    // An example that plants a bug may fail.
    const bool may_fail = example.contains("mutant:");
    EXPECT_TRUE(outcome.code == 0 || (may_fail && outcome.code == 1)) << example << errors;
  }
}

INSTANTIATE_TEST_SUITE_P(Manual, YamlExamples, ::testing::ValuesIn(pages_with_yaml()),
                         [](const auto& tested) { return test_name(tested.param); });

}  // namespace
}  // namespace seedbed::testing
