#include "protocols/gossip/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "protocols/gossip/fault_points.h"
#include "sim/check/handled_event.h"

namespace seedbed::gossip {

namespace {

using Handled = HandledEvent<Gossiper>;

std::int64_t present_cycle(const Handled& event) { return event.process.cycle_at(event.now()); }

// --- databases

const Item* item_of(const Database& items, Value value) {
  const auto found = items.find(value);
  return found == items.end() ? nullptr : &found->second;
}

const Rumour* rumour_of(const std::vector<Rumour>& hot, Value value) {
  const auto found = std::ranges::find(hot, value, &Rumour::value);
  return found == hot.end() ? nullptr : &*found;
}

/// A death certificate supersedes its item. Otherwise the later timestamp wins.
bool supersedes(const auto& a, const auto& b) {
  return std::tie(a.dead, a.stamp) > std::tie(b.dead, b.stamp);
}

bool is_same(const Item* a, const Item* b) {
  if (a == nullptr || b == nullptr) return a == b;
  return a->stamp == b->stamp && a->dead == b->dead && a->dormant == b->dormant;
}

std::string item_text(const Item* item) {
  if (item == nullptr) return "nothing";
  return fmt::format("{} with timestamp {}",
                     item->dormant ? "a dormant certificate"
                     : item->dead  ? "a death certificate"
                                   : "an item",
                     to_text(item->stamp));
}

std::span<const Update> received_updates(const Servers<Gossiper>& servers) {
  if (const auto* m = servers.handled<Contact>()) return m->updates;
  if (const auto* m = servers.handled<Answer>()) return m->updates;
  if (const auto* m = servers.handled<Recent>()) return m->updates;
  if (const auto* m = servers.handled<RecentToo>()) return m->updates;
  if (const auto* m = servers.handled<Everything>()) return m->updates;
  return {};
}

/// Returns whether the update changes the database.
bool merge(const Handled& event, Database& items, Update update) {
  if (update.dead && event.wall() - update.stamp > event.process.parameters().certificate_life) {
    return false;
  }
  const Item* held = item_of(items, update.value);
  if (held != nullptr && held->dormant && !update.dead) {
    update = {update.value, event.wall(), true};  // The certificate awakens.
  } else if (held != nullptr && !supersedes(update, *held)) {
    return false;
  }
  items[update.value] = {.stamp = update.stamp, .dead = update.dead};
  return true;
}

void expire_certificates(const Handled& event, Database& items) {
  const Parameters& p = event.process.parameters();
  const Time wall = event.wall();
  items.erase_if([&](auto& entry) {
    auto& [value, item] = entry;
    if (!item.dead || wall - item.stamp <= p.certificate_life) return false;
    item.dormant = true;
    if (wall - item.stamp > p.certificate_life + p.dormant_life) return true;
    const std::uint32_t sites = event.world().initial_servers();
    for (std::uint64_t i = 0; i < p.retention_sites; ++i) {
      if (scale(hash_of(value, i), sites) + 1 == event.n.value) return false;
    }
    return true;
  });
}

/// Reports a difference, and then accepts it, so that it is reported once.
bool check_item(const Handled& event, Database& expected, Value value) {
  const Item* held = item_of(event.process.items(), value);
  if (is_same(held, item_of(expected, value))) return true;
  event.fail("a database does not follow from its updates",
             fmt::format("stores {} for value {}, but should store {}", item_text(held), value,
                         item_text(item_of(expected, value))));
  expected = event.process.items();
  return false;
}

void check_database(const Handled& event, Database& expected) {
  const auto is_same_entry = [](const auto& a, const auto& b) {
    return a.first == b.first && is_same(&a.second, &b.second);
  };
  if (std::ranges::equal(event.process.items(), expected, is_same_entry)) return;
  for (const auto& [value, item] : event.process.items()) {
    if (!check_item(event, expected, value)) return;
  }
  for (const auto& [value, item] : expected) {
    if (!check_item(event, expected, value)) return;
  }
}

/// Checks the reply to a client, and returns the update that its request makes.
std::optional<Update> check_request(const Handled& event, const Database& items,
                                    const broadcast::Request& request) {
  using broadcast::Function;
  const Item* held = item_of(items, request.value);
  const bool refused = request.function == Function::kRetract && held == nullptr;
  std::vector<Value> values;
  if (request.function == Function::kRead) {
    for (auto at = items.seek(items.begin(), request.value); at != items.end(); ++at) {
      if (!at->second.dead) values.push_back(at->first);
    }
  }
  const auto* reply = event.expect_sent<broadcast::Reply>(request.id.client);
  if (reply != nullptr &&
      (reply->values != values || refused != (reply->outcome == broadcast::Outcome::kRefused))) {
    event.fail(
        "a reply does not follow from the database",
        fmt::format("sent a reply to {} that does not match its database", to_text(request)));
  }
  if (request.function == Function::kBroadcast && held == nullptr) {
    return Update{request.value, event.wall(), false};
  }
  if (request.function == Function::kRetract && held != nullptr && !held->dead) {
    return Update{request.value, event.wall(), true};
  }
  return std::nullopt;
}

void check_waits_for_disk(const Handled& event) {
  if (event.world().is_synced(event.n)) return;
  if (std::ranges::none_of(event.servers.exchange().sent, &Exchange::Sent::unsynced)) return;
  event.fail("a reply does not wait for the disk", "replied before its update was durable");
}

void check_became_hot(const Handled& event, Value value) {
  const Rumour* rumour = rumour_of(event.process.hot(), value);
  const bool is_fresh = rumour != nullptr && rumour->learned == present_cycle(event) &&
                        rumour->counter == 0 && !rumour->told;
  if (is_fresh == (event.process.parameters().push || event.process.parameters().pull)) return;
  event.fail("a new update is handled as the wrong kind of rumour",
             fmt::format("received a new update for value {}, which {}", value,
                         is_fresh ? "became a hot rumour although push and pull are disabled"
                                  : "did not become a new hot rumour"));
}

// --- rumour mongering

/// The site must send the rumours that it learned before this cycle, except for `known` ones.
void check_told(const Handled& event, std::span<const Update> told, std::span<const Update> known) {
  std::vector<Update> due;
  const std::int64_t cycle = present_cycle(event);
  bool noted = true;
  for (const Rumour& rumour : event.process.hot()) {
    const Item* item = item_of(event.process.items(), rumour.value);
    if (rumour.learned >= cycle || item == nullptr || item->dormant) continue;
    const Update update{rumour.value, item->stamp, item->dead};
    if (std::ranges::find(known, update) != known.end()) continue;
    due.push_back(update);
    noted &= rumour.told;
  }
  if (!due.empty()) event.report.examined();
  if (!std::ranges::is_permutation(told, due)) {
    event.fail(
        "the rumours sent are not the hot ones",
        fmt::format("sent {} rumours that do not match the {} hot rumours it should have sent",
                    told.size(), due.size()));
  } else if (!noted) {
    event.fail("a contact is not counted", "sent a rumour without recording the contact");
  }
}

void check_contacts(const Handled& event) {
  const Parameters& p = event.process.parameters();
  const bool pushes = p.push && !event.process.hot().empty();
  const bool alone = event.world().initial_servers() < 2;
  const auto contacts = event.servers.sent<Contact>();
  const std::size_t due = pushes || p.pull ? p.fanout : 0;
  const bool excused = alone || event.has_taken(fault_points::kSkipsCycle);
  if (contacts.size() > due || (contacts.size() < due && !excused)) {
    event.fail("a cycle has the wrong number of contacts",
               fmt::format("made {} contacts in a cycle instead of {}", contacts.size(), due));
  }
  for (const auto& [to, contact] : contacts) {
    if (to == event.n || contact->pulls != p.pull || (!p.push && !contact->updates.empty())) {
      event.fail("a contact does not follow the parameters",
                 fmt::format("sent {} to {}, which violates the protocol's parameters",
                             to_text(*contact), to_text(to)));
    }
    if (p.push) check_told(event, contact->updates, {});
  }
}

/// Feedback or blind, counter or coin: what the last cycle must have done to a rumour.
void check_interest(const Handled& event, const Rumour& before) {
  const Parameters& p = event.process.parameters();
  const bool needed = p.feedback && before.needed;
  const bool in_vain = !needed && (p.feedback ? before.unnecessary : before.told);
  const bool counts = p.counter && p.k > 0;
  const std::uint32_t counter = !counts || needed ? 0 : before.counter + (in_vain ? 1U : 0U);
  const Item* item = item_of(event.process.items(), before.value);
  const bool must_end =
      item == nullptr || item->dormant || (counts && counter >= p.k) || (in_vain && p.k == 1);
  const bool may_end = must_end || (in_vain && !p.counter && p.k > 0);
  const Rumour* after = rumour_of(event.process.hot(), before.value);
  if (after == nullptr) {
    if (may_end) return;
    event.fail("a site loses interest too early",
               fmt::format("stopped spreading rumour {} with a counter of {}, but k is {}",
                           before.value, counter, p.k));
  } else if (must_end || after->counter != counter || after->needed || after->unnecessary) {
    event.fail(
        "a site counts contacts wrongly",
        fmt::format("is still spreading rumour {} with a counter of {}, but should {}",
                    before.value, after->counter,
                    must_end ? "have lost interest"
                             : fmt::format("begin the cycle with a counter of {}", counter)));
  }
}

/// A rumour was unnecessary if the site had it before its present cycle began.
void check_feedback(const Handled& event, std::span<const Update> heard, const Answer& answer) {
  Answer due;
  const std::int64_t cycle = present_cycle(event);
  for (const Update& update :
       event.process.parameters().feedback ? heard : std::span<const Update>()) {
    const Item* item = item_of(event.process.items(), update.value);
    const Rumour* rumour = rumour_of(event.process.hot(), update.value);
    const bool knew = item != nullptr && !item->dormant && !supersedes(update, *item) &&
                      (rumour == nullptr || rumour->learned < cycle);
    (knew ? due.unnecessary : due.needed).push_back(update.value);
  }
  if (answer.needed == due.needed && answer.unnecessary == due.unnecessary) return;
  const bool is_silent = answer.needed.empty() && answer.unnecessary.empty();
  if (is_silent && event.has_taken(fault_points::kNoFeedback)) return;
  event.fail("feedback is wrong", fmt::format("responded with {}, but the correct feedback is {}",
                                              to_text(answer), to_text(due)));
}

void check_answer(const Handled& event, const Contact* contact) {
  const std::span<const Update> heard = received_updates(event.servers);
  const Answer* sent = event.first_sent<Answer>();
  const Answer none;
  const Answer& answer = sent != nullptr ? *sent : none;
  check_feedback(event, heard, answer);
  const bool pulled = contact != nullptr && contact->pulls;
  if (pulled) check_told(event, answer.updates, heard);
  if (sent != nullptr && (answer.empty() || (!pulled && !answer.updates.empty()))) {
    event.fail("an answer is unnecessary",
               fmt::format("sent the unnecessary response {}", to_text(answer)));
  }
}

void check_feedback_is_noted(const Handled& event, const Answer& answer) {
  const auto check = [&](const std::vector<Value>& values, bool Rumour::*noted) {
    for (const Value value : values) {
      const Rumour* rumour = rumour_of(event.process.hot(), value);
      if (rumour == nullptr || rumour->*noted || rumour->learned == present_cycle(event)) continue;
      event.fail("feedback is ignored", fmt::format("ignored the feedback on rumour {}", value));
    }
  };
  check(answer.needed, &Rumour::needed);
  check(answer.unnecessary, &Rumour::unnecessary);
}

// --- anti-entropy

/// The message must have exactly the active items that `is_due` selects, apart from those that
/// `is_optional` selects.
template <class M>
void check_listed(const Handled& event, const M* message, auto is_due, auto is_optional) {
  const std::span<const Update> listed =
      message != nullptr ? std::span<const Update>(message->updates) : std::span<const Update>();
  auto next = listed.begin();
  for (const auto& [value, item] : event.process.items()) {
    const Update update{value, item.stamp, item.dead};
    const bool is_listed = next != listed.end() && next->value == value;
    const bool is_right =
        !item.dormant && is_due(update) ? is_listed && *next == update : !is_listed;
    if (!is_right && !is_optional(value)) {
      return event.fail(
          "anti-entropy sends the wrong updates",
          fmt::format("stores {} for value {}, which its {} message {}", item_text(&item), value,
                      kNameOf<M>, is_listed ? "lists incorrectly" : "omits"));
    }
    if (is_listed) ++next;
  }
}

const Update* update_of(std::span<const Update> sorted, Value value) {
  const auto found = std::ranges::lower_bound(sorted, value, {}, &Update::value);
  return found != sorted.end() && found->value == value ? &*found : nullptr;
}

std::uint64_t true_checksum(const Database& items) {
  std::uint64_t sum = 0;
  for (const auto& [value, item] : items) {
    if (item.dormant) continue;
    sum += hash_of(value, static_cast<std::uint64_t>(item.stamp.count()), item.dead);
  }
  return sum;
}

}  // namespace

Database database_on_disk(const World& world, NodeId n) {
  Database items;
  const SharedLog<Update> log = world.durable(n).log<Update>();
  for (auto i = log.first_index(); i <= log.last_index(); ++i) {
    items[log[i].value] = {.stamp = log[i].stamp, .dead = log[i].dead};
  }
  return items;
}

void UpdatesAreApplied::after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site,
                              Report& report) {
  const Handled event{servers, n, site, report};
  Expected& expected = expected_[n];
  Database& items = expected.items;
  const bool booted = event.is_boot(expected.incarnation);
  if (booted) items = database_on_disk(servers.world(), n);
  const bool resolves = servers.handled<NextResolution>() || servers.handled<Recent>();
  if (resolves) expire_certificates(event, items);
  std::size_t news = 0;
  const auto apply = [&](const Update& update) {
    report.examined();
    if (!merge(event, items, update)) return;
    ++news;
    if (check_item(event, items, update.value)) check_became_hot(event, update.value);
  };
  for (const Update& update : received_updates(servers)) apply(update);
  if (const auto* request = servers.handled<broadcast::Request>()) {
    if (const auto update = check_request(event, items, *request)) apply(*update);
    check_waits_for_disk(event);
  }
  if (booted || resolves || items.size() != site.items().size()) check_database(event, items);
  if (site.hot().size() > std::exchange(expected.hot, site.hot().size()) + news) {
    event.fail("an old update is hot again",
               "has a new hot rumour, but has received no new update");
  }
}

void RumourMongering::after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site,
                            Report& report) {
  const Handled event{servers, n, site, report};
  if (servers.handled<NextCycle>()) {
    for (const Rumour& before : hot_[n]) check_interest(event, before);
    check_contacts(event);
  } else if (const auto* contact = servers.handled<Contact>()) {
    check_answer(event, contact);
  } else if (const auto* answer = servers.handled<Answer>()) {
    check_feedback_is_noted(event, *answer);
    check_answer(event, nullptr);
  }
  if (!site.awaits_cycle() && (site.parameters().pull || !site.hot().empty())) {
    event.fail("a site has no next cycle", "has rumours to push or pull, but no cycle timer");
  }
  hot_[n] = site.hot();
}

void AntiEntropy::after(const Servers<Gossiper>& servers, NodeId n, const Gossiper& site,
                        Report& report) {
  const Handled event{servers, n, site, report};
  const Duration tau = site.parameters().recent;
  const Time wall = event.wall();
  const auto is_recent = [&](const Update& u) { return tau.count() > 0 && wall - u.stamp < tau; };
  const auto none = [](Value) { return false; };
  if (servers.handled<NextResolution>() && servers.world().initial_servers() > 1) {
    report.examined();
    if (const auto* sent = event.first_sent<Recent>()) {
      return check_listed(event, sent, is_recent, none);
    }
    event.fail("anti-entropy does not begin",
               "did not send a Recent message when anti-entropy was due");
  } else if (const auto* request = servers.handled<Recent>()) {
    const auto* sent = event.expect_sent<RecentToo>(servers.sender());
    if (sent == nullptr) return;
    // The site lists its recent updates before it learns those of the request.
    const auto received = [&](Value v) { return update_of(request->updates, v) != nullptr; };
    check_listed(event, sent, is_recent, received);
    if (sent->checksum == true_checksum(site.items())) return;
    event.fail("a checksum is wrong", "sent a checksum that does not match its database");
  } else if (const auto* response = servers.handled<RecentToo>()) {
    const bool differs = response->checksum != true_checksum(site.items());
    const auto* sent = event.expect_sent<Everything>(differs ? servers.sender() : kNobody);
    if (sent == nullptr) return;
    const auto all = [](const Update&) { return true; };
    check_listed(event, sent, all, none);
    if (sent->wants_difference) return;
    event.fail("anti-entropy only pushes", "sent its database without requesting the difference");
  } else if (const auto* theirs = servers.handled<Everything>()) {
    const auto is_missing = [&](const Update& mine) {
      const Update* known = update_of(theirs->updates, mine.value);
      return theirs->wants_difference && (known == nullptr || supersedes(mine, *known));
    };
    check_listed(event, event.first_sent<Everything>(), is_missing, none);
  }
}

}  // namespace seedbed::gossip
