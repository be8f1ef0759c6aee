// Which checks a scenario asks for.
#pragma once

#include <string>
#include <string_view>

#include "sim/run/scenario.h"

namespace seedbed {

/// Whether the check is listed, or nothing is.
bool is_selected(const Scenario& scenario, std::string_view check);
/// For a check of what clients saw: whether it is listed, or promised by the protocol if nothing
/// is.
bool judges_clients_by(const Scenario& scenario, std::string_view check);
/// Why the scenario does not evaluate an invariant that it selects, or "".
std::string reason_to_omit(const Scenario& scenario, const InvariantInfo& invariant);

namespace detail {
/// The checks of the scenario's workload that its protocol promises, if it says which.
std::optional<std::string_view> promised_checks(const Scenario& scenario);
/// A liveness invariant that only `expect` omits is still watched, because the run may wait for it.
std::string reason_not_to_watch(const Scenario& scenario, const InvariantInfo& invariant);
}  // namespace detail

}  // namespace seedbed
