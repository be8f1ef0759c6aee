// `with.inherits`: the variables of the shell that a test gets. A scenario stores no value of them.
#pragma once

#include <string>
#include <string_view>

#include "sim/run/scenario.h"

namespace seedbed::servers {

/// It has only 12 bits, so it shows almost every change, and does not identify a secret.
std::string checksum_of_variable(std::string_view name, std::string_view value);

/// Notes the credentials among the values, and warns of those that differ from their checksums.
void settle_inherited_variables(Scenario& scenario);

}  // namespace seedbed::servers
