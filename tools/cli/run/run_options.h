// What `seedbed run` has been asked to do.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/host/scenario_source.h"
#include "tools/cli/common/outputs.h"
#include "tools/cli/text/data_folders.h"
#include "tools/cli/text/node_logs.h"

namespace seedbed::cli {

struct RunOptions {
  host::ScenarioOptions scenario;
  bool verify = false;  // again in a fresh process
  bool json = false;
  bool quiet = false;
  bool verbose = false;
  bool digest_only = false;                  // without judging
  bool in_process = false;                   // without limits; a crash ends the program
  std::optional<std::uint64_t> break_at;     // for a debugger: an event
  std::optional<std::uint64_t> state_after;  // Print only the state after this many events.
  bool line_hashes = false;                  // These two serve `diff`: see diff_passes.h.
  std::optional<std::uint64_t> around;
  DataOptions data;
  std::string history;           // a file
  std::string trace;             // a file, or "-"
  std::string spans;             // the same
  std::string sampled = "100%";  // of the traces in `spans`
  std::string report;            // an HTML file
  std::string from, until;       // what it looks at closely; "": the whole run
  std::string nodes;             // the same: "n1,c2"
  LogOptions logs;
  std::string syscalls;  // A directory.
};

struct RunFiles {
  Output history;
  Output trace;  // of --trace or --spans
  Output report;
  Output syscalls;  // The directory.
};

struct LoadedRun {
  std::shared_ptr<const Scenario> scenario;
  std::vector<std::string> drawn;  // what swarm drew for it
  RunFiles files;
};

}  // namespace seedbed::cli
