// Finds the steps and triggers of a failing experiment that its failure does not need.
#pragma once

#include <functional>
#include <string>

namespace seedbed::servers {

/// Tries the last step alone, and else omits each step and each trigger in turn. It goes on from
/// each candidate that `still_fails`.
void simplify_experiment(const std::string& experiment,
                         const std::function<bool(const std::string&)>& still_fails);

}  // namespace seedbed::servers
