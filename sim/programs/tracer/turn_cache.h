// While a TurnCache exists, the real nodes of its thread remember what each turn has produced. A
// node that has had the same inputs as an earlier one gets those results and runs no program. At
// the first new input it catches up as a copy does. This makes repeating a run almost free, and it
// also hides whether a real replay would differ, so never use it to verify one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/interfaces/packets.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

/// A sync for which a thread waits.
struct BegunSync {
  int number = 0;
  std::uint64_t bytes = 0;
};

/// What a job has done in one turn.
struct JobReport {
  int number = 0;
  std::string output;
  std::optional<int> status;  // That of waitpid, if it has ended.
};

/// The state of a node after a turn, and what it has produced in it.
struct TurnResult {
  bool has_program = false, alive = false;
  std::optional<int> ended = {};
  std::int64_t program_wakes = os::kNever, network_wakes = os::kNever;
  std::string output = {}, error_output = {};
  std::vector<ip::Packet> packets = {};
  std::vector<BegunSync> syncs = {};
  std::string nondeterminism = {}, refused = {};
  Incidents incidents = {};
  std::string sdk_output = {};
  std::vector<JobReport> jobs = {};
};

class TurnCache {
 public:
  TurnCache() : outer_(std::exchange(current(), this)) {}
  TurnCache(const TurnCache&) = delete;
  TurnCache& operator=(const TurnCache&) = delete;
  ~TurnCache() { current() = outer_; }

  /// Returns null if the thread has none.
  static TurnCache* of_this_thread() { return current(); }

  /// If it is set, a node calls it while it catches up. It may throw.
  std::function<void(const std::string& node, std::size_t done, std::size_t all)> on_catch_up;

  /// `inputs` is a hash of all that has been done to the node.
  const TurnResult* find(std::uint64_t inputs) const {
    const auto at = results_.find(inputs);
    return at == results_.end() ? nullptr : &at->second;
  }
  /// Does nothing once the cache is full.
  void store(std::uint64_t inputs, const TurnResult& result) {
    if (bytes_ > kMostBytes) return;
    results_.try_emplace(inputs, result);
    bytes_ += sizeof result + result.output.size() + result.error_output.size();
    bytes_ += result.sdk_output.size();
    for (const JobReport& job : result.jobs) bytes_ += sizeof job + job.output.size();
    for (const ip::Packet& packet : result.packets) {
      bytes_ += sizeof packet + std::visit([](const auto& p) { return p.bytes.size(); }, packet);
    }
  }

 private:
  static constexpr std::size_t kMostBytes = std::size_t{256} << 20;

  static TurnCache*& current() {
    thread_local TurnCache* cache = nullptr;
    return cache;
  }

  TurnCache* outer_;
  std::map<std::uint64_t, TurnResult> results_;
  std::size_t bytes_ = 0;
};

}  // namespace seedbed::tracer
