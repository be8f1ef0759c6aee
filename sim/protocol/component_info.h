// The description of one kind of component. DesignBuilder (design/builder.h) writes it.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "sim/base/parameters.h"

namespace seedbed {

class ProcessBase;
struct ProcessType;
struct Protocol;

namespace detail {

class AnyMachine;
class DesignSettings;
class Replication;
struct Placement;

/// How many of a component's nodes must be left for the design to recover.
enum class Needs : std::uint8_t { kAll, kMajority, kOne };

struct ComponentInfo {
  using Settings = std::shared_ptr<const DesignSettings>;

  std::string_view name;
  std::string_view about;
  std::uint32_t count = 1;  // The number of instances, unless the scenario has another.
  Needs needs = Needs::kAll;
  const ProcessType* tag = nullptr;  // It stands for the class, by which callers name it.
  /// Binds the design's parameters to their struct.
  std::shared_ptr<const void> (*bind)(std::span<const Value> parameters) = nullptr;
  const ProcessType* parameters_tag = nullptr;
  /// Exactly one of these is set, and the second makes the component a service.
  std::unique_ptr<ProcessBase> (*make)(const Settings& settings) = nullptr;
  std::unique_ptr<AnyMachine> (*make_machine)() = nullptr;
  /// If it is set, the service has an instance on each of the scenario's groups, in this form.
  const Protocol* group_form = nullptr;

  constexpr bool is_service() const { return make_machine != nullptr; }
};

}  // namespace detail
}  // namespace seedbed
