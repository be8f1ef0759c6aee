// All components of one node, shown as a single process to the tools that inspect nodes. The fields
// of each component are nested under its name: `shard2.rows`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world/process.h"

namespace seedbed {
struct RoleChange;
}

namespace seedbed::detail {

/// The changes of each node's role, which in a design is the first that any component has.
std::vector<RoleChange> role_changes_of_nodes(const World& world);

class NodeView final : public ProcessBase {
 public:
  NodeView() = default;
  /// The node must be up, and the view is valid until the world changes.
  NodeView(const World& world, NodeId node) : world_(&world), node_(node) {}

  std::string_view role() const override;
  /// The highest epoch among the components that have the node's role.
  std::uint64_t epoch() const override;
  void text(std::string& out) const override;
  void outlined_text(std::string& out, TextOutline& outline) const override;
  void fields(FieldSink& sink) const override;
  void measured_fields(const World& world, FieldSink& sink) const override;
  bool handles(const PayloadType& type) const override;
  std::string_view handled(std::size_t i) const override;
  bool has_sender(std::size_t i) const override;
  void identify(StateHasher& h) const override;
  void check_replay() const override;
  const ProcessType& type() const override { return kType; }

 private:
  static constexpr ProcessType kType{};

  // A view never runs.
  ProcessBase* clone_to(void* /*memory*/) const override { return nullptr; }
  std::size_t size() const override { return sizeof(NodeView); }
  void boot(Context& /*ctx*/, const Recovered& /*durable*/) override {}
  void handle(Context& /*ctx*/, const Envelope& /*from*/,
              const PayloadHeader& /*payload*/) override {}

  template <class Visit>
  void for_each(Visit visit) const;
  /// Returns the process that lists the `i`-th of all types, and makes `i` its own index of that.
  const ProcessBase* lister_of(std::size_t& i) const;

  const World* world_ = nullptr;
  NodeId node_;
};

/// Passes on the role and the fields of one component under its name.
void component_fields(std::string_view name, const ProcessBase& process, FieldSink& sink);

}  // namespace seedbed::detail
