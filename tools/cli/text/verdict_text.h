// The checks and the verdict of a run, as text for a terminal.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::cli {

std::string render_check(const Run& run, const CheckResult& check);
/// Checks that share a reason share an entry, which counts them if they exceed `most_names`.
std::string render_not_checked(std::vector<NotChecked> checks, std::size_t most_names = SIZE_MAX);
/// One line for each check, followed by its violations.
std::string render_checks(const Run& run, const Result& result);
/// One line with the verdict and the first violation.
std::string render_summary(const Run& run, const Result& result);
/// Qualifies a pass.
std::string remark_on_turned_off(const std::vector<std::string>& checks);

}  // namespace seedbed::cli
