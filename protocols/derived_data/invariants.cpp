#include "protocols/derived_data/invariants.h"

#include <algorithm>
#include <span>

#include "sim/base/text.h"

namespace seedbed::derived_data {

namespace {

std::string text_of(const Row& row) {
  return row.value == kv::kNil ? "nil" : fmt::format("{} (sum {})", row.value, row.sum);
}

Row row_of(const Node& node, kv::Key key) {
  const auto found = node.rows().find(key);
  return found == node.rows().end() ? Row{} : found->second;
}

bool same(const Row& a, const Row& b) { return a.value == b.value && a.sum == b.sum; }

}  // namespace

void LogContents::follow(const Servers<Node>& servers) {
  const Node* const log = servers[kLogNode];
  if (log == nullptr) return;
  if (incarnation_ != servers.incarnation(kLogNode)) *this = {};  // A crash may have lost the tail.
  incarnation_ = servers.incarnation(kLogNode);
  first_.resize(changes_.last_index() + 1);
  while (changes_.last_index() < log->changes().last_index()) {
    const std::uint64_t at = changes_.last_index() + 1;
    changes_.append(log->changes(), at);
    const std::uint64_t number = changes_[at].number;
    first_.push_back(!has(number));
    if (number >= known_.size()) known_.resize(number + 1);
    known_[number] = true;
  }
}

void PublishedOrPending::after(const Servers<Node>& servers, NodeId, const Node&, Report& report) {
  log_.follow(servers);
  const Node* const source = servers[kSourceNode];
  if (source == nullptr) return;
  if (incarnation_ != servers.incarnation(kSourceNode)) {
    incarnation_ = servers.incarnation(kSourceNode);
    seen_ = last_logged_ = 0;
    open_.clear();
    sizes_ = {};
  }
  const SharedLog<Change>& journal = source->changes();
  const std::array sizes = {journal.size(), log_.changes().size(), source->source()->unpublished()};
  if (std::exchange(sizes_, sizes) == sizes) return;
  while (seen_ < journal.last_index()) {
    report.examined();
    if (!journal[++seen_].refused) open_.push_back(seen_);
  }
  std::erase_if(open_, [&](std::uint64_t i) {
    if (!log_.has(journal[i].number)) return false;
    last_logged_ = std::max(last_logged_, i);
    return true;
  });
  // The changes after the last logged one may still be published.
  const std::span skipped(open_.begin(), std::ranges::upper_bound(open_, last_logged_));
  const std::uint64_t abandoned = source->source()->first_abandoned(skipped);
  if (abandoned == 0) return;
  report.fail("a change is not published", {kSourceNode, kLogNode},
              fmt::format("the log skips change {}, which n1 has committed and will never publish",
                          change_text(journal[abandoned])));
}

void OnlyCommitted::after(const Servers<Node>& servers, NodeId, const Node&, Report& report) {
  log_.follow(servers);
  const Node* const source = servers[kSourceNode];
  if (source == nullptr) return;
  if (incarnation_ != servers.incarnation(kSourceNode)) {  // It may have lost unsynced changes.
    incarnation_ = servers.incarnation(kSourceNode);
    seen_ = checked_ = 0;
    index_of_.clear();
  }
  const SharedLog<Change>& journal = source->changes();
  while (seen_ < journal.last_index()) {
    const std::uint64_t number = journal[++seen_].number;
    if (number >= index_of_.size()) index_of_.resize(number + 1);
    index_of_[number] = seen_;
  }
  checked_ = std::min(checked_, log_.changes().last_index());
  while (checked_ < log_.changes().last_index()) {
    report.examined();
    const Change& change = log_.changes()[++checked_];
    const std::uint64_t place = change.number < index_of_.size() ? index_of_[change.number] : 0;
    if (place != 0 && journal[place] == change) continue;
    return report.fail(
        "the log has what was not committed", {kLogNode, kSourceNode},
        fmt::format(
            "the log contains change {} at position {}, but n1 has not committed that change",
            change_text(change), checked_));
  }
}

void Folds::compare(const Servers<Node>& servers, NodeId n, const Node& node, Report& report) {
  log_.follow(servers);
  if (node.is(Role::kLog) || node.parameters().refresh != Duration{}) return;
  Fold& fold = folds_[n];
  if (fold.incarnation != servers.incarnation(n) || node.position() < fold.position) {
    fold = {servers.incarnation(n), 0, {}};
  }
  std::set<kv::Key> changed;
  while (fold.position < std::min(node.position(), log_.changes().last_index())) {
    const Change& change = log_.changes()[++fold.position];
    const kv::Key key = change.key();
    if (change.refused || !node.parameters().copies(key) || !log_.is_first(fold.position)) continue;
    changed.insert(key);
    Row& row = fold.rows[key];
    row.sum += static_cast<std::uint64_t>(change.request.command.value);
    if (change.version > row.version) row.value = change.request.command.value;
    row.version = std::max(row.version, change.version);
  }
  for (const kv::Key key : changed) {
    report.examined();
    const Row& expected = fold.rows.at(key);
    const Row row = row_of(node, key);
    const bool found =
        node.is(Role::kSubscriber) || node.view()->by_value().contains({row.value, key});
    if (same(row, expected) && found) continue;
    return report.fail(
        "a view is not what the changes make", {n},
        fmt::format("{} is at position {} of the log and stores k{} = {}, but applying the changes "
                    "up to that position yields {}",
                    to_text(n), node.position(), key, text_of(row), text_of(expected)));
  }
}

void SeenVersion::after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report) {
  if (incarnation_ != servers.incarnation(n)) *this = {};
  incarnation_ = servers.incarnation(n);
  while (seen_ < node.changes().last_index()) {
    report.examined();
    const Change& event = node.changes()[++seen_];
    std::uint64_t& version = versions_[event.key()];
    if (event.version != version + 1) {
      report.fail(
          "an event follows a version that its writer has not seen", {n, kSourceNode},
          fmt::format("k{} is at version {}, but its next event, change {}, expected version {}",
                      event.key(), version, change_text(event), event.version - 1));
    }
    version = event.version;
  }
}

void ViewsAgree::eventually(const Servers<Node>& servers, Report& report) const {
  const Node* const source = servers[kSourceNode];
  if (source == nullptr) return report.skip("the source is down at the end");
  const Parameters& p = source->parameters();
  // Until then, a view may still be catching up.
  const Duration enough = std::max({5_s, p.refresh * 3, p.poll * 20});
  if (source->source()->idle() < enough) {
    return report.skip(
        fmt::format("the run was too short: views need up to {} after the last write to catch up",
                    to_text(enough)));
  }
  for (std::uint32_t i = kFirstView.value; i <= servers.count(); ++i) {
    const Node* const view = servers[NodeId{i}];
    if (view == nullptr) continue;
    for (const auto& [key, expected] : source->rows()) {
      const Row row = row_of(*view, key);
      if (view->parameters().copies(key)) report.examined();
      if (!view->parameters().copies(key) || same(row, expected)) continue;
      report.fail("a view differs from its source in the end", {NodeId{i}},
                  fmt::format("at the end of the run, {} stores k{} = {}, but the source stores {}",
                              to_text(NodeId{i}), key, text_of(row), text_of(expected)));
      break;
    }
  }
}

}  // namespace seedbed::derived_data
