#include "sim/programs/servers/why/race_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "sim/base/text.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/traffic/access.h"

namespace seedbed::servers {

namespace {

/// Prefers the one that was judged, then one with the identifiers of the failure, then the latest.
const races::Interleaving* likeliest_interleaving(const ServerJournal& journal,
                                                  const Violation& violation,
                                                  std::span<const std::size_t> faults) {
  const races::RaceRecord& record = journal.races;
  for (const races::Anomaly& anomaly : record.anomalies) {
    if (anomaly.at == violation.at) return &record.interleavings.at(anomaly.interleaving);
  }
  const races::Interleaving* best = nullptr;
  std::size_t earliest = std::string::npos;  // The first mention in the message.
  for (const races::Interleaving& order : record.interleavings) {
    if (order.held_at > violation.at || std::ranges::count(faults, order.fault) == 0) continue;
    std::size_t mention = std::string::npos;
    for (const auto& request : order.requests) {
      const auto& exchange = journal.shared_traffic->exchanges()[request.value_or(order.held)];
      for (const std::string_view id : identifiers_of(exchange)) {
        if (id.size() > 3) mention = std::min(mention, violation.message.find(id));
      }
    }
    if (mention <= earliest) best = &order, earliest = mention;
  }
  return best;
}

SideBySide side_by_side(const Run& run, const traffic::Traffic& traffic,
                        const races::Interleaving& order) {
  constexpr std::size_t kLongest = 160, kMostSteps = 60;
  const auto gist = [](const std::string& text) {
    const std::string line = traffic::masked_text(text);
    return line.size() > kLongest ? line.substr(0, kLongest) + "..." : line;
  };
  const auto reply_to = [&](const traffic::Exchange& e) -> std::string {
    if (!e.answered_at) return "no reply";
    if (e.protocol == traffic::RedisDecoder::kName && e.response.empty()) return "nothing";
    return gist(e.status == "ok" && !e.response.empty() ? e.response : e.status + " " + e.response);
  };
  SideBySide table;
  for (const auto& [side, index] : order.steps) {
    const traffic::Exchange& e = traffic.exchanges()[index];
    const Time end = e.answered_at.value_or(run.world().now());
    if (index == order.requests[side]) {
      table.titles[side] = gist(e.request);
      table.steps.push_back({side, end, "answers " + reply_to(e)});
      continue;
    }
    if (table.titles[side].empty()) table.titles[side] = run.world().names()(e.caller);
    if (table.steps.size() >= kMostSteps && index != order.held) continue;
    const std::string call = service_at(run, e.callee) + ": " + gist(e.request);
    table.steps.push_back({side, end, call, reply_to(e)});
    if (index == order.held) {
      const char* const what = order.holds_reply ? "held before the reply to " : "held before ";
      table.steps.push_back({side, order.held_at, what + e.route, "", true});
    } else if (side == 1 && e.sent_at < order.released_at && end > order.released_at) {
      table.steps.push_back({side, e.sent_at, "waits in " + e.route, "", true});
    }
  }
  if (!order.file_operation.empty())
    table.steps.push_back({0, order.held_at, "held before " + order.file_operation, "", true});
  std::ranges::stable_sort(table.steps, {}, &SideBySide::Step::at);
  return table;
}

detail::RuntimeSearch::Choices choices_of_holds(const races::RaceRecord& record, std::size_t fault,
                                                std::size_t entry) {
  detail::RuntimeSearch::Choices choices = {entry, "holds", {"none"}};
  for (const races::Switch& made : record.switches) {
    if (made.fault != fault) continue;
    const auto item = [&](std::int64_t length) {
      return made.name + " for " + to_text(Duration(length));
    };
    choices.items.push_back(item(made.hold));
    detail::RuntimeSearch::Words& shorter = choices.simpler_items[choices.items.back()];
    for (std::int64_t decade = (1_us).count(); decade < made.hold; decade *= 10) {
      for (const std::int64_t length : {decade, 3 * decade}) {
        if (length < made.hold) shorter.push_back(item(length));
      }
    }
  }
  return choices;
}

std::string thread_text(int thread, const std::string& name) {
  return fmt::format("thread {}{}", thread,
                     name.empty() ? "" : " (" + nodes::printable(name) + ")");
}

/// Returns a sentence for each of the first threads that made calls during the hold.
std::vector<std::string> what_others_did(const std::string& hold,
                                         std::span<const tracer::CallDuringHold> calls) {
  constexpr std::size_t kMostThreads = 3, kMostCalls = 4;
  std::vector<std::pair<std::string, std::vector<std::string>>> threads;
  for (const tracer::CallDuringHold& call : calls) {
    if (call.hold != hold) continue;
    const std::string who = thread_text(call.thread, call.thread_name);
    auto own = std::ranges::find(threads, who, [](const auto& entry) { return entry.first; });
    if (own == threads.end()) own = threads.insert(own, {who, {}});
    const std::string what = fmt::format("`{}` in {}", call.call, call.place);
    if (!std::ranges::contains(own->second, what)) own->second.push_back(what);
  }
  std::vector<std::string> sentences;
  for (const auto& [who, all] : threads | std::views::take(kMostThreads)) {
    sentences.push_back(fmt::format("Meanwhile, {} called {}{}.", who,
                                    fmt::join(all | std::views::take(kMostCalls), ", then "),
                                    all.size() > kMostCalls ? ", and more" : ""));
  }
  return sentences;
}

}  // namespace

void add_races_to_story(const Run& run, const Violation& violation,
                        std::span<const std::size_t> faults, Why& why) {
  constexpr std::size_t kLastSwitches = 3, kMostListed = 10;
  const ServerJournal journal = server_journal(run.world());
  if (const races::Interleaving* const order = likeliest_interleaving(journal, violation, faults))
    why.interleaving = side_by_side(run, *journal.shared_traffic, *order);
  std::vector<races::Switch> made = journal.races.switches;
  std::erase_if(made, [&](const races::Switch& s) {
    return s.at > violation.at || std::ranges::count(faults, s.fault) == 0;
  });
  if (made.size() > kMostListed || (made.size() > kLastSwitches && made.back().stack.empty())) {
    why.summary.push_back(
        fmt::format("Threads were held {} times, and `seedbed shrink` finds the holds that matter.",
                    made.size()));
  }
  const bool is_listed = std::ranges::any_of(made, [](const auto& s) { return !s.stack.empty(); });
  const std::size_t shown = std::min(made.size(), is_listed ? kMostListed : kLastSwitches);
  for (const races::Switch& s : std::span(made).last(shown)) {
    const std::string node = run.world().names()(s.node), length = to_text(Duration(s.hold));
    why.summary.push_back(
        s.thread == races::Switch::kNoThread
            ? fmt::format("At {}, `{}` on {} was held for {}.", to_text(s.at), s.name, node, length)
            : fmt::format("At {}, {} of {} was held for {} at `{}`{}{}.", to_text(s.at),
                          thread_text(s.thread, s.thread_name), node, length, s.name,
                          s.stack.empty() ? "" : ", in ", fmt::join(s.stack, " < ")));
    if (const auto calls = journal.races.calls_during_holds.find(s.node);
        calls != journal.races.calls_during_holds.end())
      why.summary.append_range(what_others_did(s.name, calls->second));
  }
}

std::vector<detail::RuntimeSearch::Choices> choices_of_races(
    const std::shared_ptr<const Scenario>& scenario) {
  constexpr std::size_t kMostGuesses = 16;
  const auto has_choices = [](const ChaosEntry& entry) {
    return entry.one_of.front().info == &kInterleave ||
           entry.one_of.front().info == &kSwitchThreads ||
           entry.one_of.front().info == &kHoldThreads;
  };
  if (std::ranges::none_of(scenario->chaos, has_choices)) return {};
  Run run(scenario);
  run.to_end();
  const ServerJournal journal = server_journal(run.world());
  std::vector<detail::RuntimeSearch::Choices> all;
  for (const auto& [index, strikes] : journal.races.strikes) {
    const FaultRecord& fault = run.chaos().records()[index];
    if (fault.entry >= run.scenario().chaos.size()) continue;
    if (fault.info == &kInterleave) {
      if (fault.exact->own.get<InterleaveOptions>().times > 2)
        all.push_back({fault.entry, "times", {"1", "2"}});
      continue;
    }
    if (fault.info == &kHoldThreads) {
      all.push_back(choices_of_holds(journal.races, index, fault.entry));
      continue;
    }
    detail::RuntimeSearch::Choices& choices = all.emplace_back();
    choices = {fault.entry, "switches", {"none"}};
    for (const races::Switch& made : journal.races.switches) {
      if (made.fault == index) choices.items.push_back(made.name);
    }
    // Without the earlier switches, the first occurrence of a late one's site often does the same.
    for (auto name = choices.items.rbegin(); name != choices.items.rend(); ++name) {
      const std::string first = name->substr(0, name->rfind('#')) + "#1";
      if (choices.guesses.size() < kMostGuesses && std::ranges::count(choices.guesses, first) == 0)
        choices.guesses.push_back(first);
    }
  }
  return all;
}

}  // namespace seedbed::servers
