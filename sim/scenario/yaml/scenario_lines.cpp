#include "sim/scenario/yaml/scenario_lines.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/text.h"
#include "sim/protocol/protocol.h"
#include "sim/run/result.h"
#include "sim/scenario/yaml/script_text.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed {

namespace {

std::string range_text(Range<Duration> range) {
  if (range.min == range.max) return to_text(range.min);
  return to_text(range.min) + ".." + to_text(range.max);
}

std::string thousandths(std::uint64_t n) {
  if (n % 1000 == 0) return fmt::format("{}", n / 1000);
  return fmt::format("{}.{:03}", n / 1000, n % 1000);
}

/// `only` has no syntax for a direction, so this writes the alias that implies it.
std::string only_text(const Fault& fault) {
  for (const Protocol* protocol : all_protocols()) {
    for (const MessageAlias& alias : protocol->message_aliases) {
      if (alias.message != fault.only || alias.direction != fault.direction) continue;
      return std::string(alias.name);
    }
  }
  return fault.only;
}

/// The value of a fault's field; "" where it is what it is when left out.
struct FieldText {
  const Fault& fault;
  NodeNames name;

  std::string nodes(const std::vector<NodeId>& nodes) const {
    std::vector<std::string> names;
    for (const NodeId n : nodes) names.push_back(name(n));
    return names.size() == 1 ? names[0] : fmt::format("[{}]", fmt::join(names, ", "));
  }
  std::string link(const Link& link) const {
    return fmt::format("{{ from: {}, to: {} }}", nodes(link.from.nodes), nodes(link.to.nodes));
  }

  std::string operator()(const Selector& value) const {
    return value.nodes.empty() ? "" : nodes(value.nodes);
  }
  std::string operator()(const PartitionShape& shape) const {
    if (shape.kind == PartitionShape::Kind::kRing) return "ring";
    if (shape.kind == PartitionShape::Kind::kMajorityRing) return "majority_ring";
    std::vector<std::string> groups;
    for (const auto& group : shape.groups) {
      const std::string names = nodes(group);
      groups.push_back(group.size() == 1 ? "[" + names + "]" : names);
    }
    return fmt::format("[{}]", fmt::join(groups, ", "));
  }
  std::string operator()(const Link& value) const { return link(value); }
  std::string operator()(const Scope& scope) const {
    if (scope.link) return link(*scope.link);
    return scope.who.nodes.empty() ? "" : nodes(scope.who.nodes);
  }
  std::string operator()(const Rate& value) const { return fmt::format("{}bps", value.bits); }
  std::string operator()(const Probability& value) const { return to_text(value); }
  std::string operator()(const HeldBack& value) const {
    return fmt::format("{{ chance: {}, by: {} }}", to_text(value.chance), range_text(value.by));
  }
  std::string operator()(const Range<Duration>& value) const { return range_text(value); }
  std::string operator()(const std::uint64_t& value) const {
    return value == 0 ? "" : fmt::format("{}", value);
  }
  std::string operator()(const Factor& value) const { return thousandths(value.permille) + "x"; }
  std::string operator()(const Range<std::int64_t>& value) const {
    const auto [min, max] = value;
    return min == max ? fmt::format("{}ppb", min) : fmt::format("{}ppb..{}ppb", min, max);
  }
  std::string operator()(const Duration& value) const {
    return value == Duration{} ? "" : to_text(value);
  }
  std::string operator()(const std::string& value) const {
    if (value.empty()) return "";
    const bool is_directed = &value == &fault.only && fault.direction != detail::Direction::kAny;
    return text_to_line(is_directed ? only_text(fault) : value);
  }
  std::string operator()(const CommandLine& value) const {
    if (const std::string script = detail::unwrapped_script(value.words()); !script.empty())
      return text_to_line(script);
    std::vector<std::string> words;
    for (const std::string& word : value.words()) words.push_back(text_to_line(word));
    return words.empty() ? "" : fmt::format("[{}]", fmt::join(words, ", "));
  }
  std::string operator()(const TextMap& map) const {
    std::vector<std::string> entries;
    for (const auto& [key, value] : map.entries()) {
      entries.push_back(text_to_line(key) + ": " + text_to_line(value));
    }
    return entries.empty() ? "" : fmt::format("{{ {} }}", fmt::join(entries, ", "));
  }
  std::string operator()(const detail::ChangedParameters& value) const { return value.text; }
  std::string operator()(const std::optional<Duration>& value) const {
    return value ? to_text(*value) : "";
  }
  std::string operator()(const Latency& value) const { return value.text(); }
  std::string operator()(const std::optional<bool>& value) const {
    return value == true ? "true" : "";
  }
  std::string operator()(bool) const { return "all"; }
  std::string operator()(const std::optional<Range<Duration>>& value) const {
    return value ? range_text(*value) : "";
  }
};

}  // namespace

std::string line_of(Time at, const Fault& fault, const NodeNames& names) {
  std::string line = "{ at: " + to_text(at - Time{});
  Fault copy = fault;  // The access to an option may create it.
  const FieldText text{copy, names};
  if (fault.action != nullptr) {
    line += fmt::format(", {}: {}", fault.action->name, text(fault.who));
  } else {
    for (const FaultField& field : fault.info->fields) {
      const std::string value =
          std::visit([&](auto member) { return text(std::invoke(member, copy)); }, field.member);
      if (!value.empty()) line += fmt::format(", {}: {}", field.name, value);
    }
  }
  return line + (fault.persists ? ", persists: true }" : " }");
}

std::string line_of(const ListedOperation& operation, const NodeNames& names) {
  std::string line =
      fmt::format("{{ at: {}, client: c{}", to_text(operation.at - Time{}), operation.client + 1);
  if (operation.server) line += ", server: " + names(operation.server);
  if (!operation.function.empty()) {
    return fmt::format("{}, {}: {} }}", line, operation.function, text_to_line(operation.value));
  }
  const kv::Command& command = operation.command;
  if (operation.starts_saga) {
    const bool refused = command.expected != kv::kNil;
    return fmt::format("{}, start: {}, value: {}{} }}", line, command.key, command.value,
                       refused ? fmt::format(", refuse: {}", command.expected + 1) : "");
  }
  const bool deletes = command.function == kv::Function::kWrite && command.value == kv::kNil;
  line += fmt::format(", {}: {}", deletes ? "delete" : kv::name_of(command.function), command.key);
  if (deletes) return line + " }";
  const bool expects = command.function == kv::Function::kCas && command.expected != kv::kNil;
  if (expects) line += fmt::format(", expected: {}", command.expected);
  if (command.function != kv::Function::kRead) line += fmt::format(", value: {}", command.value);
  return line + " }";
}

std::string line_of(const Decision& decision, const NodeNames& names) {
  constexpr std::string_view kVerbs[] = {"lose", "keep", "delay", "duplicate"};
  const MessageKey& key = decision.key;
  std::string line = fmt::format(
      "{{ {}: {}, from: {}, to: {}, sent: {}", kVerbs[static_cast<std::size_t>(decision.kind)],
      text_to_line(decision.message), names(key.from), names(key.to), to_text(key.sent - Time{}));
  if (key.nth != 0) line += fmt::format(", nth: {}", key.nth);
  const bool late = decision.kind >= Decision::Kind::kDelay;
  if (late) line += ", by: " + to_text(decision.by);
  return line + " }";
}

}  // namespace seedbed
