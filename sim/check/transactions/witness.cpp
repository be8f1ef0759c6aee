#include "sim/check/transactions/witness.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace seedbed::txn {

namespace {

constexpr std::size_t kMostOperations = 8;  // of a transaction in a picture

std::string why(const History& history, const Step& s) {
  const std::string to = name_of(history, s.to);
  const std::string key = s.key == kNone ? "" : std::string(history.key_name(s.key));
  switch (s.edge) {
    case Edge::kWw:
      if (s.via != kNone) {
        return fmt::format(
            "its write to key {} precedes that of {}, which {} read although both were visible to "
            "it",
            key, to, name_of(history, s.via));
      }
      return fmt::format("{} overwrote its write to key {}", to, key);
    case Edge::kWr: return fmt::format("{} read its write to key {}", to, key);
    case Edge::kRw: return fmt::format("it read key {} before {} overwrote it", key, to);
    case Edge::kSession: return fmt::format("{} came later in the same session", to);
    case Edge::kRealTime: return fmt::format("{} was invoked after it had returned", to);
    case Edge::kThrough: break;
  }
  return "";
}

/// Of a long transaction, only the accesses to `keys` are listed, followed by "...".
std::vector<std::string> accesses_of(const History& history, Id t, std::span<const Id> keys) {
  std::vector<std::string> parts;
  if (t >= history.size()) return parts;
  const std::span<const Access> all = history.accesses(t);
  for (const Access& a : all) {
    const bool matters = std::find(keys.begin(), keys.end(), a.key) != keys.end();
    const bool keep = keys.empty() || all.size() <= kMostOperations || matters;
    if (keep && parts.size() < kMostOperations) parts.push_back(text_of(history, a));
  }
  if (parts.size() < all.size()) parts.emplace_back("...");
  return parts;
}

std::vector<Id> keys_of(const Anomaly& anomaly) {
  std::vector<Id> keys;
  for (const auto* cycle : {&anomaly.cycle, &anomaly.otherwise}) {
    for (const Step& s : *cycle) {
      if (s.key != kNone) keys.push_back(s.key);
    }
  }
  return keys;
}

}  // namespace

std::string_view name_of(Edge edge) {
  constexpr std::array<std::string_view, 6> kNames = {"ww", "wr", "rw", "session", "realtime", ""};
  return kNames[static_cast<std::size_t>(edge)];
}

std::string explain_cycle(const History& history, std::span<const Step> cycle) {
  if (cycle.empty()) return "";
  std::string text = name_of(history, cycle.front().from);
  for (const Step& s : cycle) {
    const bool keyed = s.key != kNone;
    text +=
        fmt::format(" -{}{}{}{}-> {}", name_of(s.edge), keyed ? "(" : "",
                    keyed ? history.key_name(s.key) : "", keyed ? ")" : "", name_of(history, s.to));
  }
  return text;
}

std::string text_of(const History& history, Id t, std::span<const Id> keys) {
  return fmt::format("{}", fmt::join(accesses_of(history, t, keys), ", "));
}

Evidence evidence_of(const History& history, const Anomaly& anomaly) {
  constexpr std::size_t kMaxBars = 16;
  const std::vector<Id> keys = keys_of(anomaly);
  Evidence evidence;
  for (const auto* cycle : {&anomaly.cycle, &anomaly.otherwise}) {
    if (!cycle->empty()) evidence.cycles.emplace_back();
    for (const Step& s : *cycle) {
      evidence.cycles.back().push_back(
          {s.from < history.size() ? history[s.from].offset : ~std::uint64_t{0},
           name_of(history, s.from), accesses_of(history, s.from, keys),
           std::string(name_of(s.edge)), s.key == kNone ? "" : std::string(history.key_name(s.key)),
           why(history, s)});
    }
  }
  if (!evidence.cycles.empty() || !history.options().timed) return evidence;
  for (const Id t : anomaly.transactions) {
    if (t >= history.size() || evidence.bars.size() == kMaxBars) continue;
    constexpr Completion kCompletions[] = {Completion::kOk, Completion::kFail, Completion::kInfo};
    evidence.bars.push_back(
        {.offset = history[t].offset,
         .process = fmt::format("session {}", history[t].session),
         .label = fmt::format("{}: {}", name_of(history, t), text_of(history, t, {})),
         .completion = kCompletions[static_cast<std::size_t>(history[t].outcome)],
         .begin = {history[t].invoked},
         .end = {history[t].returned},
         .role = Evidence::Role::kInvolved});
  }
  return evidence;
}

std::string picture_of(const History& history, const Anomaly& anomaly) {
  const std::vector<Id> keys = keys_of(anomaly);
  const auto row = [&](Id t) {
    return fmt::format("  {:<6} {}\n", name_of(history, t), text_of(history, t, keys));
  };
  const auto round = [&](const std::vector<Step>& cycle) {
    std::string text;
    for (const Step& s : cycle) {
      text += row(s.from);
      text += fmt::format("   | {}: {}\n   v\n", name_of(s.edge), why(history, s));
    }
    return text + fmt::format("  {}\n", name_of(history, cycle.back().to));
  };
  if (!anomaly.otherwise.empty()) {
    return "with the writes in one order:\n" + round(anomaly.cycle) +
           "with the writes in the opposite order:\n" + round(anomaly.otherwise);
  }
  if (!anomaly.cycle.empty()) return round(anomaly.cycle);
  std::string picture;
  for (const Id t : anomaly.transactions) picture += row(t);
  return picture;
}

}  // namespace seedbed::txn
