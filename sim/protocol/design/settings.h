// What all components of a design know from the start: its parameters, and the mutant of the run.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/protocol/protocol.h"
#include "sim/world/placement.h"

namespace seedbed {

using detail::ComponentInfo;
using detail::Needs;
using detail::PlacedComponent;
using detail::Placement;

}  // namespace seedbed

namespace seedbed::detail {

/// Its address stands for the type.
template <class T>
inline constexpr ProcessType kTagOf{};

class DesignSettings {
 public:
  /// `follows_schedule`: `exhaust` may ask for the identities of the run's processes.
  DesignSettings(const Protocol& design, std::span<const Value> values, std::string mutant = "",
                 bool follows_schedule = false)
      : design_(design),
        values_(values.begin(), values.end()),
        parameters_(design.components.front().bind(values_)),
        mutant_(std::move(mutant)),
        follows_schedule_(follows_schedule) {}

  template <class P>
  const P& parameters() const {
    SEEDBED_ASSERT(&kTagOf<P> == design_.components.front().parameters_tag,
                   "the design was not defined with define_design<{}>", kNameOf<P>);
    return *static_cast<const P*>(parameters_.get());
  }
  std::span<const Value> values() const { return values_; }
  const Protocol& design() const { return design_; }
  bool follows_schedule() const { return follows_schedule_; }
  const std::string& mutant() const { return mutant_; }
  bool is_mutant(std::string_view name) const {
    SEEDBED_ASSERT(std::ranges::count(design_.mutants, name, &MutantInfo::name) > 0,
                   "the design declares no mutant '{}'", name);
    return name == mutant_;
  }

 private:
  const Protocol& design_;
  std::vector<Value> values_;
  std::shared_ptr<const void> parameters_;
  std::string mutant_;
  bool follows_schedule_;
};

}  // namespace seedbed::detail
