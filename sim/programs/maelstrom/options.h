// Turns the options of `maelstrom test` into an ordinary scenario. The defaults are Maelstrom's.
//
//   maelstrom_scenario({.command = {"/src/echo"}, .workload = "echo"});   // "protocol:
//   maelstrom..."
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::maelstrom {

struct MaelstromOptions {
  std::vector<std::string> command = {};  // --bin and its arguments.
  std::string workload = "lin-kv";
  std::optional<std::uint32_t> node_count = {};
  std::vector<std::string> nodes = {};  // Names, which `node_count` overrides.
  std::string concurrency = "1n";
  std::uint32_t time_limit = 60;  // In seconds.
  std::string rate = "5";
  std::uint32_t latency = 0;  // In milliseconds.
  std::string latency_dist = "constant";
  std::string nemesis = {};
  std::string nemesis_interval = "10";
  std::string topology = "grid";
  std::string availability = {};
  std::string consistency_models = "strict-serializable";
  std::optional<std::uint32_t> key_count = {};
  std::uint32_t max_txn_length = 4;
  std::uint32_t max_writes_per_key = 16;
  bool has_races = true;  // Requests may overlap, and the seed chooses the thread schedule.
};

/// Returns the text of a scenario file. Throws BadInput, which names the option.
std::string maelstrom_scenario(const MaelstromOptions& options);

/// Splits a list at commas and white space.
std::vector<std::string> split_option_list(const std::string& text);

}  // namespace seedbed::maelstrom
