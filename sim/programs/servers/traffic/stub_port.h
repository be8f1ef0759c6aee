// The port on which the stub of tools/http serves the checks.
#pragma once

#include <cstdint>

namespace seedbed::servers {

/// A stub sends its records to each client of this port. That is not the application's traffic.
inline constexpr std::uint16_t kStubControlPort = 7'357;

}  // namespace seedbed::servers
