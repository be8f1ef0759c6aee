// The debugger's commands that move in time, and those that read the recording.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>

#include "sim/base/text.h"
#include "sim/programs/nodes/log.h"
#include "sim/scenario/yaml/units.h"
#include "tools/cli/debug/commands.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli::debugger {

namespace {

constexpr std::size_t kAnyCount = std::numeric_limits<std::int32_t>::max();

bool is_number(std::string_view word) {
  return !word.empty() && word.find_first_not_of("0123456789") == word.npos;
}

/// Returns the first line with the text after the present, or else the first one of all.
Moment moment_of_line(const Session& session, std::string_view text) {
  const auto& lines = session.recording().lines;
  const std::size_t next = session.recording().lines_until(session.moment());
  for (std::size_t i = 0; i < lines.size() && !text.empty(); ++i) {
    const Recording::Line& line = lines[(next + i) % lines.size()];
    if (line.text.contains(text)) return line.moment;
  }
  throw BadInput(fmt::format("no line of the log contains '{}'", shown(text)));
}

Moment moment_of(const Session& session, std::string_view text) {
  const Recording& recording = session.recording();
  const std::string_view kind = take_word(text);
  if (kind == "log") return moment_of_line(session, text);
  if (kind == "event") return number_in(text, "an event", recording.end());
  if (kind == "fault")
    return recording.faults[number_in(text, "a fault", recording.faults.size()) - 1].moment;
  if (kind == "start") return recording.moment_at(Time{});
  if (kind == "end") return recording.end();
  if (kind == "failure") {
    const std::optional<Violation>& violation = recording.violation;
    if (!violation) throw BadInput("this run has no violation");
    const bool has_event =
        violation->event > 0 && recording.time_of(violation->event) == violation->at;
    return has_event ? violation->event : recording.moment_at(violation->at);
  }
  throw BadInput(fmt::format(
      "expected a time such as 2.5s, start, failure, end, fault N, event N or log TEXT, got '{}'",
      shown(kind)));
}

/// `target` has the arguments of Session::move_to.
void arrive_at(Session& session, auto... target) {
  const Recording& recording = session.recording();
  session.move_to(target...);
  const Moment moment = session.moment();
  const auto next = std::ranges::find(recording.faults, moment, &Recording::Injected::moment);
  std::string where =
      fmt::format("at {}, after event {}", to_text(session.now()), session.moment());
  if (next != recording.faults.end()) {
    where +=
        fmt::format(", just before fault {}: {}", next - recording.faults.begin() + 1, next->text);
  } else if (session.moment() == recording.end()) {
    where += fmt::format(", the end; digest {:016x}", session.present().world().digest());
  }
  print_wrapped(stderr, where + '\n');
  if (const std::size_t count = recording.lines_until(session.moment()); count > 0) {
    print_diagnostic("{}", row_of(session, recording.lines[count - 1]));
  }
}

/// A number counts the lines of the log, of which several may belong to one moment.
void step(Session& session, std::string_view amount, int direction) {
  const Recording& recording = session.recording();
  Moment moment = session.moment();
  if (!amount.empty() && !is_number(amount)) {
    const Parsed<Duration> time = parse_duration(amount);
    if (!time.value) throw BadInput(time.error);
    return arrive_at(session, session.now() + *time.value * direction);
  }
  for (std::size_t left = amount.empty() ? 1 : number_in(amount, "a count", kAnyCount); left > 0;
       --left) {
    if (moment == (direction > 0 ? recording.end() : 0)) break;
    const std::size_t count = recording.lines_until(direction > 0 ? moment : moment - 1);
    if (direction < 0) moment = count > 0 ? recording.lines[count - 1].moment : 0;
    else moment = count < recording.lines.size() ? recording.lines[count].moment : recording.end();
  }
  arrive_at(session, moment);
}

}  // namespace

std::string_view take_word(std::string_view& line) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const auto trim = [&] {
    line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
    line = line.substr(0, line.find_last_not_of(kBlanks) + 1);
  };
  trim();
  const std::string_view word = line.substr(0, line.find_first_of(kBlanks));
  line.remove_prefix(word.size());
  trim();
  return word;
}

std::size_t number_in(std::string_view word, std::string_view noun, std::size_t most) {
  if (most == 0) throw BadInput(fmt::format("expected {}, but this run has none", noun));
  const auto number = parse_integer(word, 1, static_cast<std::int64_t>(most)).value;
  if (number) return static_cast<std::size_t>(*number);
  throw BadInput(fmt::format("expected {} from 1 to {}, got '{}'", noun, most, shown(word)));
}

/// A terminal gets at most two rows of a line, and any other reader all of it.
std::string row_of(const Session& session, const Recording::Line& line) {
  const Recording& recording = session.recording();
  std::string row = to_text(recording.time_of(line.moment));
  if (!recording.has_programs()) row += fmt::format(" #{}", line.moment);
  row += fmt::format(" {} {}", line.node ? session.name(line.node) : "--", shown(line.text));
  std::ranges::replace(row, '\n', ' ');
  const std::size_t width = screen_width(result_stream());
  return (width == 0 ? row : nodes::printable(row, 2 * width - 8)) + '\n';
}

void go_to(Session& session, std::string_view moment) {
  const std::optional<Duration> time = parse_duration(moment).value;
  if (time) return arrive_at(session, Time{} + *time);
  const Moment found = moment_of(session, moment);
  if (!moment.starts_with("fault")) return arrive_at(session, found);
  arrive_at(session, found, session.recording().time_of(found + 1));
}

void go_forward(Session& session, std::string_view amount) { step(session, amount, 1); }

void go_back(Session& session, std::string_view amount) { step(session, amount, -1); }

void show_log(Session& session, std::string_view node_and_count) {
  std::size_t left = 20;
  NodeId node;
  while (!node_and_count.empty()) {
    const std::string_view word = take_word(node_and_count);
    if (is_number(word)) left = number_in(word, "a count", kAnyCount);
    else node = session.node(word);
  }
  const auto& lines = session.recording().lines;
  const auto is_wanted = [&](std::size_t i) {
    return !node || !lines[i].node || lines[i].node == node;
  };
  const std::size_t end = session.recording().lines_until(session.moment());
  std::size_t first = end;
  while (first > 0 && left > 0) left -= is_wanted(--first) ? 1U : 0U;
  for (; first < end; ++first) {
    if (is_wanted(first)) fmt::print(result_stream(), "{}", row_of(session, lines[first]));
  }
}

void search_log(Session& session, std::string_view text) {
  moment_of_line(session, text);
  for (const Recording::Line& line : session.recording().lines) {
    throw_if_cancelled();
    if (line.text.contains(text)) fmt::print(result_stream(), "{}", row_of(session, line));
  }
}

void list_faults(Session& session, std::string_view /*nothing*/) {
  const Recording& recording = session.recording();
  if (recording.faults.empty()) fmt::print(result_stream(), "This run has no faults.\n");
  for (std::size_t i = 0; i < recording.faults.size(); ++i) {
    const Recording::Injected& fault = recording.faults[i];
    print_wrapped(result_stream(),
                  fmt::format("{:3}  {}  {}\n", i + 1, to_text(recording.time_of(fault.moment + 1)),
                              shown(fault.text)));
  }
}

void list_nodes(Session& session, std::string_view /*nothing*/) {
  const World& world = session.present().world();
  for (NodeId n{1}; n.value <= world.nodes(); ++n.value) {
    const ProcessBase* const process = world.process(n);
    std::string state(process == nullptr ? kDown : process->role());
    if (state.empty()) state = "up";
    fmt::print(result_stream(), "{:<12} {}{}\n", session.name(n), state,
               world.is_paused(n) ? ", paused" : "");
  }
}

}  // namespace seedbed::cli::debugger
