#include "sim/programs/servers/why/log_excerpts.h"

#include <algorithm>
#include <set>

#include "sim/programs/nodes/log.h"
#include "sim/programs/os/point_template.h"

namespace seedbed::servers {

namespace {

constexpr std::string_view kDigits = "0123456789";

/// A dot, a colon or a dash beside a digit makes the word a part of a time or an address.
bool has_whole_word(std::string_view text, std::string_view word) {
  const auto joins = [&](std::size_t at, std::size_t beyond) {
    if (at >= text.size()) return false;
    const char c = static_cast<char>(text[at] | 0x20);
    if (kDigits.contains(text[at]) || (c >= 'a' && c <= 'z')) return true;
    return std::string_view(".:-").contains(text[at]) && beyond < text.size() &&
           kDigits.contains(text[beyond]);
  };
  for (std::size_t at = text.find(word); at != text.npos; at = text.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if (!joins(at - 1, at - 2) && !joins(end, end + 1)) return true;
  }
  return false;
}

}  // namespace

void LogRecorder::on_event(std::uint64_t number, Time now, const Event& event,
                           const PayloadHeader* payload, std::uint64_t) {
  constexpr std::size_t kMostLines = 500'000;
  if (last_events_.empty() || last_events_.back().first != now) last_events_.emplace_back();
  last_events_.back() = {now, number};
  if (payload == nullptr || lines_.size() + points_.size() >= kMostLines) return;
  if (payload->type == &kPayloadType<programs::Said>) {
    const auto* said = static_cast<const programs::Said*>(payload->object());
    lines_.push_back({number, now, event.node, brief_text(*said)});
  } else if (payload->type == &kPayloadType<programs::Reached>) {
    const auto* reached = static_cast<const programs::Reached*>(payload->object());
    points_.push_back({number, now, event.node, reached->point.call});
  }
}

std::uint64_t LogRecorder::event_at(Time at) const {
  const auto next =
      std::ranges::upper_bound(last_events_, at, {}, &std::pair<Time, std::uint64_t>::first);
  return next == last_events_.begin() ? 0 : std::prev(next)->second;
}

std::string LogRecorder::point_at(NodeId node, Time at) const {
  auto point = std::ranges::upper_bound(points_, at, {}, &Line::at);
  std::string first;  // A later one of the same instant may be an effect of the fault.
  while (point != points_.begin() && at - (--point)->at < 1_us) {
    if (point->node == node) first = point->text;
  }
  return first;
}

std::vector<std::size_t> LogRecorder::mentions(std::string_view word, Time since,
                                               std::size_t most) const {
  constexpr Duration kPromptly = 1_s;
  std::set<std::pair<NodeId, std::string>> known;
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < lines_.size() && found.size() < most; ++i) {
    if (!has_whole_word(gist_of(lines_[i].text), word)) continue;
    if (lines_[i].at < since || (found.empty() && lines_[i].at > since + kPromptly)) return {};
    const std::string shape = os::point_template(gist_of(lines_[i].text));
    if (known.emplace(lines_[i].node, shape).second) found.push_back(i);
  }
  return found;
}

std::vector<std::size_t> LogRecorder::news(NodeId node, Time from, Time until,
                                           std::size_t most) const {
  constexpr std::size_t kTellingLength = 48;
  std::set<std::string> known;
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < lines_.size() && lines_[i].at <= until; ++i) {
    if (lines_[i].node != node) continue;
    const std::string shape = os::point_template(gist_of(lines_[i].text));
    const bool is_new = known.insert(shape.substr(0, kTellingLength)).second;
    if (is_new && lines_[i].at >= from) found.push_back(i);
  }
  std::ranges::stable_sort(found, {},
                           [&](std::size_t i) { return !nodes::reports_problem(lines_[i].text); });
  found.resize(std::min(found.size(), most));
  return found;
}

std::string gist_of(std::string_view line) {
  constexpr std::size_t kLongestPrefix = 48;
  for (const std::string_view key : {R"("msg":)", R"("message":)"}) {
    if (!line.starts_with('{') || !line.contains(key)) continue;
    std::string text(line.substr(line.find(key) + key.size()));
    std::erase(text, '"');
    std::ranges::replace(text, ',', ' ');
    return text.substr(0, text.find_last_not_of('}') + 1);
  }
  const auto is_digit_at = [&](std::size_t i) { return kDigits.contains(line[i]); };
  for (std::size_t i = 1; i + 5 < std::min(line.size(), kLongestPrefix); ++i) {
    if (line[i] != ':' || line[i + 3] != ':' || !is_digit_at(i - 1) || !is_digit_at(i + 5))
      continue;
    const std::size_t end = line.find(' ', i);
    if (end != line.npos) return std::string(line.substr(end + 1));
  }
  return std::string(line);
}

}  // namespace seedbed::servers
