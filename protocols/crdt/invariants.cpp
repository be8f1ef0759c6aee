#include "protocols/crdt/invariants.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "protocols/crdt/text.h"
#include "protocols/crdt/types.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::crdt {

namespace {

using Updates = std::vector<const Update*>;

/// The value that a counter, a register or a set must have after these edits.
std::string outcome_of(Type type, const Updates& updates) {
  Int128 sum = 0;
  Entry last{.deleted = true};
  SetModel set;
  for (const Update* update : updates) {
    const Entry& e = update->entry;
    sum += e.deleted ? -Int128{e.value} : e.value;
    if (std::pair(e.stamp, e.dot) > std::pair(last.stamp, last.dot)) last = e;
    set.learn(*update);
  }
  if (type == Type::kCounter) return std::to_string(static_cast<std::int64_t>(sum));
  if (type == Type::kRegister) return last.deleted ? "nil" : std::to_string(last.value);
  return fmt::format("[{}]", fmt::join(set.elements(), " "));
}

/// Describes how the document differs from the result of these edits, or returns "".
std::string describe_mismatch(const Device& d, const Updates& updates) {
  if (d.document_type() != Type::kText) {
    const std::string has = d.document().read();
    const std::string wanted = outcome_of(d.document_type(), updates);
    return has == wanted
               ? ""
               : fmt::format("has the document {:.60}, but applying its edits yields {:.60}", has,
                             wanted);
  }
  const auto& text = static_cast<const Text&>(d.document());
  std::set<Dot> deleted;
  for (const Update* u : updates) deleted.insert(u->removes.begin(), u->removes.end());
  const auto lost = std::count_if(updates.begin(), updates.end(), [&](const Update* u) {
    if (u->entry.deleted) return false;
    const Entry& letter = text.letter(text.find(u->entry.dot));
    return letter.dot != u->entry.dot || letter.deleted != deleted.contains(letter.dot);
  });
  return lost == 0 ? "" : fmt::format("has a text that lacks {} of {} edits", lost, updates.size());
}

VersionVector known_to_any(const Devices& devices) {
  VersionVector all;
  for (NodeId n{1}; n.value <= devices.count(); ++n.value) {
    if (devices[n] != nullptr) all.merge(devices[n]->known());
  }
  return all;
}

}  // namespace

void MergesOnce::after(const Devices&, NodeId n, const Device& d, Report& report) {
  auto& [known, digest] = last_[n];
  if (!known.counts.empty()) report.examined();
  if (!known.counts.empty() && known == d.known() && digest != d.document().digest()) {
    report.fail("a document changes without a new edit", {n},
                fmt::format("{} has received no new edit (its version vector is still {}), but its "
                            "document changed to {:.60}",
                            to_text(n), brief_text(known), d.document().read()));
  }
  known = d.known();
  digest = d.document().digest();
}

void SameUpdatesSameState::after(const Devices& devices, NodeId n, const Device& d,
                                 Report& report) {
  const Ledger::Learned learned = ledger_.look(devices, n, d);
  if (learned.restarted) updates_[n] = 0;
  // Updates are hashed by content, because a crash can free the dot of an unsent edit for reuse.
  for (const Update* update : learned.updates) updates_[n] += Digester()("", *update).hash();
  const std::uint64_t key = Digester(updates_[n])("", d.known()).hash();
  const auto& [digest, by] = first_.try_emplace(key, d.document().digest(), n).first->second;
  if (!d.known().counts.empty()) report.examined();
  if (digest == d.document().digest()) return;
  report.fail(
      "the same edits make two documents", {by, n},
      fmt::format(
          "at version vector {}, {} has the document {:.60}, but {} had a different document",
          brief_text(d.known()), to_text(n), d.document().read(), to_text(by)));
}

void SetModel::learn(const Update& update) {
  const Entry& e = update.entry;
  auto& [added, seen_by_removes] = history_[e.value];
  e.deleted ? seen_by_removes.merge(update.after) : added.merge({{{e.dot.member, e.dot.count}}});
  const causality::Order order = compare(added, seen_by_removes);
  if (order == causality::Order::kAfter || order == causality::Order::kConcurrent) {
    elements_.insert(e.value);
  } else {
    elements_.erase(e.value);
  }
}

void AddWins::after(const Devices& devices, NodeId n, const Device& d, Report& report) {
  const Ledger::Learned learned = ledger_.look(devices, n, d);
  SetModel& model = models_[n];
  if (learned.restarted) model = {};
  for (const Update* update : learned.updates) model.learn(*update);
  const auto& set = static_cast<const Set&>(d.document());
  const auto agrees = [&](const Update* u) {
    return set.contains(u->entry.value) == model.elements().contains(u->entry.value);
  };
  if (!learned.updates.empty()) report.examined();
  if (set.size() == model.elements().size() && std::ranges::all_of(learned.updates, agrees)) return;
  report.fail(
      "a set is not what its adds and removes make", {n},
      fmt::format("{} has the set {:.80}, but the elements added and not removed are {:.80}",
                  to_text(n), set.read(), fmt::format("[{}]", fmt::join(model.elements(), " "))));
}

void EditsKept::after(const Devices& devices, NodeId n, const Device& d, Report& report) {
  std::uint64_t& acknowledged = acknowledged_[n];
  if (ledger_.look(devices, n, d).restarted && d.known()[n.value] < acknowledged) {
    report.fail("a crash takes an acknowledged edit", {n},
                edit_name({n.value, acknowledged}) +
                    " was acknowledged, but is missing from that device's disk");
  }
  if (d.acknowledged() <= acknowledged) return;
  acknowledged = d.acknowledged();
  last_edit_ = devices.world().now();
}

/// The rounds allow for a relay that has failed, for two hops, and for lost messages.
void EditsKept::configure(const Parameters& parameters, const WorldConfig& world) {
  constexpr std::int64_t kRounds = 10;
  convergence_time_ =
      (parameters.sync + slowest_message(world) * 2 + world.disk.sync.max) * kRounds;
}

std::string unfinished(const World& world) {
  const Devices devices(world);
  const VersionVector all = known_to_any(devices);
  for (NodeId n{1}; n.value <= devices.count(); ++n.value) {
    if (devices[n] == nullptr || devices[n]->known() == all) continue;
    return fmt::format("{} had not received all edits when the run ended", to_text(n));
  }
  return "";
}

/// The edits that a permanently lost device never sent are lost with it.
void EditsKept::at_end(const Devices& devices, Report& report) {
  const VersionVector all = known_to_any(devices);
  if (!all.counts.empty()) report.examined();
  const Time quiet_since = std::max(last_edit_, devices.world().settled_since());
  const bool has_had_time = devices.world().now() - quiet_since >= convergence_time_;
  for (NodeId n{1}; n.value <= devices.count(); ++n.value) {
    const Device* const d = devices[n];
    if (d == nullptr) continue;
    const VersionVector& expected = has_had_time ? all : d->known();
    if (expected != all) {
      report.skip(fmt::format("the devices may need {} to converge; increase `settle`",
                              to_text(convergence_time_)));
    }
    const std::string wrong = describe_mismatch(*d, ledger_.between({}, expected));
    if (wrong.empty()) continue;
    return report.fail("edits are missing in the end", {n}, to_text(n) + " " + wrong);
  }
}

}  // namespace seedbed::crdt
