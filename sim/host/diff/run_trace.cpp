#include "sim/host/diff/run_trace.h"

#include <fmt/format.h>

#include <cstdlib>
#include <span>
#include <utility>

namespace seedbed::host {

namespace {

std::vector<std::string> arguments_of(std::vector<std::string> words,
                                      const ScenarioOptions& options, std::uint64_t seed) {
  words.insert(words.end(), {"--seed", std::to_string(seed)});
  for (const std::string& word : options.arguments()) words.push_back(word);
  return words;
}

/// Returns the number of events before the first line that differs, if one does.
std::optional<std::uint64_t> common_events(const RunName& left, const RunName& right) {
  ChildProcess a(arguments_of({"run", "--digest", "--line-hashes"}, left.options, left.seed));
  ChildProcess b(arguments_of({"run", "--digest", "--line-hashes"}, right.options, right.seed));
  for (std::uint64_t events = 0, x = 0, y = 0;; events += x & 1) {
    const bool has_x = a.read_word(x), has_y = b.read_word(y);
    if (has_x != has_y || x != y) return events;
    // A process that crashed has not printed its last hashes.
    if (!has_x) return a.wait() == 0 && b.wait() == 0 ? std::nullopt : std::optional(events);
  }
}

}  // namespace

RunTrace::RunTrace(const ScenarioOptions& options, std::uint64_t seed, std::uint64_t around)
    : child_(arguments_of({"run", "--digest", "--around", std::to_string(around)}, options, seed)) {
  if (std::string line; child_.read_line(line)) skipped_ = std::strtoull(line.c_str(), nullptr, 10);
}

bool RunTrace::next(std::string& line) {
  while (child_.read_line(line)) {
    if (!line.starts_with(kStateMark)) return true;
    states_.push_back(line.substr(kStateMark.size()));
  }
  if (!std::exchange(has_ended_, true) && child_.wait() != 0)
    throw TraceCutShort("a run has no end, and the traces agree as far as it came");
  return false;
}

/// They follow the messages that the event sends.
std::vector<std::string> RunTrace::states() {
  std::string line;
  try {
    while (states_.empty() && next(line) && !line.starts_with('#')) continue;
  } catch (const TraceCutShort&) {
    return {};
  }
  return states_;
}

std::optional<Parting> find_parting(RunName& left, RunName& right) {
  const std::optional<std::uint64_t> common = common_events(left, right);
  if (!common) return std::nullopt;
  for (const std::uint64_t event : {*common, std::uint64_t{0}}) {
    RunTrace a(left.options, left.seed, event), b(right.options, right.seed, event);
    std::optional<Parting> parting = find_parting([&](std::string& line) { return a.next(line); },
                                                  [&](std::string& line) { return b.next(line); });
    if (!parting) break;
    // Runs that are not deterministic may have parted earlier this time.
    if (a.skipped() != b.skipped() || (parting->last_event == 0 && a.skipped() > 0)) continue;
    parting->line += a.skipped();
    left.states = a.states();
    right.states = b.states();
    return parting;
  }
  return std::nullopt;
}

std::vector<std::string> states_of(const Parting& parting, const std::string& line,
                                   const RunName& run) {
  const std::string digest = fmt::format("{:016x}", parting.digest);
  std::vector<std::string> all = run.states;
  if (all.empty() || all.front() != digest) {
    all.clear();
    ChildProcess child(arguments_of({"run", "--state-after", std::to_string(parting.last_event)},
                                    run.options, run.seed));
    for (std::string found; child.read_line(found);) all.push_back(found);
  }
  if (all.empty() || all.front() != digest) return {};
  std::vector<std::string> states;
  for (const std::string& found : std::span(all).subspan(1)) {
    const std::string node = found.substr(0, found.find(' '));
    const bool told = node == node_of(parting.event) || node == node_of(line);
    if (told && !found.ends_with(' ')) states.push_back(found);
  }
  return states;
}

}  // namespace seedbed::host
