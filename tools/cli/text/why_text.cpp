#include "tools/cli/text/why_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <span>

#include "sim/run/result.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/side_by_side.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

using Reason = StoryLine::Reason;

std::size_t trace_width() {
  constexpr std::size_t kDefault = 80, kLeast = 60;
  const std::size_t terminal = screen_width(result_stream());
  return terminal == 0 ? kDefault : std::max(terminal, kLeast);
}

std::string paragraph(std::string_view text) { return wrapped(text, trace_width()) + '\n'; }

std::string time_text(Time t) {
  return fmt::format("{:.3f}s", static_cast<double>(t.count()) / 1e9);
}

std::string one_line(std::string_view text) {
  std::string line = shown(text);
  std::ranges::replace(line, '\n', ' ');
  return line;
}

/// Shortens a message's content to `room` columns. Fields that are not set or repeat the sender go
/// first, and then a request's id.
std::string fitted(std::string text, std::size_t room, std::string_view sender = "") {
  for (const auto& [name, value] : fields_of(text)) {
    const bool is_dull = value == "0" || value == "[]" || value == "nobody" || value == sender;
    const std::size_t at = (" " + text + " ").find(fmt::format(" {}={} ", name, value));
    if (text.size() > room && is_dull && at != text.npos)
      text.erase(at, name.size() + value.size() + 2);
  }
  if (const Fields fields = fields_of(text);
      text.size() > room && fields.size() > 1 && fields[0].first == "id") {
    text.erase(0, fields[0].second.size() + std::string_view("id= ").size());
  }
  if (text.size() <= room) return text.substr(0, text.find_last_not_of(' ') + 1);
  if (room < 16) return "...";
  std::size_t end = room - 4;
  if (const std::size_t blank = text.rfind(' ', end); blank != text.npos) end = blank;
  while (end > 0 && (static_cast<unsigned char>(text[end]) >> 6) == 2) --end;  // UTF-8 tail.
  return text.substr(0, end) + " ...";
}

/// The same, but the result always has `kept`, which is one of the fields at any depth.
std::string fitted_around(const std::string& text, const std::string& kept, std::size_t room,
                          std::string_view sender = "") {
  const std::string whole = fitted(text, room, sender);
  if (whole.contains(kept)) return whole;
  return fitted(text, room - std::min(room, kept.size() + 1), sender) + " " + kept;
}

/// Returns `slots[3]` of `slots[3].value`, or "".
std::string element_of(const Change& change) {
  const std::size_t end = change.field.find("].");
  return end == change.field.npos ? "" : change.field.substr(0, end + 1);
}

/// Fills `most` rows with whole changes. A new role never hides the change after it.
std::vector<std::string> change_rows(const std::vector<Change>& changes, std::size_t room,
                                     std::size_t most) {
  std::vector<std::string> rows;
  for (const Change& change : changes) {
    // A further change of the same element is written as `.field`.
    const bool is_same_element = !rows.empty() && element_of(change) == element_of(*(&change - 1));
    const std::string text =
        one_line(text_of(change).substr(is_same_element ? element_of(change).size() : 0));
    const std::size_t tail = &change == &changes.back() ? 0 : std::string_view(", ...").size();
    if (!rows.empty() && rows.back().size() + 2 + text.size() + tail <= room) {
      rows.back() += ", " + text;
    } else if (rows.size() < most || (&change == &changes[1] && changes[0].field == "role")) {
      rows.push_back(text);
    } else {
      rows.back() += ", ...";
      break;
    }
  }
  return rows;
}

/// Returns the rows of one event, each of at most `room` columns unless it is a single word.
std::string event_rows(const StoryLine& line, std::size_t room, bool is_server, bool is_detailed) {
  // The violation's own event and a restart are worth more rows than the others.
  const std::size_t most = line.reason == Reason::kEnd || line.what == "boot" ? (is_server ? 4 : 2)
                           : is_detailed                                      ? 2
                                                                              : 1;
  std::string head = one_line(line.what);
  const std::size_t rest = most * room - std::min(most * room, head.size() + 2);
  std::vector<std::string> rows = change_rows(line.changes, room - 2, most);
  if (!line.content.empty()) {
    const std::string& content = line.excerpt.empty() ? line.content : line.excerpt;
    head += ": " + fitted_around(one_line(content), one_line(line.received_field), rest,
                                 head.substr(head.rfind(' ') + 1));
  } else if (rows.size() == 1 && head.size() + 2 + rows[0].size() <= room) {
    head += ": " + std::exchange(rows, {})[0];
  }
  if (is_detailed && !line.held.empty()) {
    std::string held = "has";
    for (const auto& [field, value] : line.held) {
      const std::string more = one_line(field == "role" ? value : field + "=" + value);
      const std::size_t limit = line.reason == Reason::kEnd ? 2 * room - 16 : room - 2;
      if (held.size() + 1 + more.size() <= limit) held += " " + more;
    }
    rows.insert(rows.begin(), held);
  }
  if (is_detailed && !line.sent.empty())
    rows.push_back(fitted_around(one_line(line.sent[0]), one_line(line.sent_field), room - 2));
  for (const std::string& note : line.notes) rows.push_back(fitted(one_line(note), 3 * room));
  for (const std::string& row : rows) head += "\n  " + row;
  return wrapped(head, room);
}

char mark_of(const StoryLine& line) {
  constexpr std::string_view kMarks = ">!+ *";
  if (line.is_suspect && line.reason != Reason::kEnd) return 'x';
  return kMarks[static_cast<std::size_t>(line.reason)];
}

std::string lines_text(std::span<const StoryLine> lines, const NodeNames& names,
                       const std::vector<bool>& is_detailed = {}) {
  std::string all;
  std::size_t name_width = 2;
  for (const StoryLine& line : lines) {
    if (line.node)
      name_width = std::max(name_width, std::min<std::size_t>(names(line.node).size(), 12));
  }
  for (const StoryLine& line : lines) {
    const auto index = static_cast<std::size_t>(&line - lines.data());
    std::string text = fmt::format(
        "{:>{}} {:>{}} {} {:<{}}  ", time_text(line.at), time_text(lines.back().at).size(),
        fmt::format("#{}", line.event), std::to_string(lines.back().event).size() + 1,
        mark_of(line), line.node ? names(line.node) : "", name_width);
    const std::size_t indent = text.size();
    const std::size_t room = trace_width() - indent;
    std::size_t column = 0;
    for (const char c : event_rows(line, room, line.node.value <= names.servers,
                                   index < is_detailed.size() && is_detailed[index])) {
      const bool takes_column = c != '\n' && (static_cast<unsigned char>(c) >> 6) != 2;
      if (c == '\n' || (takes_column && column == room)) {  // JSON can be one long word.
        (text += '\n').append(indent, ' ');
        column = 0;
      }
      if (c != '\n') text += c;
      column += takes_column;
    }
    all += (line.reason == Reason::kEnd ? styled(Style::kRed, text) : text) + '\n';
  }
  return all;
}

/// Drops the lightest lines until the trace fits, and then gives the heaviest ones their details.
std::string story_text(std::vector<StoryLine> lines, const NodeNames& names,
                       std::ptrdiff_t most_rows) {
  const auto fits = [&](const std::vector<bool>& is_detailed) {
    return std::ranges::count(lines_text(lines, names, is_detailed), '\n') <= most_rows;
  };
  const auto weight_of = [](const StoryLine& line) {
    constexpr int kOfRepeats = 60;
    return line.reason == Reason::kRepeats ? kOfRepeats : line.weight;
  };
  while (lines.size() > 1 && !fits({})) lines.erase(std::ranges::min_element(lines, {}, weight_of));
  std::vector<std::size_t> order(lines.size());
  std::iota(order.rbegin(), order.rend(), 0);
  std::ranges::stable_sort(order, std::greater{},
                           [&](std::size_t i) { return weight_of(lines[i]); });
  std::vector<bool> is_detailed(lines.size(), false);
  for (const std::size_t i : order) {
    is_detailed[i] = true;
    is_detailed[i] = fits(is_detailed);
  }
  return lines_text(lines, names, is_detailed);
}

/// Returns one row per server, with the fields in columns.
std::string states_text(const States& states, const NodeNames& names, bool is_doubt) {
  if (states.empty()) return "";
  std::vector<std::string> rows;
  for (const auto& state : states) rows.push_back("  " + names(state.first));
  const auto longest = [&] { return std::ranges::max(rows, {}, &std::string::size).size(); };
  for (std::size_t i = 0, more = 1; more > 0; ++i) {
    const std::size_t column = longest() + (i == 0 ? 2 : 1);
    more = 0;
    for (std::size_t s = 0; s < states.size(); ++s) {
      if (i >= states[s].second.size()) continue;
      const auto& [name, value] = states[s].second[i];
      rows[s].resize(std::max(rows[s].size() + 1, column < trace_width() ? column : 0), ' ');
      rows[s] += fitted(one_line(name == "role" ? value : name + "=" + value), trace_width() - 8);
      ++more;
    }
  }
  std::string text = is_doubt ? "\nState at the end:\n" : "\nState at the violation:\n";
  for (const std::string& row : rows) text += paragraph(row);
  return text;
}

std::string legend(const std::vector<StoryLine>& story) {
  constexpr std::string_view kMeanings[] = {"x suspect", "! one replay without it passed",
                                            "+ one replay with it passed", "* repeats"};
  std::string text;
  for (const std::string_view meaning : kMeanings) {
    if (std::ranges::contains(story, meaning[0], mark_of))
      (text += text.empty() ? "" : "  ") += meaning;
  }
  return text.empty() ? "" : styled(Style::kDim, text) + '\n';
}

/// A critical event outside the trace merely chose a timeout or a latency, so it is not shown.
std::string critical_text(const Why& found) {
  if (!found.turn || found.turn->what == "boot") return "";
  if (std::ranges::count(found.story, found.turn->event, &StoryLine::event) == 0) return "";
  const auto percent = [](const Futures& f) { return (f.permille() + 5) / 10; };
  return paragraph(fmt::format("The probability of this failure rises from {}% to {}% at #{}.",
                               percent(found.no_return.decided->before),
                               percent(found.no_return.decided->after), found.turn->event));
}

std::string summary_text(const Why& found) {
  std::string text;
  for (const std::string& sentence : found.summary) text += paragraph(one_line(sentence));
  return text;
}

}  // namespace

std::string why_text(const WhyStory& story) {
  const NodeNames& names = story.run.world().names();
  const Why& found = story.found;
  std::string text;
  if (const auto& v = story.violation) {
    text = paragraph(fmt::format("{}{} at {}: {}", styled(Style::kBold, shown(v->check)),
                                 v->is_doubt ? " is unknown" : "", time_text(v->at),
                                 shown(v->message)));
    text += summary_text(found) + critical_text(found) + '\n';
  }
  if (!story.shrunk.empty()) text = paragraph(story.shrunk) + '\n' + text;
  const std::string command = (story.shrunk.empty() ? "replay: " : "keep: ") + story.command;
  // The states get their rows only if the story keeps enough of its own.
  constexpr std::ptrdiff_t kMostRows = 40, kFewestOfStory = 10, kEnoughForStory = 24;
  const auto rows_of = [](const std::string& lines) { return std::ranges::count(lines, '\n'); };
  const auto command_rows = static_cast<std::ptrdiff_t>((command.size() - 1) / trace_width() + 1);
  const std::ptrdiff_t room = kMostRows - rows_of(text + legend(found.story)) - command_rows;
  std::string states =
      states_text(found.states, names, story.violation && story.violation->is_doubt);
  const std::ptrdiff_t needed = std::min(rows_of(lines_text(found.story, names)), kEnoughForStory);
  if (room - rows_of(states) < needed) states.clear();
  text += story_text(found.story, names, std::max(room - rows_of(states), kFewestOfStory));
  return text + legend(found.story) + states + styled(Style::kDim, command) + '\n';
}

std::string why_of_servers(const Why& found, const NodeNames& names) {
  constexpr std::ptrdiff_t kMostRows = 60;  // A line of a log needs more room than a message.
  return summary_text(found) + (found.summary.empty() ? "" : "\n") +
         (found.interleaving ? side_by_side_text(*found.interleaving, trace_width()) + '\n' : "") +
         story_text(found.story, names, kMostRows);
}

std::string why_end(const WhyStory& story, std::size_t lines) {
  const std::span<const StoryLine> all = story.found.story;
  return summary_text(story.found) +
         lines_text(all.last(std::min(lines, all.size())), story.run.world().names());
}

}  // namespace seedbed::cli
