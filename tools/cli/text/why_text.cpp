#include "tools/cli/text/why_text.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/run/result.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/timeline.h"

namespace seedbed::cli {

namespace {

using Reason = StoryLine::Reason;

constexpr std::size_t kDefaultTraceWidth = 100;  // Used if stdout is not a terminal.

std::size_t width() {
  const std::size_t terminal = screen_width(stdout);
  return terminal == 0 ? kDefaultTraceWidth : terminal;
}

std::string_view mark_of(Reason reason) {
  constexpr std::string_view kMarks[] = {">", "!", "+", " ", " ", "="};
  return kMarks[static_cast<std::size_t>(reason)];
}

double seconds_of(Time t) { return static_cast<double>(t.count()) / 1e9; }

std::string line_of(const StoryLine& line, const NodeNames& name, std::size_t width) {
  std::string text = fmt::format("{:>9.3f}s {:>7} {} {:<3} {}", seconds_of(line.at),
                                 fmt::format("#{}", line.event), mark_of(line.reason),
                                 line.node ? name(line.node) : "", line.what);
  const std::string& more = line.changed.empty() ? line.content : line.changed;
  if (!more.empty()) text += ": " + more;
  text = shown(text);
  std::replace(text.begin(), text.end(), '\n', ' ');
  if (text.size() > width) {
    std::size_t end = width - 3;
    while (end > 0 && (static_cast<unsigned char>(text[end]) >> 6) == 2) --end;  // UTF-8 tail.
    text = text.substr(0, end) + "...";
  }
  return line.reason == Reason::kEnd ? styled(Style::kRed, text) : text;
}

std::string legend(const Why& found, const std::string& check) {
  std::string text;
  for (const Reason reason : {Reason::kNeeded, Reason::kMissed, Reason::kMilestone}) {
    const bool used = std::ranges::any_of(found.story, [&](auto& l) { return l.reason == reason; });
    const std::string line = fmt::format("  {} {}", mark_of(reason), reason_text(reason, check));
    if (used) text += styled(Style::kDim, line) + '\n';
  }
  return text;
}

int percent_of(const Futures& f) { return (f.permille() + 5) / 10; }

std::string no_return_text(const Why& found, const NodeNames& name) {
  const NoReturn& n = found.no_return;
  if (!found.missing.empty()) return found.missing;
  if (!found.turn) return undecided_text(n);
  std::string event = found.turn->node ? name(found.turn->node) + " " : "";
  if (found.turn->what.find(" from ") != std::string::npos) event += "receives ";
  event += found.turn->what;
  const std::string& content = found.turn->content;
  if (!content.empty()) event += (content.starts_with("sends ") ? " and " : ", ") + content;
  return fmt::format(
      "critical event at {:.3f}s, #{}: {}\n"
      "  replays fail {}% of the time if they diverge before it, and {}% if after it",
      seconds_of(found.turn->at), n.decided->event(), shown(event), percent_of(n.decided->before),
      percent_of(n.decided->after));
}

}  // namespace

std::string why_text(const WhyStory& story) {
  const NodeNames& name = story.run.world().names();
  std::string text, check;
  if (story.violation) {
    check = shown(story.violation->check);
    text = fmt::format("{} at {}: {}\n\n", styled(Style::kBold, check),
                       to_text(story.violation->at), shown(story.violation->message));
  }
  if (story.found.first_event > 1) {
    text += fmt::format("  (the trace starts at event {})\n", grouped(story.found.first_event));
  }
  for (const StoryLine& line : story.found.story) text += line_of(line, name, width()) + '\n';
  text += '\n';
  if (story.violation) {
    text += legend(story.found, check);
    text += no_return_text(story.found, name) + '\n';
  }
  return text + styled(Style::kDim, "replay: " + story.command) + '\n';
}

std::string why_end(const WhyStory& story, std::size_t lines) {
  const NodeNames& name = story.run.world().names();
  const std::vector<StoryLine>& all = story.found.story;
  const std::size_t first = all.size() - std::min(lines, all.size());
  std::string text;
  for (std::size_t i = first; i < all.size(); ++i) text += line_of(all[i], name, width()) + '\n';
  return text + no_return_text(story.found, name) + '\n';
}

}  // namespace seedbed::cli
