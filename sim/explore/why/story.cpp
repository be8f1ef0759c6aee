#include "sim/explore/why/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/explore/why/story_item.h"
#include "sim/run/result.h"

namespace seedbed {

namespace {

constexpr std::size_t kMostItems = 100;  // In all lines together.
constexpr std::size_t kMostChanges = 3;  // Per line.
constexpr std::size_t kMostOfAValue = 24;

std::string shortened(const std::string& value) {
  return value.size() <= kMostOfAValue ? value : value.substr(0, kMostOfAValue - 3) + "...";
}

std::string text_of(const std::vector<Change>& changes) {
  std::string text;
  for (std::size_t i = 0; i < changes.size() && i < kMostChanges; ++i) {
    const Change& c = changes[i];
    if (!text.empty()) text += ", ";
    text += fmt::format("{} {} -> {}", c.field, shortened(c.before), shortened(c.after));
  }
  if (changes.size() > kMostChanges) text += ", ...";
  return text;
}

/// Whether the same node repeats the same step, as for the responses to a broadcast.
bool is_more_of(const StoryItem& last, const StoryItem& next) {
  return !next.from.empty() && last.name == next.name && last.line.node == next.line.node &&
         last.line.reason == next.line.reason && !changes_role(last.changes) &&
         !changes_role(next.changes);
}

void join(StoryItem& last, const StoryItem& next) {
  last.times += next.times;
  last.from.insert(next.from.begin(), next.from.end());
  last.line.content.clear();
  for (const Change& change : next.changes) {
    const auto known = std::ranges::find(last.changes, change.field, &Change::field);
    if (known == last.changes.end()) {
      last.changes.push_back(change);
    } else {
      known->after = change.after;
    }
  }
}

std::vector<StoryItem> joined(std::vector<const StoryItem*> taken) {
  std::ranges::stable_sort(taken, {}, [](const StoryItem* item) { return item->line.event; });
  std::vector<StoryItem> items;
  for (const StoryItem* item : taken) {
    if (!items.empty() && is_more_of(items.back(), *item)) {
      join(items.back(), *item);
    } else {
      items.push_back(*item);
    }
  }
  return items;
}

/// Picks items by descending weight. The nth item with the same name has 1/n of its weight.
std::vector<StoryItem> choose(const std::vector<StoryItem>& items, std::size_t most) {
  std::vector<const StoryItem*> left, taken;
  for (const StoryItem& item : items) left.push_back(&item);
  std::map<std::string_view, int> told;
  std::vector<StoryItem> chosen;
  while (!left.empty() && taken.size() < kMostItems) {
    const auto best = std::ranges::max_element(
        left, {}, [&](const StoryItem* i) { return i->weight / (1 + told[i->name]); });
    ++told[(*best)->name];
    taken.push_back(*best);
    left.erase(best);
    std::vector<StoryItem> with = joined(taken);
    if (with.size() > most) break;
    chosen = std::move(with);
  }
  return chosen;
}

}  // namespace

std::vector<bool> causal_past(const Record& record, const std::vector<std::size_t>& ends) {
  std::vector<bool> past(record.handlers().size(), false);
  for (const std::size_t end : ends) past[end] = true;
  for (std::size_t h = past.size(); h-- > 0;) {
    if (!past[h]) continue;
    for (const std::size_t earlier : {record.handlers()[h].cause, record.before(h)}) {
      if (earlier != MessageLog::kNone) past[earlier] = true;
    }
  }
  return past;
}

std::vector<StoryLine> tell(const Record& record, const std::vector<std::size_t>& ends,
                            bool happened, const Mattered& mattered, std::size_t most) {
  const NodeNames& name = record.run().world().names();
  std::vector<StoryLine> story;
  for (const StoryItem& item : choose(items_of(record, ends, happened, mattered), most)) {
    StoryLine& line = story.emplace_back(item.line);
    for (const NodeId n : item.from) {
      line.what += (n == *item.from.begin() ? " from " : " ") + name(n);
    }
    if (item.times > item.from.size() && item.times > 1) {
      line.what += fmt::format(", {} times", item.times);
    }
    line.changed = text_of(item.changes);
  }
  return story;
}

}  // namespace seedbed
