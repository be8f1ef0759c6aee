#include "sim/programs/maelstrom/options.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <span>
#include <sstream>

#include "sim/base/text.h"
#include "sim/host/errors.h"
#include "sim/host/format.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/workload/workload.h"

namespace seedbed::maelstrom {

using host::BadInput;
using host::shown;

namespace {

constexpr std::string_view kMaelstromWorkloads[] = {
    "broadcast", "echo",       "g-counter",       "g-set",           "kafka",
    "lin-kv",    "pn-counter", "txn-list-append", "txn-rw-register", "unique-ids"};
constexpr std::string_view kMaelstromTopologies[] = {"grid",  "line",  "total", "tree",
                                                     "tree2", "tree3", "tree4"};
constexpr std::string_view kMaelstromLatencies[] = {"constant", "uniform", "exponential"};
constexpr std::string_view kMaelstromNemeses[] = {"partition"};

/// A message takes about this long under Maelstrom even with --latency 0. If it took no time at
/// all, operations would never overlap, and races would go unnoticed.
constexpr Duration kLeastLatency = 100_us;

[[noreturn]] void refuse_option(std::string_view option, std::string_view expected,
                                const std::string& got) {
  throw BadInput(fmt::format("{}: expected {}, got '{}'", option, expected, shown(got)));
}

void require_one_of(std::string_view option, std::span<const std::string_view> words,
                    const std::string& got) {
  if (std::ranges::find(words, got) != words.end()) return;
  refuse_option(
      option, fmt::format("{}{}", words.size() > 1 ? "one of " : "", fmt::join(words, ", ")), got);
}

/// Returns nothing unless the text is a decimal number from `least` to `most`.
std::optional<double> decimal_within(const std::string& text, double least, double most) {
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole_text = error == std::errc{} && end == text.data() + text.size();
  return is_whole_text && number >= least && number <= most ? std::optional(number) : std::nullopt;
}

/// The servers, and the clients that `--concurrency` asks for.
struct Cluster {
  std::uint32_t nodes = 5;
  std::uint32_t first = 0;
  std::uint64_t clients = 0;
};

Cluster cluster_of(const MaelstromOptions& o) {
  Cluster cluster;
  if (o.node_count) {
    cluster.nodes = *o.node_count;
  } else if (!o.nodes.empty()) {
    cluster.nodes = static_cast<std::uint32_t>(o.nodes.size());
    cluster.first = o.nodes.front() == "n1" ? 1 : 0;
    for (std::uint32_t i = 0; i < cluster.nodes; ++i) {
      if (o.nodes[i] == fmt::format("n{}", cluster.first + i)) continue;
      refuse_option("--node, --nodes or --nodes-file", "consecutive names from n0 or n1",
                    o.nodes[i]);
    }
  }
  const bool per_node = o.concurrency.ends_with('n');
  const char* const last = o.concurrency.data() + o.concurrency.size() - (per_node ? 1 : 0);
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(o.concurrency.data(), last, count);
  if (error != std::errc{} || end != last || count == 0) {
    refuse_option("--concurrency", "a positive number of clients, such as 10, or 2n for 2 per node",
                  o.concurrency);
  }
  cluster.clients = std::uint64_t{count} * (per_node ? cluster.nodes : 1);
  return cluster;
}

Duration latency_of(const MaelstromOptions& o) { return 1_ms * std::int64_t{o.latency}; }

std::string with_line(const MaelstromOptions& o) {
  require_one_of("--topology", kMaelstromTopologies, o.topology);
  std::vector<std::string> words;
  words.reserve(o.command.size());
  for (const std::string& word : o.command) words.push_back(text_to_line(word));
  return fmt::format("with:\n  command: [{}]\n  open_loop: false\n  stop_after_reads: true\n{}{}",
                     fmt::join(words, ", "),
                     o.has_races ? "  processing: 200us\n  shuffle: true\n" : "",
                     o.workload == "broadcast" ? "  topology: " + o.topology + "\n" : "");
}

std::string network_lines(const MaelstromOptions& o) {
  require_one_of("--latency-dist", kMaelstromLatencies, o.latency_dist);
  const Duration mean = latency_of(o);
  std::string latency = to_text(std::max(mean, kLeastLatency));
  if (o.latency > 0 && o.latency_dist == "uniform") {
    latency = fmt::format("{}..{}", to_text(kLeastLatency), to_text(mean * 2 - kLeastLatency));
  } else if (o.latency > 0 && o.latency_dist == "exponential") {
    latency = fmt::format("{{ exponential: {} }}", latency);
  }
  return fmt::format(
      "network:\n  latency: {}\n"
      "  links: [{{ from: clients, to: all, both_ways: true, latency: 0s }}]\n",
      latency);
}

std::string workload_line(const MaelstromOptions& o, const Cluster& cluster) {
  std::string keys = fmt::format("kind: {}, clients: {}", o.workload, cluster.clients);
  const auto rate = decimal_within(o.rate, 0, 1e6);
  if (!rate || (*rate > 0 && *rate < 0.001)) {
    refuse_option("--rate", "0, or 0.001 to 1000000 operations per second", o.rate);
  }
  keys +=
      *rate == 0 ? ", operations: 0" : fmt::format(", rate: {}/s", std::round(*rate * 1e3) / 1e3);
  const bool is_txn = o.workload.starts_with("txn-");
  if (is_txn || o.workload == "kafka") {
    if (o.key_count) keys += fmt::format(", keys: {}", *o.key_count);
    if (o.max_writes_per_key != MaelstromOptions{}.max_writes_per_key) {
      keys += fmt::format(", max_writes_per_key: {}", o.max_writes_per_key);
    }
  }
  if (is_txn) keys += fmt::format(", max_length: {}", o.max_txn_length);
  if (o.workload == "lin-kv") keys += ", timeout: " + to_text(std::max(1_s, latency_of(o) * 10));
  return fmt::format("workload: {{ {} }}\n", keys);
}

/// Partitions and calm periods alternate, and each lasts from nothing to twice the interval.
std::string chaos_lines(const MaelstromOptions& o, const Cluster& cluster) {
  const std::vector<std::string> faults = split_option_list(o.nemesis);
  for (const std::string& fault : faults) require_one_of("--nemesis", kMaelstromNemeses, fault);
  const auto interval = decimal_within(o.nemesis_interval, 0.001, 1e6);
  if (!interval)
    refuse_option("--nemesis-interval", "0.001 to 1000000 seconds", o.nemesis_interval);
  if (faults.empty() || cluster.nodes < 2) return "";
  const std::string length = "1ms.." + to_text(1_ms * std::llround(*interval * 2000));
  std::vector<std::string_view> shapes = {"isolate: random", "partition: halves"};
  if (cluster.nodes == 3) shapes.emplace_back("partition: bridge");
  if (cluster.nodes > 3) {
    shapes.insert(shapes.end(), {"partition: majority_ring", "partition: minority_third"});
  }
  // Maelstrom's first partition begins as soon as the nodes are set up.
  const Duration from = std::min(10_ms + latency_of(o) * 4, 500_ms * std::int64_t{o.time_limit});
  // It is optional, because the nodes of a workload such as unique-ids need no messages.
  std::string text =
      fmt::format("chaos:\n  - from: {}\n    gap: {}\n    optional: true\n    one_of:\n",
                  to_text(from), length);
  for (const std::string_view shape : shapes) {
    text += fmt::format("      - {{ {}, for: {} }}\n", shape, length);
  }
  return text;
}

std::string check_lines(const MaelstromOptions& o) {
  std::string text;
  if (o.workload.starts_with("txn-")) {
    std::vector<std::string_view> known;
    for (const WorkloadCheck& check : find_workload("txn")->checks) known.push_back(check.name);
    const std::vector<std::string> models = split_option_list(o.consistency_models);
    if (models.empty()) require_one_of("--consistency-models", known, o.consistency_models);
    for (const std::string& model : models) require_one_of("--consistency-models", known, model);
    text = fmt::format("check: [{}]\n", fmt::join(models, ", "));
  }
  if (o.availability.empty()) return text;
  const auto fraction = o.availability == "total" ? 1.0 : decimal_within(o.availability, 0, 1);
  if (!fraction) refuse_option("--availability", "total, or a number from 0 to 1", o.availability);
  const Probability share{static_cast<std::uint32_t>(std::llround(*fraction * Probability::kOne))};
  return text + fmt::format("availability: {}\n", to_text(share));
}

}  // namespace

std::vector<std::string> split_option_list(const std::string& text) {
  std::string spaced = text;
  std::ranges::replace(spaced, ',', ' ');
  std::istringstream stream(spaced);
  std::vector<std::string> items;
  for (std::string item; stream >> item;) items.push_back(item);
  return items;
}

std::string maelstrom_scenario(const MaelstromOptions& o) {
  require_one_of("--workload", kMaelstromWorkloads, o.workload);
  const Cluster cluster = cluster_of(o);
  std::string text = fmt::format("name: {}\nprotocol: maelstrom\n", o.workload);
  text += with_line(o);
  text += fmt::format("nodes: {}\nfirst_node: n{}\nduration: {}s\n", cluster.nodes, cluster.first,
                      o.time_limit);
  text += network_lines(o);
  // The date is fixed, so that the same command gives the same run on any day.
  text += "clocks: { start: 2027-01-01 }\n";
  text += workload_line(o, cluster);
  text += chaos_lines(o, cluster);
  return text + check_lines(o);
}

}  // namespace seedbed::maelstrom
