#include "sim/programs/servers/node/sdk_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "sim/base/list_text.h"
#include "sim/programs/nodes/json.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/tracer/machine/sdk_files.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

namespace {

using AssertionKind = AssertionRecord::Kind;

std::string text_in(const history::Value& map, std::string_view key) {
  const history::Value* const value = map.get(key);
  return value != nullptr && value->is_text() ? std::string(value->text()) : "";
}

/// Python's SDK passes on whatever it is given as the condition, so this follows Python's truth.
std::optional<bool> truth_in(const history::Value& map, std::string_view key) {
  const history::Value* const value = map.get(key);
  if (value == nullptr) return std::nullopt;
  if (value->is_boolean() || value->is_integer()) return value->integer() != 0;
  // A script that quotes its values means the opposite.
  if (value->is_text())
    return !value->text().empty() && !list_contains("false, False, FALSE", value->text());
  if (value->kind() == history::Value::Kind::kNumber) {
    return value->text().find_first_of("123456789") != std::string_view::npos;
  }
  return !value->items().empty();
}

std::string location_in(const history::Value& assertion) {
  const history::Value* const location = assertion.get("location");
  if (location == nullptr) return "";
  const std::string file = text_in(*location, "file");
  const history::Value* const line = location->get("begin_line");
  if (file.empty() || line == nullptr || !line->is_integer()) return file;
  return fmt::format("{}:{}", file, line->integer());
}

SdkAssertion assertion_in(const history::Value& map) {
  SdkAssertion assertion = {.message = text_in(map, "message"),
                            .is_hit = truth_in(map, "hit").value_or(true),
                            .location = location_in(map)};
  if (assertion.message.empty()) assertion.message = text_in(map, "id");
  if (assertion.message.empty()) throw history::BadHistory(0, "missing `message`");
  const std::string type = text_in(map, "assert_type");
  assertion.must_hit =
      truth_in(map, "must_hit").value_or(text_in(map, "display_type") != "Unreachable");
  if (type == "reachability") {
    assertion.kind = assertion.must_hit ? AssertionKind::kReachable : AssertionKind::kUnreachable;
  } else if (type == "always" || type == "sometimes") {
    assertion.kind = type == "always" ? AssertionKind::kAlways : AssertionKind::kSometimes;
    const std::optional<bool> condition = truth_in(map, "condition");
    if (!condition && assertion.is_hit) throw history::BadHistory(0, "missing `condition`");
    if (list_contains("0, no, No, null, None", text_in(map, "condition")))
      throw history::BadHistory(0, "expected true or false as `condition`");
    assertion.condition = condition.value_or(false);
  } else {
    throw history::BadHistory(0, "expected `assert_type` always, sometimes or reachability");
  }
  const history::Value* const details = map.get("details");
  if (details != nullptr && !details->is_nil()) assertion.details = nodes::json_of(*details);
  if (assertion.details == "{}") assertion.details.clear();
  return assertion;
}

/// A fraction of a second counts as a whole one.
Duration seconds_in(const history::Value& value) {
  constexpr std::int64_t kMostSeconds = 1'000'000;
  const bool is_fraction = value.kind() == history::Value::Kind::kNumber;
  if (!is_fraction && !value.is_integer()) throw history::BadHistory(0, "expected seconds");
  const std::int64_t whole =
      is_fraction ? std::strtoll(std::string(value.text()).c_str(), nullptr, 10) : value.integer();
  return 1_s * (std::clamp<std::int64_t>(whole, 0, kMostSeconds) + (is_fraction ? 1 : 0));
}

void add_records(const history::Value& object, std::vector<SdkRecord>& records) {
  if (const history::Value* const assertion = object.get("antithesis_assert")) {
    records.emplace_back(assertion_in(*assertion));
  } else if (const history::Value* const setup = object.get("antithesis_setup")) {
    // The JavaScript SDK writes the status alone.
    if (setup->is("complete") || text_in(*setup, "status") == "complete") {
      records.emplace_back(SdkSetupComplete{});
    }
  } else if (const history::Value* const seconds = object.get(tracer::kStopFaultsEvent)) {
    records.emplace_back(SdkStopFaults{seconds_in(*seconds)});
  } else if (!object.get("antithesis_sdk") && !object.get("antithesis_guidance")) {
    records.emplace_back(SdkEvent{nodes::json_of(object)});
  }
}

/// This list must not grow, because that would rename the assertions of users. Newer checks give up
/// their own names instead.
bool is_built_in_check(std::string_view name) {
  constexpr std::string_view kOfEveryRun =
      "pass, fail, unknown, crash, timeout, memory, simulation, assert, progress, recovery, "
      "availability, slo, no_crash, running, serving, durability, containment, healthy, commands, "
      "assertions";
  return list_contains(kOfEveryRun, name) ||
         std::ranges::any_of(all_workloads(), [&](const Workload* workload) {
           return std::ranges::count(workload->checks, name, &WorkloadCheck::name) > 0;
         });
}

}  // namespace

bool SdkAssertion::fails() const {
  return is_hit &&
         (kind == AssertionKind::kUnreachable || (kind == AssertionKind::kAlways && !condition));
}

bool SdkAssertion::holds() const {
  return is_hit && !fails() && (kind == AssertionKind::kReachable || condition);
}

std::vector<SdkRecord> SdkReader::read(std::string_view bytes) {
  for (const char c : bytes) add(c);
  return std::exchange(records_, {});
}

void SdkReader::add(char c) {
  const bool is_blank = c == ' ' || c == '\t' || c == '\r' || c == '\n';
  if (text_.empty() && is_blank) return;
  if (c == '\n' && (is_in_string_ || depth_ == 0)) return finish("expected a JSON object");
  // No formatter leaves a nested object unindented, so this is the next record.
  if (c == '{' && depth_ > 0 && text_.ends_with('\n')) finish("the object has no end");
  if (text_.size() <= kLargestObject) text_ += c;
  if (is_in_string_) {
    is_in_string_ = is_escaped_ || c != '"';
    is_escaped_ = !is_escaped_ && c == '\\';
    return;
  }
  is_in_string_ = c == '"';
  if (c == '{') ++depth_;
  if (c == '}' && depth_ > 0 && --depth_ == 0) return finish();
  // Python writes these although JSON has no such numbers.
  for (const std::string_view word : {"-Infinity", "Infinity", "NaN"}) {
    if (c != word.back() || !text_.ends_with(word)) continue;
    text_.replace(text_.size() - word.size(), word.size(), fmt::format("\"{}\"", word));
  }
}

void SdkReader::finish(std::string_view problem) {
  const std::string text = std::exchange(text_, {});
  depth_ = 0;
  is_in_string_ = is_escaped_ = false;
  const auto refuse = [&](std::string_view why) {
    records_.emplace_back(SdkMalformed{fmt::format("{}: {}", why, nodes::printable(text, 200))});
  };
  if (text.size() > kLargestObject) return refuse("the object exceeds 1 MiB");
  if (!problem.empty()) return refuse(problem);
  try {
    nodes::read_object(text, [&](const history::Value& object) { add_records(object, records_); });
  } catch (const history::BadHistory& wrong) {
    refuse(wrong.what());
  }
}

bool is_sdk_banner(std::string_view line) {
  return line.starts_with("Assertion output will be sent to: ") ||
         line.starts_with("Failed to load libvoidstar at ");
}

std::string check_name_of(const SdkAssertion& assertion) {
  std::string name = nodes::printable(assertion.message);
  std::ranges::replace_if(name, [](unsigned char c) { return c < ' '; }, ' ');
  return is_built_in_check(name) ? "assertion " + name : name;
}

}  // namespace seedbed::servers
