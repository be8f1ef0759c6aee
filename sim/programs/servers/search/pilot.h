// A pilot run records real servers once, so that a swarm can suit its faults to them. It watches
// them boot, serve and run each action, crashes one, restarts it, and changes the members. The
// result depends only on the scenario.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run.h"

// The engine's public headers declare it, and so must not show the namespace `servers`.
namespace seedbed::detail {

struct Pilot {
  enum class Context : std::uint8_t {
    kBoot,
    kFirstUse,  // The point occurs only at the beginning of the load.
    kLoad,
    kAction,
    kRecovery,
  };
  /// A system call at which faults can strike, in one context.
  struct Point {
    Context context = Context::kLoad;
    std::string action;  // With kAction.
    std::string name;    // A call is counted without its stack, and once more with it.
    NodeId node = {};    // The first that has reached it.
    std::uint64_t count = 0;
    Duration last = {};         // From the beginning of the context to its last occurrence.
    Duration longest_gap = {};  // Before any occurrence.
    /// Its server always went on to one other point on the disk, which nothing else led to.
    bool has_successor = false;
    bool is_synced =
        false;  // Whenever it occurred, all earlier changes of its server were durable.
    /// For a request, an error that its callee could well give besides its usual one, or "".
    std::string error = {};
  };
  /// One occurrence of a point on the disk.
  struct Change {
    Time at;
    NodeId node;
    std::string name;
  };
  /// Two activities that may race, and the call before which the first one is held.
  struct Order {
    enum class Chance : std::uint8_t { kHigh, kFair, kLow };
    std::string first, second, call, callee;
    std::uint64_t nth = 1;
    Duration within = {};
    Chance chance = Chance::kLow;
  };
  static constexpr std::size_t kMostOrders = 1'000;

  Duration load;      // How long the load was watched.
  Duration failover;  // From the crash until the others accepted a write. Zero if they did not.
  Duration boot;      // From the restart until that server served. Zero if it did not.
  Duration timeout;   // The longest with which a server has waited for input, up to a minute.
  bool has_datagrams = false;
  std::vector<Point> points;        // By context and name.
  bool is_audit_repeatable = true;  // The workload can go on after an audit.
  std::string audit_failure = {};   // What went wrong when the pilot run tried that, on one line.
  bool catches_up = false;          // See catch_up.h.
  std::vector<Order> orders = {};
  std::vector<NodeId> threaded = {};  // The servers whose threads can be switched.
  std::string failed_check =
      {};  // It has failed in the first audit, which no other can have upset.
  std::set<std::string> variable_parts = {};                          // See variable_words.h.
  std::optional<Duration> addition = {}, removal = {}, upgrade = {};  // Each of one member.
};

}  // namespace seedbed::detail

namespace seedbed::servers {

using detail::Pilot;

/// Whether the scenario has services or test commands.
bool is_application(const Scenario& scenario);

/// Returns null if a swarm of this scenario has no use for a pilot.
std::shared_ptr<const Scenario> pilot_scenario(const Scenario& scenario);
/// `run` is a new run of that scenario. `on_stage` is told what the pilot records next.
Pilot run_pilot(Run& run, const std::function<void(std::string_view)>& on_stage = [](auto) {});

/// These pass a pilot from one process to another.
std::string encode_pilot(const Pilot& pilot);
Pilot decode_pilot(const std::string& bytes);

}  // namespace seedbed::servers
