// Finds the values in a workload's requests that reports must not show.
#pragma once

#include "sim/base/secrets.h"
#include "sim/programs/servers/conversation/script.h"

namespace seedbed::conversation {

/// Returns the passwords and named credentials of all requests, and whatever else `login` sends.
detail::Secrets secrets_sent_by(const Script& script);

}  // namespace seedbed::conversation
