// A value `${NAME}` in a scenario, which stands for a variable of the shell or the project's
// `.env`. Only the reader's own copy of the document gets the value, so no stored scenario has it.
#pragma once

#include "sim/scenario/forms/cursor.h"

namespace seedbed::servers {

/// Replaces the references in `with.env`, the `env` of groups and `workload.variables`.
void resolve_references(YamlNode& root, ReadContext& context);

}  // namespace seedbed::servers
