// The key `compose`, which takes a scenario's groups from a Compose file or a Procfile.
#pragma once

#include <string>

#include "sim/scenario/compose/project.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::detail {

compose::Project read_compose_project(const std::string& file);

/// Adds the file's services to `groups`. A group that the scenario lists under a service's name
/// overrides keys of that service. Returns false if the file has errors.
bool expand_compose_key(YamlNode& root, ReadContext& context);

}  // namespace seedbed::detail
