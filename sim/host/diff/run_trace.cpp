#include "sim/host/diff/run_trace.h"

#include <fmt/format.h>

#include <cstdlib>
#include <span>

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

class TraceAround {
 public:
  TraceAround(RunName& run, std::uint64_t event)
      : child_(arguments_of({"run", "--digest", "--around", std::to_string(event)}, run.options,
                            run.seed)),
        states_(run.states) {
    child_.read_line(skipped_lines);
  }
  bool next(std::string& line) {
    while (child_.read_line(line)) {
      if (!line.starts_with(kStateMark)) return true;
      states_.push_back(line.substr(kStateMark.size()));
    }
    return false;
  }
  /// They follow the messages that the event sends.
  void read_states() {
    for (std::string line; states_.empty() && next(line) && !line.starts_with('#');) continue;
  }

  std::string skipped_lines;

 private:
  ChildProcess child_;
  std::vector<std::string>& states_;
};

}  // namespace

std::optional<Parting> find_parting(RunName& left, RunName& right) {
  const std::optional<std::uint64_t> common = common_events(left, right);
  if (!common) return std::nullopt;
  for (const std::uint64_t event : {*common, std::uint64_t{0}}) {
    left.states = right.states = {};
    TraceAround a(left, event), b(right, event);
    std::optional<Parting> parting = find_parting([&](std::string& line) { return a.next(line); },
                                                  [&](std::string& line) { return b.next(line); });
    // Runs that are not deterministic may have parted earlier this time.
    const std::uint64_t skipped = std::strtoull(a.skipped_lines.c_str(), nullptr, 10);
    if (event > 0 && (a.skipped_lines != b.skipped_lines ||
                      (parting && parting->last_event == 0 && skipped > 0)))
      continue;
    if (!parting) break;
    parting->line += skipped;
    a.read_states();
    b.read_states();
    return parting;
  }
  return std::nullopt;
}

RunTrace::RunTrace(const ScenarioOptions& options, std::uint64_t seed)
    : child_(arguments_of({"run", "--digest", "--trace", "-"}, options, seed)) {}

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
