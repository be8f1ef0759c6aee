// The default output of `seedbed run`, which fits one screen.
#pragma once

#include <cstddef>
#include <string>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::cli {

/// Returns the verdict, all that qualifies it, and as much of the rest as there is room for.
/// It leaves room for the rows that the caller prints afterwards.
std::string run_screen(const Run& run, const Result& result, std::size_t later_rows);

}  // namespace seedbed::cli
