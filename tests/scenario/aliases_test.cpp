// Standard names: the table is consistent, and both spellings of a key mean the same everywhere.
#include "sim/scenario/forms/aliases.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/explore/swarm.h"
#include "sim/scenario/keys/draft.h"
#include "tests/scenario/support.h"

namespace seedbed {
namespace {

using namespace testing_scenario;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

/// Collects the fields of `shape` in `wanted`, a scope that does not pass through an alias.
void collect_fields(const Shape& shape, const std::string& scope, std::string_view wanted,
                    std::vector<const FieldShape*>& found) {
  const auto visit = [&](const std::vector<FieldShape>& fields) {
    for (const FieldShape& field : fields) {
      if (scope == wanted) found.push_back(&field);
      collect_fields(field.shape, path_of_key(scope, field.name), wanted, found);
    }
  };
  visit(shape.fields);
  for (const ShapeCase& c : shape.cases) visit(c.fields);
  for (const Shape& part : shape.parts) collect_fields(part, scope, wanted, found);
}

TEST(Aliases, EachKeyAliasNamesAKeyAndCollidesWithNone) {
  const Shape scenario = scenario_shape();
  for (const KeyAlias& alias : key_aliases()) {
    std::vector<const FieldShape*> fields;
    collect_fields(scenario, "", alias.scope, fields);
    std::erase_if(fields, [&](const FieldShape* field) { return field->name != alias.standard; });
    EXPECT_FALSE(fields.empty()) << alias.scope << " has no key " << alias.released;
    for (const FieldShape* field : fields) {
      EXPECT_EQ(field->released, alias.released) << alias.standard << " is already a key";
    }
  }
}

TEST(Aliases, NoProtocolUsesAParameterNameTwice) {
  for (const Protocol* protocol : all_protocols()) {
    std::set<std::string_view> seen;
    for (const Parameter& p : protocol->parameters) {
      EXPECT_TRUE(seen.insert(p.name).second) << protocol->name << " " << p.name;
      EXPECT_TRUE(p.standard_name.empty() || seen.insert(p.standard_name).second)
          << protocol->name << " " << p.standard_name;
    }
  }
}

TEST(Aliases, ACopyOfAProtocolKeepsItsParameterNames) {
  static Protocol copy = *find_protocol("event_log");
  copy.name = "copy_of_event_log";
  ASSERT_TRUE(add_protocol(copy));
  EXPECT_EQ(Aliases(copy.name).path("with.min_insync_replicas", Spelling::kReleased),
            "with.in_sync");
}

TEST(Aliases, NoNameAppearsTwiceInAScope) {
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const KeyAlias& alias : key_aliases()) {
    EXPECT_TRUE(seen.emplace(alias.scope, alias.released).second) << alias.released;
    EXPECT_TRUE(seen.emplace(alias.scope, alias.standard).second) << alias.standard;
  }
}

TEST(Aliases, ConvertPathsByScope) {
  const auto released = [](std::string_view protocol, std::string_view path) {
    return Aliases(protocol).path(path, Spelling::kReleased);
  };
  EXPECT_EQ(released("services", "with.target_utilization"), "with.use");
  EXPECT_EQ(released("raft", "with.target_utilization"), "with.target_utilization");
  EXPECT_EQ(released("", "workload.services[1].service_time.exponential"),
            "workload.services[1].takes.exponential");
  EXPECT_EQ(released("", "chaos.0.one_of[2].byzantine"), "chaos.0.one_of[2].betray");
  EXPECT_EQ(released("", "network.byzantine"), "network.byzantine");
  EXPECT_EQ(released("", "a..[]"), "a..[]");
}

/// Returns the heartbeat interval of a Raft scenario in milliseconds.
std::int64_t raft_heartbeat_ms(std::string_view text, const std::vector<Setting>& settings = {}) {
  const ReadResult result = read(text, settings);
  EXPECT_EQ(lines_of(result), "");
  if (!result.scenario) return -1;
  const auto& parameters = result.scenario->protocol->parameters;
  const auto i = std::ranges::find(parameters, "heartbeat", &Parameter::name) - parameters.begin();
  return result.scenario->parameters[static_cast<std::size_t>(i)].lo / 1'000'000;
}

TEST(Aliases, ASettingOverridesTheOtherSpelling) {
  const std::string standard = raft("with: { heartbeat_interval: 20ms }");
  const std::string released = raft("with: { heartbeat: 20ms }");
  EXPECT_EQ(raft_heartbeat_ms(standard), 20);
  EXPECT_EQ(raft_heartbeat_ms(standard, {{"with.heartbeat", "30ms"}}), 30);
  EXPECT_EQ(raft_heartbeat_ms(released, {{"with.heartbeat_interval", "30ms"}}), 30);
  EXPECT_EQ(raft_heartbeat_ms(released, {{"with", "{ heartbeat_interval: 30ms }"}}), 30);
  EXPECT_EQ(raft_heartbeat_ms("protocol: swim\nwith: { heartbeat_interval: 20ms }",
                              {{"protocol", "raft"}}),
            20);
}

TEST(Aliases, BothSpellingsInOneMapAreAnError) {
  for (const char* lines : {"with: { heartbeat: 20ms, heartbeat_interval: 30ms }",
                            "with: { heartbeat_interval: 30ms, heartbeat: 20ms }"}) {
    EXPECT_THAT(errors_of(raft(lines)), HasSubstr("'heartbeat_interval' and 'heartbeat' are two"));
  }
  for (const char* lines :
       {"swarm: [{ set: { with.batch: 1ms, with.batch_delay: 2ms } }]",
        "compare: { vary: { with.batch: [1ms], with.batch_delay: [2ms] } }",
        "compare: { vary: { a: { b: { with.batch: 1ms, with.batch_delay: 2ms } } } }"}) {
    EXPECT_THAT(errors_of(raft(lines)), HasSubstr("'with.batch_delay' and 'with.batch' are two"));
  }
}

TEST(Aliases, ErrorsQuoteTheSpellingThatWasWritten) {
  EXPECT_THAT(errors_of(raft("with: { heartbeat_interval: x }")),
              HasSubstr(": with.heartbeat_interval: "));
  EXPECT_THAT(errors_of(raft("with: { heartbeat: x }")), HasSubstr(": with.heartbeat: "));
  EXPECT_THAT(errors_of(raft("with: { batch_delay: 1ms }"), {{"with.batch", "x"}}),
              AllOf(HasSubstr("--set with.batch: "), Not(HasSubstr("batch_delay"))));
  EXPECT_THAT(errors_of("protocol: pbft\nchaos: [{ at: 1s, byzantine: n1, by: 2s, crash: n2 }]"),
              AllOf(HasSubstr("'byzantine'"), Not(HasSubstr("betray"))));
}

TEST(Aliases, SuggestionsOfferTheStandardName) {
  EXPECT_THAT(errors_of(raft("with: { heartbeet: 1ms }")), HasSubstr("'heartbeat_interval'?"));
  EXPECT_THAT(errors_of(raft("with: { batch_dely: 1ms }")), HasSubstr("'batch_delay'?"));
  EXPECT_THAT(errors_of(raft("chaos: [{ at: 1s, betrey: n1 }]")), HasSubstr("'byzantine'?"));
}

std::string pbft_with_fault(std::string_view fault) {
  return fmt::format(
      "protocol: pbft\nnodes: 4\nworkload: {{ kind: kv }}\n"
      "chaos: [{{ at: 1s, {0}: n1 }}, {{ at: 2s, one_of: [{{ {0}: n1 }}] }}]\n"
      "check: [{{ name: attacked, sometimes: fault {0} }}]\n"
      "swarm: [{{ chance: 50%, chaos: [{{ at: 3s, {0}: n2 }}], without: [{0}] }}]\n",
      fault);
}

std::string swarm_draw_text(const Scenario& scenario, std::uint64_t seed,
                            const std::vector<Setting>& pinned = {}) {
  std::string text;
  for (const Setting& setting : draw_swarm(scenario, seed, pinned, nullptr).settings) {
    text += fmt::format("{}={}\n", setting.path, setting.value);
  }
  return text;
}

TEST(Aliases, AFaultKeepsItsRandomStream) {
  const ReadResult standard = read(pbft_with_fault("byzantine"));
  const ReadResult released = read(pbft_with_fault("betray"));
  ASSERT_EQ(lines_of(standard) + lines_of(released), "");
  for (std::size_t i = 0; i < 2; ++i) {
    EXPECT_EQ(standard.scenario->chaos[i].stream, released.scenario->chaos[i].stream);
  }
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    EXPECT_EQ(swarm_draw_text(*standard.scenario, seed), swarm_draw_text(*released.scenario, seed));
  }
}

TEST(Aliases, TheSwarmRespectsAPinInEitherSpelling) {
  const Scenario plain = *read(raft("")).scenario;
  const Scenario excluded =
      *read(raft("swarm: [{ chance: 100%, without: [with.batch_delay] }]")).scenario;
  const Scenario fixed =
      *read(raft("swarm: [{ chance: 100%, set: { with.batch_delay: 7ms } }]")).scenario;
  std::string unpinned;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    unpinned += swarm_draw_text(plain, seed);
    const auto no_batch = Not(HasSubstr("with.batch"));
    EXPECT_THAT(swarm_draw_text(plain, seed, {{"with.batch_delay", "1ms"}}), no_batch);
    EXPECT_THAT(swarm_draw_text(fixed, seed, {{"with.batch", "1ms"}}), no_batch);
    EXPECT_THAT(swarm_draw_text(excluded, seed), no_batch);
    const std::string text = swarm_draw_text(fixed, seed);
    EXPECT_EQ(text.find("with.batch=7ms"), text.rfind("with.batch")) << text;
  }
  EXPECT_THAT(unpinned, HasSubstr("with.batch="));
}

TEST(Aliases, AShrunkScenarioHasStandardNames) {
  Errors errors({"test.yaml"});
  YamlNode root = *parse_yaml(pbft_with_fault("betray") + "with: { beat: 50ms }\n", 0, "", errors);
  apply_settings({}, root, errors);
  const std::string document = document_of({"test.yaml", root, 1, nullptr});
  EXPECT_THAT(document, AllOf(HasSubstr("byzantine: n1"), HasSubstr("retransmit_interval: 50ms"),
                              Not(HasSubstr("betray:"))));
  EXPECT_EQ(errors_of(document), "");
}

}  // namespace
}  // namespace seedbed
