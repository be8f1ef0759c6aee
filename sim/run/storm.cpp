#include "sim/run/storm.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text_encoding.h"
#include "sim/run/run.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr std::uint64_t storm_level(std::size_t i) { return std::uint64_t{8192} << (2 * i); }

/// Counts the arriving messages by name, and abandons each event before it takes effect. No handler
/// runs, so none can fail, and the copy of a real program does not have to catch up.
class MessageCensus : public Observer {
 public:
  struct Abandoned {};

  void on_event(std::uint64_t, Time, const Event& event, const PayloadHeader* payload,
                std::uint64_t) override {
    if (event.kind() == Event::Kind::kMessage) count(*payload);
    throw Abandoned{};
  }

  Storm most_frequent() const {
    const auto most = std::max_element(kinds_.begin(), kinds_.end(), [](auto& a, auto& b) {
      return a.second.count < b.second.count;
    });
    if (most == kinds_.end()) return {"unknown messages", ""};
    return {std::string(most->first), most->second.example};
  }

 private:
  struct Kind {
    std::uint64_t count = 0;
    std::string example;
  };

  /// Each later message replaces the example with a probability of about 1/count, based on its
  /// digest. All messages of real programs have the same name, so this picks a typical one.
  void count(const PayloadHeader& message) {
    Kind& kind = kinds_[message.type->name];
    if (message.digest % ++kind.count != 0) return;
    kind.example.clear();
    message.type->text(message.object(), kind.example);
  }

  std::map<std::string_view, Kind> kinds_;
};

}  // namespace

std::uint64_t messages_in_flight(const World& world) {
  const MessageCounts& m = world.messages();
  const std::uint64_t entered = m.sent + m.duplicated;
  const std::uint64_t left = std::min(entered, m.delivered + m.lost + m.cut);
  // The difference includes what waits in the inbox of a busy node, or was lost with one.
  return std::min<std::uint64_t>(entered - left, world.pending_events());
}

bool StormWatch::sees_storm(const World& world) {
  return sees_storm({world.now(), messages_in_flight(world), world.messages().delivered},
                    world.nodes());
}

bool StormWatch::sees_storm(const Sample& now, std::uint32_t nodes) {
  const std::uint64_t all_to_all = std::uint64_t{4} * nodes * nodes;
  if (now.in_flight > 4'000'000 + all_to_all) return true;
  while (!rise_.empty() && now.in_flight < storm_level(rise_.size() - 1) / 2) rise_.pop_back();
  if (now.in_flight < storm_level(rise_.size())) return false;
  while (now.in_flight >= storm_level(rise_.size())) rise_.push_back(now);
  return now.in_flight > 100'000 + all_to_all && grows_exponentially();
}

/// Compares the last two quadruplings. A queue that fills up needs longer for each of them, and its
/// deliveries do not speed up. A burst has hardly any deliveries.
bool StormWatch::grows_exponentially() const {
  const std::size_t n = rise_.size();
  if (n < 3) return false;
  const Sample &a = rise_[n - 3], &b = rise_[n - 2], &c = rise_[n - 1];
  const bool keeps_pace = (c.at - b.at).count() * 2 <= (b.at - a.at).count() * 3;
  const bool turns_over = b.delivered - a.delivered >= storm_level(n - 3);
  const bool speeds_up = c.delivered - b.delivered >= 2 * (b.delivered - a.delivered);
  return keeps_pace && turns_over && speeds_up;
}

Storm examine_storm(World& world) {
  constexpr std::size_t kSample = 2000;
  MessageCensus census;
  world.observe(&census);
  for (std::size_t left = std::min(kSample, world.pending_events()); left > 0; --left) {
    try {
      world.step();
    } catch (const MessageCensus::Abandoned&) {
      continue;
    }
  }
  world.observe(nullptr);
  return census.most_frequent();
}

std::string storm_text(const Storm& storm, std::uint64_t in_flight) {
  constexpr std::size_t kShown = 120;
  const std::string_view example = storm.example;
  std::size_t end = 0;
  while (end < std::min(kShown, example.size())) {
    end += std::max<std::size_t>(utf8_size(example.substr(end)), 1);
  }
  return fmt::format("{} messages are in flight, mostly {}{}{}{}", in_flight, storm.name,
                     example.empty() ? "" : ", such as ", example.substr(0, end),
                     end < example.size() ? "..." : "");
}

void detail::StormMonitor::sample(Run& run) {
  if (run.over() || !watch_.sees_storm(run.world())) return;
  World ahead = run.world();
  const Storm storm = examine_storm(ahead);
  throw AssertionFailed(
      fmt::format("{} of {}", kMessageStorm, storm.name),
      fmt::format("{}: {}", kMessageStorm, storm_text(storm, messages_in_flight(run.world()))));
}

}  // namespace seedbed
