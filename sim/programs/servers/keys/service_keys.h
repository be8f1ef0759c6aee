// Reads an application from the keys `compose` and `groups`.
#pragma once

#include "sim/scenario/keys/draft.h"

namespace seedbed::servers {

/// Sets the draft's groups, and its application if any group has a key of a service. A group with
/// the name of a service of the Compose file overrides keys of that service.
void read_services(const Cursor& root, Draft& draft);
/// The keys of a group that is a service.
std::vector<FieldShape> service_keys();

}  // namespace seedbed::servers
