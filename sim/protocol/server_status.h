// What became of one real server during a run. Results and sweeps print one line for each.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed {

struct ServerStatus {
  NodeId node;
  bool is_running = false;
  bool is_removed = false;  // A fault has removed it permanently, or it is a spare.
  std::uint64_t starts = 0;
  std::uint64_t exits = 0;  // Those that no fault caused, including the fatal signals.
  std::uint64_t fatal_signals = 0;
  std::uint64_t requests = 0;  // The operations that clients sent to it.
  std::uint64_t served = 0;    // Those of the requests that succeeded.
  std::optional<Time> first_served = {};
  std::optional<Time> last_served = {};
  std::string last_exit = {};                    // "exited with status 1", "died of SIGSEGV".
  std::vector<std::string> log = {};             // The lines that explain its last exit.
  std::vector<std::string> declined_calls = {};  // The system calls that are not simulated.
  std::vector<std::string> outside_paths = {};   // What it changed outside its own disk.
  std::string name = {};                         // "n1", or a service's host name.
  bool has_completed = false;                    // It is a job that has exited with code 0.
  bool must_serve = true;                        // It is unwell if it has served nothing.
  std::vector<Time> exited_at = {};              // The times of `exits`.
  std::string image = {}, image_id = {};         // "redis:7", and "sha256:" with its digest.
};

}  // namespace seedbed
