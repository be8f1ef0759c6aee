// What the scenario reader asks a runtime (sim/run/runtime.h). This class answers for models.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/run/runtime.h"

namespace seedbed {

class Cursor;
struct Draft;
struct PropertyWords;
struct ReadContext;
struct Shape;
struct YamlNode;

namespace detail {

class RuntimeKeys {
 public:
  using Words = std::vector<std::string>;
  virtual ~RuntimeKeys() = default;

  /// Replaces the values that refer to variables, before any key is read.
  virtual void resolve(YamlNode& /*root*/, ReadContext&) const {}
  /// Reads `compose` and `groups`, or returns false to leave them to the engine.
  virtual bool read_groups(const Cursor& /*root*/, Draft&) const { return false; }
  virtual void describe_group(Shape&) const {}
  /// Completes one of its own workloads, before the clients are counted.
  virtual void settle_workload(const Cursor& /*keys*/, WorkloadConfig&) const {}
  /// Applies its defaults and its rules between keys.
  virtual void settle(const Cursor& /*root*/, Draft&) const {}
  /// Takes a key that only `protocol: servers` has.
  virtual void check_key_of_servers(const Cursor& key) const;
  virtual void check_adversary(const Cursor& /*key*/) const {}
  virtual void check_group(const Cursor& /*entry*/, const NodeGroup&) const {}
  virtual void check_clients(const Cursor& /*workload*/, const WorkloadConfig&) const {}
  /// Returns the fault that a key means here, if that is not the one in `all_faults()`.
  virtual const FaultInfo* own_fault(std::string_view key) const;
  /// The values of a Byzantine fault's `how` that need no code of the protocol.
  virtual std::vector<std::string_view> betrayals() const;
  virtual void add_words(PropertyWords&) const {}
  /// The names of the responses that a property may mention.
  virtual std::span<const std::string_view> replies_of(const Workload& workload) const;
  /// Shows the fields that a server has just after its boot: before that it may not be able to.
  virtual void list_fields(const Scenario&, std::size_t node_class, FieldSink&) const;
  /// Whether `expect` may name a check that is known only once the user's tests run.
  virtual bool may_name_test(const Workload*, std::string_view /*name*/,
                             const std::vector<std::string_view>& /*known*/) const {
    return false;
  }
  /// Returns the commands and the paths, other than parameters, that may name files of the host.
  virtual std::vector<Words> named_commands(const Scenario&) const { return {}; }
};

inline const RuntimeKeys& runtime_keys(const Runtime& runtime) {
  static const RuntimeKeys kOfModels;
  return runtime.keys() != nullptr ? *runtime.keys() : kOfModels;
}
inline const RuntimeKeys& runtime_keys(const Protocol& protocol) {
  return runtime_keys(runtime_of(protocol));
}

}  // namespace detail
}  // namespace seedbed
