// The commands of the program that the workload `http` and `like: stub` run on their nodes. Each
// returns its exit code. Durations are in milliseconds.
#pragma once

#include <chrono>
#include <cstdio>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::http {

using Arguments = std::span<const std::string>;

/// Runs one of client/commands.h.
int run_client(const std::string& command, Arguments arguments);
/// WITHIN LINGER MOST BATCHES KEY_CONFLICTS IDENTIFIER_FIELD IDEMPOTENCY_KEY (STUB ROUTE)...:
/// checks that each accepted identifier reaches each stub, and that none does so more than MOST
/// times, unless that is 0. The next four are keys of the workload, with a line for each item of a
/// list.
int check_arrivals(Arguments arguments);
/// OPTION...: answers every request or takes every message, and records it.
int run_stub(Arguments arguments, bool is_mail);

/// A record is one line, so this stands for the line breaks of a body.
inline constexpr char kRecordedLineEnd = '\r';

/// A message has this method. Its target is its recipients and its subject.
inline constexpr const char* kMail = "MAIL";

/// A request that a stub has recorded, with its body decompressed.
struct Call {
  std::string method, target, body;
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string issued = {};  // The number that stood for {unique} in the response, if any.
};
std::vector<Call> calls_of(const std::string& stub);
/// Returns them as the stub has stored them.
std::string records_of(const std::string& stub);

/// Prints a line for Seedbed, with a mark of sim/programs/servers/traffic/round_report.h.
inline void report(std::string_view mark, const std::string& text) {
  std::puts((std::string(mark) + text).c_str());
  std::fflush(stdout);  // Seedbed notes the time.
}

inline std::chrono::milliseconds milliseconds_in(const std::string& text) {
  return std::chrono::milliseconds(std::stoll(text));
}

}  // namespace seedbed::http
