// The options `--passes-with` and `--passes-with-plugin` of `shrink`.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/shrinking/cause.h"

namespace seedbed::cli {

/// Throws BadInput if a setting is not valid for `start`, or if the plugin does not exist.
shrinking::Fix fix_of(const std::vector<std::string>& settings, const std::string& plugin,
                      const Scenario& origin, const Reproduction& start);

}  // namespace seedbed::cli
