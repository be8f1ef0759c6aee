#include "sim/programs/servers/search/steps.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "sim/base/text.h"
#include "sim/protocol/protocol.h"
#include "sim/scenario/migration/migration.h"
#include "sim/scenario/yaml/units.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed::servers {

namespace {

constexpr std::string_view kAuditWord = "audit";

std::string range_text(const std::string& least, const std::string& most) {
  return least == most ? least : least + ".." + most;
}

std::string whole_milliseconds(Duration length) {
  return to_text(1_ms * (length.count() / (1_ms).count()));
}

}  // namespace

ExperimentStep::Field::Field(std::string_view text) {
  node.kind = YamlNode::Kind::kScalar;
  node.text = text;
}

ExperimentStep::Field::Field(Duration length) : Field(whole_milliseconds(length)) {}

ExperimentStep::Field::Field(Range<Duration> lengths)
    : Field(range_text(whole_milliseconds(lengths.min), whole_milliseconds(lengths.max))) {}

ExperimentStep::Field::Field(Range<std::uint64_t> numbers)
    : Field(range_text(std::to_string(numbers.min), std::to_string(numbers.max))) {}

ExperimentStep::Field::Field(const std::vector<std::string>& list) {
  node.kind = YamlNode::Kind::kSequence;
  for (const std::string& item : list) node.children.push_back(Field(item).node);
}

ExperimentStep::Field ExperimentStep::Field::link(std::string_view from, std::string_view to) {
  Field link("");
  link.node = ExperimentStep("from", from).with("to", to).node_;
  return link;
}

ExperimentStep::ExperimentStep(std::string_view fault, Field subject) {
  node_.kind = YamlNode::Kind::kMap;
  node_.children.emplace_back(std::move(subject.node)).key = fault;
}

ExperimentStep ExperimentStep::audit() { return ExperimentStep(Field(kAuditWord).node); }

ExperimentStep ExperimentStep::with(std::string_view key, Field value) const {
  SEEDBED_ASSERT(!is_audit(), "an audit has no keys");
  ExperimentStep step = *this;
  value.node.key = key;
  YamlNode* const known = step.node_.find(key);
  (known != nullptr ? *known : step.node_.children.emplace_back()) = std::move(value.node);
  return step;
}

ExperimentStep ExperimentStep::led_by(std::string_view key, Field value) const {
  ExperimentStep step = with(key, std::move(value));
  std::vector<YamlNode>& keys = step.node_.children;
  if (!has(key)) std::rotate(keys.begin(), keys.end() - 1, keys.end());
  return step;
}

ExperimentStep ExperimentStep::without(std::string_view key) const {
  ExperimentStep step = *this;
  std::erase_if(step.node_.children, [key](const YamlNode& child) { return child.key == key; });
  return step;
}

YamlNode ExperimentStep::list_of(std::span<const ExperimentStep> steps) {
  YamlNode list;
  list.kind = YamlNode::Kind::kSequence;
  for (const ExperimentStep& step : steps) list.children.push_back(step.node_);
  return list;
}

std::string ExperimentStep::text_of(std::span<const ExperimentStep> steps) {
  return to_line(list_of(steps));
}

std::vector<ExperimentStep> ExperimentStep::parse(std::string_view text) {
  Errors errors({""});
  std::optional<YamlNode> list = parse_yaml(text, 0, "", errors);
  if (list) migration::update_experiment(*list, errors);
  if (list && list->is_map() && errors.none()) return {ExperimentStep(std::move(*list))};
  const auto is_step = [](const YamlNode& n) { return n.is_map() || n.text == kAuditWord; };
  if (!list || !errors.none() || list->children.empty() || !list->children[0].is_map() ||
      !std::ranges::all_of(list->children, is_step)) {
    throw CannotRun(
        fmt::format("--experiment {}: expected a list of faults, which the word `audit` may "
                    "separate, such as [{{ crash: n1, for: 1s }}, audit, {{ pause: it, for: 1s }}]",
                    text));
  }
  std::vector<ExperimentStep> steps;
  for (YamlNode& item : list->children) steps.push_back(ExperimentStep(std::move(item)));
  return steps;
}

Duration expected_length(std::span<const ExperimentStep> steps) {
  constexpr Duration kAudit = 4_s;  // With the recovery before it.
  Duration now, end;
  for (const ExperimentStep& step : steps) {
    const auto mean = [&](std::string_view key) {
      const auto range = step.has(key) ? parse_range(step.text(key)).value : std::nullopt;
      return range ? (range->min + range->max) / 2 : Duration{};
    };
    now = step.is_audit() ? end + kAudit : now + mean("at");
    end = std::max(end, now + mean("for"));
  }
  return end + kAudit;
}

std::optional<std::uint64_t> borrowed_seed(std::span<const std::string> experiments) {
  std::optional<std::uint64_t> seed;
  for (const std::string& text : experiments) {
    const ExperimentStep first = ExperimentStep::parse(text).front();
    const YamlNode* const like = first.node().find(kLikeKey);
    if (like == nullptr) continue;
    std::uint64_t own = 0;
    const char* const end = like->text.data() + like->text.size();
    const auto [rest, error] = std::from_chars(like->text.data(), end, own);
    if (error != std::errc() || rest != end || (seed && seed != own)) {
      throw CannotRun(fmt::format(
          "--experiment {}: `like` must be a seed, and the same one in all experiments", text));
    }
    seed = own;
  }
  return seed;
}

}  // namespace seedbed::servers
