#include "protocols/derived_data/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "sim/base/text.h"

namespace seedbed::derived_data {

// --- memory_matches_disk

void MemoryMatchesDisk::after(const Servers<Node>& servers, NodeId n, const Node& node,
                              Report& report) {
  report.examined();
  if (!servers.world().is_synced(n)) {
    for (const Exchange::Sent& sent : servers.exchange().sent) {
      const auto* reply = servers.as<kv::Reply>(sent.payload);
      if (!sent.unsynced || (reply != nullptr && reply->outcome == kv::Outcome::kRedirected))
        continue;
      report.fail("a message does not wait for the disk", {n},
                  fmt::format("{} sends a message before its writes are durable", to_text(n)));
    }
    return;
  }
  // Every node ticks, so a difference shows soon enough.
  if (servers.exchange().handled && servers.handled<Tick>() == nullptr) return;
  const std::string_view what = difference(servers.world().durable(n), node);
  if (what.empty()) return;
  report.fail(fmt::format("{} differs between memory and disk", what), {n},
              fmt::format("{} has no disk write in flight, but {} differs between memory and disk",
                          to_text(n), what));
}

std::string_view MemoryMatchesDisk::difference(const Recovered& disk, const Node& node) {
  const bool has_changes = node.source() != nullptr || node.log() != nullptr;
  if (has_changes && disk.log<Change>().size() != node.changes().size())
    return "the list of changes";
  if (node.is(Role::kView)) {
    const auto* saved = disk.saved<ViewState>();
    const auto summary = [](const ViewState& v) {
      return std::tuple(v.position, v.complete_at, v.rows.size(), v.applied.words);
    };
    return summary(node.view()->state()) == (saved != nullptr ? summary(*saved) : summary({}))
               ? ""
               : "the view";
  }
  if (node.source() == nullptr || node.parameters().publish != Publish::kCdc) return "";
  const auto* slot = disk.saved<Slot>();
  const bool skips = slot != nullptr && !node.source()->unpublished_.empty() &&
                     slot->index >= node.source()->unpublished_.front().index;
  return skips ? "the relay's slot" : "";
}

// --- changes_flow_in_order

void ChangesFlowInOrder::after(const Servers<Node>& servers, NodeId n, const Node& node,
                               Report& report) {
  if (node.is(Role::kLog)) {
    if (!servers.exchange().handled) *this = {};  // A crash may have taken the end of the log.
    follow_log(servers.world(), node, report);
  }
  if (!withholds_a_change(node)) return;
  report.fail(fmt::format("the {} withholds a change", node.role()), {n},
              fmt::format("{} has a new change, but does not send the change to a waiting node",
                          to_text(n)));
}

void ChangesFlowInOrder::follow_log(const World& world, const Node& log, Report& report) {
  const Publish publish = log.parameters().publish;
  while (position_ < log.changes().last_index()) {
    report.examined();
    const Change& change = log.changes()[++position_];
    const auto [known, is_new] = numbers_.try_emplace(change.request.id, change.number);
    if (known->second != change.number) {
      report.fail("a request takes effect twice", {kSourceNode, kLogNode},
                  fmt::format("change {} duplicates the request that produced change {}",
                              change_text(change), known->second));
    }
    if (!is_new || (publish != Publish::kOutbox && publish != Publish::kCdc)) continue;
    const SharedLog<Change> journal = world.durable(kSourceNode).log<Change>();
    do ++published_;
    while (published_ <= journal.last_index() && journal[published_].refused);
    if (published_ <= journal.last_index() && journal[published_] == change) continue;
    report.fail(
        "a relay publishes out of order", {kSourceNode, kLogNode},
        fmt::format(
            "change {} is appended to the log, but is not the next change in the source's journal",
            change_text(change)));
  }
}

bool ChangesFlowInOrder::withholds_a_change(const Node& node) {
  if (node.is(Role::kLog)) {
    const Position end = node.changes().last_index();
    return std::ranges::any_of(node.log()->readers_,
                               [&](const auto& r) { return r.second.after < end; });
  }
  if (node.is(Role::kView)) {
    const auto is_behind = [&](const auto& told) { return told.second < node.position(); };
    return node.view()->is_complete() && std::ranges::any_of(node.view()->subscribers_, is_behind);
  }
  return node.source() != nullptr && node.parameters().publish == Publish::kCdc &&
         !node.source()->unpublished_.empty() && node.source()->in_flight_.empty();
}

// --- reads_follow_view

void ReadsFollowView::after(const Servers<Node>& servers, NodeId n, const Node& node,
                            Report& report) {
  if (!node.is(Role::kView)) return;
  Position& reached = reached_[n];
  if (servers.world().is_synced(n)) reached = std::max(reached, node.position());
  const auto* request = servers.handled<kv::Request>();
  if (request == nullptr) return;
  for (const auto& [client, reply] : servers.sent<kv::Reply>()) {
    if (reply->outcome != kv::Outcome::kDone) continue;
    report.examined();
    const kv::Key key = request->command.key;
    const auto row = node.rows().find(key);
    if (node.position() < reached) {
      report.fail(
          "a view answers while it is rebuilt", {n},
          fmt::format(
              "{} serves a read at log position {}, although it had previously reached position {}",
              to_text(n), node.position(), reached));
    } else if (!node.parameters().copies(key) ||
               reply->value != (row == node.rows().end() ? kv::kNil : row->second.value)) {
      report.fail("a view's response is not its row", {n},
                  fmt::format("{} returns value {} for k{}, but stores no such row", to_text(n),
                              reply->value, key));
    }
  }
}

// --- caught_up

std::string_view CaughtUp::flaw_at(const Node& node, Position end) {
  if (node.is(Role::kLog)) return "";
  if (node.is(Role::kSource)) {
    if (!node.source()->unpublished_.empty()) return "a change is never published";
    if (!node.source()->open_.empty()) return "a write is never finished";
    if (!node.parameters().is_event_sourced() || node.parameters().refresh != Duration{}) return "";
  }
  if (node.position() != end) return "a reader does not reach the last change";
  if (!node.is(Role::kView)) return "";
  const auto is_indexed = [&](const auto& row) {
    return node.view()->by_value().contains({row.second.value, row.first});
  };
  const bool is_exact = node.view()->by_value().size() == node.rows().size() &&
                        std::ranges::all_of(node.rows(), is_indexed);
  return is_exact ? "" : "an index differs from its rows";
}

void CaughtUp::when_settled(const Servers<Node>& servers, Report& report) const {
  if (!progress_at_) return;
  report.examined();
  const World& world = servers.world();
  const Node& source = *servers[kSourceNode];
  const Parameters& p = source.parameters();
  const Position end =
      p.refresh != Duration{} ? source.position() : servers[kLogNode]->changes().last_index();
  const Duration idle = world.now() - std::max(*progress_at_, world.settled_since());
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
    const std::string_view flaw = servers[n] == nullptr ? "" : flaw_at(*servers[n], end);
    if (flaw.empty()) continue;
    if (idle < 3_s + (p.refresh + p.poll + p.takes.max) * 2) {
      return report.skip("changes were still in flight when the run ended");
    }
    report.fail(
        std::string(flaw), {n},
        fmt::format("{}: {} is at log position {} of {}, and there has been no progress for {}",
                    flaw, to_text(n), servers[n]->position(), end, to_text(idle)));
  }
}

}  // namespace seedbed::derived_data
