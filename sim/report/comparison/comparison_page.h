// `bench --report`: the HTML report that tools/report/comparison.js renders.
#pragma once

#include <string>
#include <vector>

#include "sim/host/comparison/bench_row.h"

namespace seedbed::host {

/// Every row must be a comparison over seeds, not a reproduction of published results.
std::string comparison_page(const std::vector<BenchRow>& rows);

}  // namespace seedbed::host
