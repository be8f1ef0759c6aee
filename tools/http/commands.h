// The commands of the program that the workload `http` and `like: stub` run on their nodes. Each
// returns its exit code. Durations are in milliseconds.
#pragma once

#include <chrono>
#include <span>
#include <string>
#include <vector>

namespace seedbed::http {

using Arguments = std::span<const std::string>;

/// TIMEOUT (HOST PORT HEAD BODY)...: sends the requests with a fresh identifier, and records
/// whether all were accepted. It reports to Seedbed as sim/servers/traffic/round_report.h
/// describes.
int run_round(Arguments arguments);
/// The command `rounds` calls this before `run_round`. It returns only in a child.
void fork_for_each_job();
/// COPIES LATER, and the arguments of a round: COPIES has the digit 1 or 2 for each request. The
/// second copy follows the first response after LATER, or with 0, is sent together with the first.
int run_round_with_copies(Arguments arguments);
/// FIRST SECOND IDENTIFIERS HOLD, and the arguments of a round: compares the orders of the requests
/// with these indexes. It exits with 1 if an interleaving matches none; its last line says how.
int judge_pair(Arguments arguments);
/// TIMEOUT PATIENCE (HOST PORT HEAD BODY)...: repeats a round, without the reports, until it
/// succeeds.
int send_requests(Arguments arguments);
/// WITHIN LINGER MOST BATCHES (STUB ROUTE)...: checks that each accepted identifier reaches each
/// stub, and that none does so more than MOST times, unless that is 0. BATCHES is
/// `workload.batches`.
int check_arrivals(Arguments arguments);
/// OPTION...: answers every request, and records it.
int run_stub(Arguments arguments);

/// A record is one line, so this stands for the line breaks of a body.
inline constexpr char kRecordedLineEnd = '\r';

/// A request that a stub has recorded, with its body decompressed.
struct Call {
  std::string method, target, idempotency_key, body;
};
std::vector<Call> calls_of(const std::string& stub);

inline std::chrono::milliseconds milliseconds_in(const std::string& text) {
  return std::chrono::milliseconds(std::stoll(text));
}

}  // namespace seedbed::http
