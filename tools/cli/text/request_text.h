// The requests of real programs, for a terminal.
#pragma once

#include <string>

#include "sim/run/result.h"

namespace seedbed::cli {

/// Both are empty unless a request was decoded.
std::string requests_line(const Result& result);
std::string request_table(const Result& result);

}  // namespace seedbed::cli
