// The commands of the program that the workload `http` and `like: stub` run on their nodes. Each
// returns its exit code. Durations are in milliseconds.
#pragma once

#include <chrono>
#include <span>
#include <string>
#include <vector>

namespace seedbed::http {

using Arguments = std::span<const std::string>;

/// Runs one of client/commands.h.
int run_client(const std::string& command, Arguments arguments);
/// WITHIN LINGER MOST BATCHES (STUB ROUTE)...: checks that each accepted identifier reaches each
/// stub, and that none does so more than MOST times, unless that is 0. BATCHES is
/// `workload.batches`.
int check_arrivals(Arguments arguments);
/// OPTION...: answers every request or takes every message, and records it.
int run_stub(Arguments arguments, bool is_mail);

/// A record is one line, so this stands for the line breaks of a body.
inline constexpr char kRecordedLineEnd = '\r';

/// A message has this method. Its target is its recipients and its subject.
inline constexpr const char* kMail = "MAIL";

/// A request that a stub has recorded, with its body decompressed.
struct Call {
  std::string method, target, idempotency_key, body;
};
std::vector<Call> calls_of(const std::string& stub);

inline std::chrono::milliseconds milliseconds_in(const std::string& text) {
  return std::chrono::milliseconds(std::stoll(text));
}

}  // namespace seedbed::http
