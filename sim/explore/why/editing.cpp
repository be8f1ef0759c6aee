#include "sim/explore/why/editing.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "sim/base/ascii.h"

namespace seedbed::detail {

namespace {

/// Splits "a {b c} d" at the blanks outside of brackets.
std::vector<std::string_view> items_of_list(std::string_view list) {
  std::vector<std::string_view> items;
  int depth = 0;
  for (std::size_t begin = 0, i = 0; i <= list.size(); ++i) {
    if (i < list.size()) depth += std::string_view("[{").contains(list[i]);
    if (i < list.size()) depth -= std::string_view("]}").contains(list[i]);
    if (i < list.size() && (list[i] != ' ' || depth > 0)) continue;
    items.push_back(list.substr(begin, i - begin));
    begin = i + 1;
  }
  return items;
}

/// Of each long list, it keeps the items with a subject's value, or else the first one.
std::string excerpt_of(std::string text, const Focus& focus) {
  constexpr std::size_t kLongList = 100, kMostItems = 3;
  for (const auto& [name, value] : fields_of(text)) {
    if (value.size() <= kLongList || !value.starts_with('[') || !value.ends_with(']')) continue;
    const auto items = items_of_list(std::string_view(value).substr(1, value.size() - 2));
    std::vector<std::string_view> kept;
    for (const std::string_view item : items) {
      if (kept.size() < kMostItems && focus.mentions(item)) kept.push_back(item);
    }
    if (kept.empty()) kept.push_back(items.front());
    if (kept.size() == items.size()) continue;
    text.replace(text.find(value), value.size(),
                 fmt::format("[{} and {} more]", fmt::join(kept, " "), items.size() - kept.size()));
  }
  return text;
}

/// Whether a word of a name such as "CheckPredecessorTimer" is a field of the violation.
bool names_field(std::string_view name, const Focus& focus) {
  const auto continues_word = [](char, char next) { return next < 'A' || next > 'Z'; };
  return std::ranges::any_of(name | std::views::chunk_by(continues_word), [&](const auto& word) {
    return focus.is_about(in_lower_case(std::string(word.begin(), word.end())));
  });
}

/// A timer is routine if it fires often, concerns no subject, and sends no message of the story.
void remove_routine_timers(const Record& record, const Focus& focus,
                           std::vector<StoryLine>& story) {
  constexpr int kOften = 10;
  std::map<std::string, int> fired;
  for (const Record::Handler& step : record.handlers()) {
    if (step.kind == "timer") ++fired[short_name(step)];
  }
  std::set<std::size_t> causes;
  for (const StoryLine& line : story) {
    if (const std::size_t h = record.handler_of(line.event); h != Record::kNone)
      causes.insert(line.message && line.message->lost ? h : record.handlers()[h].cause);
  }
  const auto matters = [&](const Change& c) {
    return c.field == "role" || focus.is_about(c.field) || focus.is_subject(c.field, c.after);
  };
  std::erase_if(story, [&](const StoryLine& line) {
    const std::size_t h = record.handler_of(line.event);
    if (h == Record::kNone || line.is_suspect || line.message || !line.notes.empty()) return false;
    const Record::Handler& step = record.handlers()[h];
    return line.reason >= StoryLine::Reason::kLed && fired[short_name(step)] >= kOften &&
           !causes.contains(h) && focus.operation_of(h) == nullptr && !focus.mentions(step.text) &&
           !names_field(short_name(step), focus) && std::ranges::none_of(line.changes, matters);
  });
}

/// Returns the story's line for the same step, which it adds if there is none.
StoryLine& include_line(const StoryLine& step, int weight, std::vector<StoryLine>& story) {
  auto line = std::ranges::lower_bound(story, step.event, {}, &StoryLine::event);
  if (line == story.end() || line->event != step.event || line->node != step.node ||
      (line->message && line->message->lost)) {
    line = story.insert(line, step);
  }
  line->weight = std::max(line->weight, weight);
  return *line;
}

void mark_suspect(const Suspect& suspect, std::vector<StoryLine>& story) {
  constexpr int kOfSuspect = 5'000, kOfCause = 150;  // Only the end weighs more than the first.
  if (suspect.cause) include_line(*suspect.cause, kOfCause, story);
  include_line(suspect.line, kOfSuspect, story).is_suspect = true;
}

}  // namespace

void edit_story(const Record& record, const Focus& focus, const std::optional<Suspect>& suspect,
                bool is_stuck, std::size_t most, std::vector<StoryLine>& story) {
  const bool has_cause = suspect && suspect->is_cause;
  // What keeps repeating is a symptom if the cause is known, and routine beside fields that are
  // stuck.
  std::erase_if(story, [&](const StoryLine& line) {
    return line.reason == StoryLine::Reason::kRepeats && (has_cause || (is_stuck && line.message));
  });
  if (suspect) mark_suspect(*suspect, story);
  // Without a known cause or a stuck field, a timer that does nothing may be the bug.
  if (has_cause || is_stuck) remove_routine_timers(record, focus, story);
  while (story.size() > most) story.erase(std::ranges::min_element(story, {}, &StoryLine::weight));
  for (StoryLine& line : story) {
    if (std::string excerpt = excerpt_of(line.content, focus); excerpt != line.content)
      line.excerpt = std::move(excerpt);
  }
}

}  // namespace seedbed::detail
