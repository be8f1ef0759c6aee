#include "sim/explore/results/exercised.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/protocol/design/components.h"
#include "sim/protocol/design/settings.h"

namespace seedbed {

static constexpr std::string_view kPairsField = "\tpairs\t";

/// A design has only the messages of the forms that the scenario chooses.
static std::vector<std::unique_ptr<ProcessBase>> server_processes(const Scenario& scenario) {
  if (!scenario.placement) return scenario.protocol->make_each(scenario.parameters);
  const auto settings =
      std::make_shared<const detail::DesignSettings>(*scenario.protocol, scenario.parameters);
  std::vector<std::unique_ptr<ProcessBase>> processes;
  for (const detail::PlacedComponent& component : scenario.placement->components)
    processes.push_back(detail::make_component(component, settings));
  return processes;
}

HandlerWatch::HandlerWatch(Run& run) : handled_(HandledTypes::record(run)) {
  const Scenario& scenario = run.scenario();
  // The process that stands in for a real program has none of that program's handlers.
  if (scenario.protocol->real_programs) return;
  for (const auto& server : server_processes(scenario)) {
    for (std::size_t i = 0; !server->handled(i).empty(); ++i) {
      if (std::ranges::count(listed_, server->handled(i)) > 0) continue;
      listed_.push_back(server->handled(i));
    }
  }
}

std::string exercised_by(const Scenario& scenario, const Result& result,
                         const HandlerWatch& handlers) {
  const auto& [checks, parameters, messages, fault_points, counters, pairs] = kPartKinds;
  const Protocol& protocol = *scenario.protocol;
  std::string record;
  const auto add = [&](const PartKind& kind, std::string_view name, std::string_view value) {
    for (const std::string_view field : {protocol.name, kind.key, name}) (record += field) += '\t';
    (record += value) += '\n';
  };
  const auto used = [](bool is_used) { return is_used ? "" : "0"; };

  for (const CheckResult& check : result.checks) {
    add(checks, check.name, used(check.verdict != Verdict::kUnknown));
  }
  for (const NotChecked& check : result.not_checked) add(checks, check.name, used(false));
  for (std::size_t i = 0; i < protocol.parameters.size(); ++i) {
    const Parameter& parameter = protocol.parameters[i];
    if (parameter.kind == ValueKind::kCommand || parameter.kind == ValueKind::kTextMap) continue;
    add(parameters, parameter.name, to_text(parameter, scenario.parameters[i]));
  }
  std::string features;
  for (const std::string_view type : handlers.listed()) {
    add(messages, type, used(handlers.was_handled(type)));
    if (handlers.was_handled(type)) (features += type) += ',';
  }
  // A result lists no fault points if the run had them turned off.
  for (const FaultPointInfo& point : protocol.fault_points) {
    add(fault_points, point.name, used(false));
  }
  for (const FaultPointCount& point : result.fault_points) {
    add(fault_points, point.name, used(point.taken > 0));
  }
  for (const auto& [name, count] : result.metrics) {
    add(counters, name, used(count > 0));
    if (count > 0) (features += name) += ',';
  }
  add(pairs, "", features);
  return record;
}

bool Exercised::add(std::string_view record) {
  bool changed = false;
  while (!record.empty()) {
    const std::string_view line = record.substr(0, record.find('\n'));
    record.remove_prefix(std::min(line.size() + 1, record.size()));
    const std::string_view part = line.substr(0, line.rfind('\t') + 1);
    const std::string_view value = line.substr(part.size());
    const std::string_view protocol = part.substr(0, part.find('\t'));
    if (const auto rest = part.substr(protocol.size()); rest.starts_with(kPairsField)) {
      const std::string_view name = rest.substr(kPairsField.size());
      changed |= meetings_[std::string(protocol)].add(name.substr(0, name.size() - 1), value);
      continue;
    }
    const auto known = values_.find(part);
    if (known == values_.end()) {
      values_.emplace(part, value);
      changed = true;
    } else if (!known->second.empty() && known->second != value) {
      known->second.clear();
      changed = true;
    }
  }
  return changed;
}

std::string Exercised::record() const {
  std::string text;
  for (const auto& [part, value] : values_) text += part + value + '\n';
  for (const auto& [protocol, meetings] : meetings_) {
    for (const auto& [feature, others] : meetings.record()) {
      text += fmt::format("{}{}{}\t{}\n", protocol, kPairsField, feature, others);
    }
  }
  return text;
}

std::vector<ProtocolGaps> Exercised::gaps() const {
  std::vector<ProtocolGaps> all;
  for (const auto& [part, value] : values_) {
    std::string_view rest = part;
    const auto next_field = [&rest] {
      const std::string_view field = rest.substr(0, rest.find('\t'));
      rest.remove_prefix(std::min(field.size() + 1, rest.size()));
      return field;
    };
    const std::string_view protocol = next_field();
    const std::string_view kind = next_field();
    const std::string_view name = next_field();
    if (all.empty() || all.back().protocol != protocol) all.push_back({std::string(protocol), {}});
    for (std::size_t i = 0; i < kPartKinds.size(); ++i) {
      if (kPartKinds[i].key == kind && !value.empty()) all.back().names[i].emplace_back(name);
    }
  }
  for (ProtocolGaps& gaps : all) {
    const auto meetings = meetings_.find(gaps.protocol);
    if (meetings != meetings_.end()) gaps.names.back() = meetings->second.never_met();
  }
  return all;
}

std::string ProtocolGaps::listed(std::size_t kind) const {
  constexpr std::size_t kMostPairs = 5;
  const std::span<const std::string> all = names[kind];
  if (kind + 1 < names.size() || all.size() <= kMostPairs) {
    return fmt::format("{}", fmt::join(all, ", "));
  }
  return fmt::format("{}, and {} more", fmt::join(all.first(kMostPairs), ", "),
                     all.size() - kMostPairs);
}

}  // namespace seedbed
