// The output of `seedbed run --verbose`, and the parts that the default output shares with it.
//
//   fmt::print(result_stream(), "{}", render(run, judge(run), costs));
#pragma once

#include <string>
#include <string_view>

#include "sim/host/run_costs.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/workload/metrics/write_counts.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/verdict_text.h"

namespace seedbed::cli {

/// "3,955 ok, 626 rejected, 0 unavailable, 12 unknown (12 timed out)".
std::string operations_text(const Result& result);
/// "20.5s without an acknowledged operation, starting at 20.012s".
std::string gap_text(const Gap& gap);
/// "▁▄█████ peak 281/s, 1.5s bins": throughput over time, averaged over `runs` runs.
std::string curve_text(const Curve& curve, std::uint64_t runs);
/// Returns the percentiles, and the excluded operations on a second line. Requires result.latency.
std::string latency_text(const Result& result);

// Each of these returns whole lines, or "" if it has nothing to show.
std::string headline(const Run& run, const Result& result);
std::string writes_line(const metrics::WriteCounts& counts, bool passes);
std::string service_table(const std::vector<calls::ServiceLoad>& services);
std::string server_table(const World& world, const std::vector<ServerStatus>& servers);
std::string maelstrom_lines(const MaelstromFigures& figures, std::uint64_t ok);
std::string measured_lines(const Result& result);
std::string note_lines(const Result& result);

/// Returns the seed, timeline, checks, metrics and verdict.
std::string render(const Run& run, const Result& result, const RunCosts& costs);

}  // namespace seedbed::cli
