#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/check/domain/coordination.h"
#include "sim/check/linearizability/encode.h"

namespace seedbed::domain {

namespace {

using history::RecordedOp;

/// A put or, without a value, a deletion.
struct WatchedChange {
  std::int64_t revision = 0;
  std::optional<std::int64_t> value;
  std::uint32_t operation = kNone;  // It has acknowledged or delivered the change.

  std::string text() const { return value ? fmt::format("the put of {}", *value) : "a deletion"; }
};

class WatchChecker {
 public:
  explicit WatchChecker(const history::Recorded& recorded)
      : recorded_(recorded), findings_(recorded) {}

  CheckReport check() && {
    const auto count = static_cast<std::uint32_t>(recorded_.operations.size());
    for (std::uint32_t i = 0; i < count; ++i) read_write(i);
    for (std::uint32_t i = 0; i < count; ++i) {
      for (const WatchedChange& event : events_of(i)) learn(event), ++events_;
    }
    for (std::uint32_t i = 0; i < count; ++i) check_delivery(i);
    check_revisions();
    check_deletions();
    check_compactions();
    if (events_ == 0) findings_.undecided("no watch delivered an event");
    return std::move(findings_).report();
  }

 private:
  WatchedChange change_in(const history::Value& pair, std::uint32_t i) const {
    const auto items = pair.items();
    if (items.size() != 2 || !items[0].is_integer() ||
        !(items[1].is_integer() || items[1].is_nil())) {
      detail::refuse_value(recorded_.operations[i], "expected [revision value] of integers");
    }
    return {items[0].integer(),
            items[1].is_nil() ? std::nullopt : std::optional(items[1].integer()), i};
  }

  /// Returns null unless the operation is a watch that has not met a compaction.
  const history::Value* delivered_by(const RecordedOp& op) const {
    if (!op.is("watch") || !op.ok() || op.value.get("compacted") != nullptr) return nullptr;
    const history::Value *after = op.value.get("after"), *events = op.value.get("events");
    if (after == nullptr || !after->is_integer() || events == nullptr || !events->is_list()) {
      detail::refuse_value(op, "expected {:after revision, :events [[revision value] ...]}");
    }
    return events;
  }

  std::vector<WatchedChange> events_of(std::uint32_t i) const {
    std::vector<WatchedChange> events;
    if (const history::Value* list = delivered_by(recorded_.operations[i])) {
      for (const history::Value& pair : list->items()) events.push_back(change_in(pair, i));
    }
    return events;
  }

  /// A deletion that found no key returns nil.
  void read_write(std::uint32_t i) {
    const RecordedOp& op = recorded_.operations[i];
    if (!op.is("put") && !op.is("delete") && !op.is("watch")) {
      detail::refuse_function(op, "watch", ":put, :delete and :watch");
    }
    if (op.is("watch") || op.failed()) return;
    if (op.is("delete") && !op.ok()) unknown_deletes_.push_back(op.invoked);
    if (!op.ok() && op.value.is_integer()) revisions_.try_emplace(op.value.integer());
    if (!op.ok() || op.value.is_nil()) return;
    const WatchedChange change = change_in(op.value, i);
    if (change.value) revisions_.try_emplace(*change.value);
    learn(change);
    acknowledged_.push_back(change);
  }

  void learn(const WatchedChange& change) {
    const WatchedChange& known = changes_.try_emplace(change.revision, change).first->second;
    if (known.value != change.value) {
      return findings_.add("divergent",
                           fmt::format("revision {} is both {} and {}", change.revision,
                                       known.text(), change.text()),
                           {known.operation, change.operation});
    }
    if (!change.value) return;
    const auto put = revisions_.find(*change.value);
    if (put == revisions_.end()) {
      findings_.add(
          "unexpected",
          fmt::format("a watch delivered {}, which failed or was never requested", change.text()),
          {change.operation});
    } else if (!put->second) {
      put->second = change;
    } else if (put->second->revision != change.revision) {
      findings_.add("duplicated",
                    fmt::format("{} has the revisions {} and {}", change.text(),
                                put->second->revision, change.revision),
                    {put->second->operation, change.operation});
    }
  }

  void check_delivery(std::uint32_t i) {
    const RecordedOp& op = recorded_.operations[i];
    if (delivered_by(op) == nullptr) return;
    std::int64_t last = op.value.get("after")->integer();
    const std::vector<WatchedChange> events = events_of(i);
    for (const WatchedChange& event : events) {
      if (event.revision <= last) {
        return findings_.add(
            "nonmonotonic",
            fmt::format("a watch delivered revision {} after revision {}", event.revision, last),
            {i});
      }
      const WatchedChange& next = changes_.upper_bound(last)->second;
      if (next.revision != event.revision) {
        return findings_.add(
            "skipped",
            fmt::format("a watch went from revision {} to {}, and skipped {} at {}", last,
                        event.revision, next.text(), next.revision),
            {next.operation, i});
      }
      last = event.revision;
    }
    // Only after the settling period must a watch have caught up.
    const auto next = changes_.upper_bound(last);
    if (!events.empty() || next == changes_.end() || recorded_.settled == 0) return;
    if (op.invoked <= recorded_.settled) return;
    if (recorded_.operations[next->second.operation].returned > recorded_.settled) return;
    findings_.add("undelivered",
                  fmt::format("a final watch after revision {} did not deliver {} at {}", last,
                              next->second.text(), next->first),
                  {next->second.operation, i});
  }

  const RecordedOp& operation_of(const WatchedChange& change) const {
    return recorded_.operations[change.operation];
  }

  /// Calls `visit` for each operation, with the latest change that was acknowledged before it
  /// began.
  void with_latest_change(auto visit) const {
    std::vector<WatchedChange> by_return = acknowledged_;
    std::ranges::sort(by_return, {},
                      [&](const WatchedChange& c) { return operation_of(c).returned; });
    const WatchedChange* latest = nullptr;
    auto next = by_return.begin();
    for (std::uint32_t i = 0; i < recorded_.operations.size(); ++i) {
      for (; next != by_return.end() &&
             operation_of(*next).returned < recorded_.operations[i].invoked;
           ++next) {
        if (latest == nullptr || next->revision > latest->revision) latest = &*next;
      }
      if (latest != nullptr && recorded_.operations[i].ok()) visit(i, *latest);
    }
  }

  /// Writes take effect in the order of real time.
  void check_revisions() {
    with_latest_change([&](std::uint32_t i, const WatchedChange& latest) {
      const RecordedOp& op = recorded_.operations[i];
      if (op.is("watch") || op.value.is_nil()) return;
      const WatchedChange change = change_in(op.value, i);
      if (change.revision > latest.revision) return;
      if (change.revision == latest.revision && change.value != latest.value) return;  // Divergent.
      findings_.add("stale-revision",
                    fmt::format("{} got revision {} after revision {} was acknowledged",
                                change.text(), change.revision, latest.revision),
                    {latest.operation, i});
    });
  }

  /// As in etcd's robustness tests, each event must stem from a request of its own.
  void check_deletions() {
    std::size_t used = 0;
    for (const auto& [revision, change] : changes_) {
      if (change.value || !operation_of(change).is("watch")) continue;
      if (used < unknown_deletes_.size() &&
          unknown_deletes_[used] < operation_of(change).returned) {
        ++used;
        continue;
      }
      findings_.add(
          "unexpected",
          fmt::format("a watch delivered a deletion at {}, which no request explains", revision),
          {change.operation});
    }
    with_latest_change([&](std::uint32_t i, const WatchedChange& latest) {
      const RecordedOp& op = recorded_.operations[i];
      if (!op.is("delete") || !op.value.is_nil() || !latest.value || may_be_deleted(latest, op))
        return;
      findings_.add(
          "ignored-delete",
          fmt::format("a deletion found no key after {} at {}", latest.text(), latest.revision),
          {latest.operation, i});
    });
  }

  /// Whether some deletion can lie between the put and the end of the operation.
  bool may_be_deleted(const WatchedChange& put, const RecordedOp& op) const {
    for (auto next = changes_.upper_bound(put.revision); next != changes_.end(); ++next) {
      const RecordedOp& cause = operation_of(next->second);
      if (!cause.is("watch") && cause.invoked > op.returned) break;
      if (!next->second.value) return true;
    }
    return !unknown_deletes_.empty() && unknown_deletes_.front() < op.returned;
  }

  /// A compaction must not serve as an answer to everything.
  void check_compactions() {
    constexpr std::ptrdiff_t kEnoughChanges = 5;
    std::int64_t delivered = 0;
    std::int64_t first_unseen = 0;  // The oldest compaction that no event has followed, or 0.
    for (std::uint32_t i = 0; i < recorded_.operations.size(); ++i) {
      for (const WatchedChange& event : events_of(i))
        delivered = std::max(delivered, event.revision);
      if (delivered >= first_unseen) first_unseen = 0;
      const RecordedOp& op = recorded_.operations[i];
      const history::Value* const oldest =
          op.is("watch") && op.ok() ? op.value.get("compacted") : nullptr;
      if (oldest == nullptr || !oldest->is_integer()) continue;
      if (first_unseen == 0 && oldest->integer() > delivered) first_unseen = oldest->integer();
      const history::Value* const after = op.value.get("after");
      if (after == nullptr || !after->is_integer()) continue;
      if (std::max<std::int64_t>(oldest->integer(), 1) - 1 > after->integer()) continue;
      findings_.add(
          "false-compaction",
          fmt::format("a watch after revision {} was refused, although revision {} is kept",
                      after->integer(), oldest->integer()),
          {i});
    }
    if (first_unseen == 0 ||
        std::distance(changes_.lower_bound(first_unseen), changes_.end()) < kEnoughChanges)
      return;
    findings_.undecided(
        fmt::format("no watch delivered a change after the compaction at {}", first_unseen));
  }

  const history::Recorded& recorded_;
  Findings findings_;
  std::vector<WatchedChange> acknowledged_;
  std::vector<std::uint64_t> unknown_deletes_;     // Where each began.
  std::map<std::int64_t, WatchedChange> changes_;  // By revision.
  /// By the value of each put that did not fail.
  std::map<std::int64_t, std::optional<WatchedChange>> revisions_;
  std::uint64_t events_ = 0;
};

}  // namespace

CheckReport check_watch(const history::Recorded& recorded, const CheckOptions&) {
  return WatchChecker(recorded).check();
}

}  // namespace seedbed::domain
