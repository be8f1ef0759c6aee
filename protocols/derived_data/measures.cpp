#include "protocols/derived_data/measures.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "sim/workload/metrics/write_fates.h"

namespace seedbed::derived_data {

namespace {

constexpr std::int64_t kBillion = 1'000'000'000;

const Node* node_at(const World& world, NodeId n) {
  return static_cast<const Node*>(world.process(n));
}

std::vector<bool> numbers_in(const SharedLog<Change>& log) {
  std::vector<bool> numbers;
  for (auto i = log.first_index(); i <= log.last_index(); ++i) {
    if (log[i].number >= numbers.size()) numbers.resize(log[i].number + 1);
    numbers[log[i].number] = true;
  }
  return numbers;
}

std::int64_t metric(const World& world, std::string_view name) {
  for (const auto& [known, count] : world.metrics()) {
    if (known == name) return static_cast<std::int64_t>(count);
  }
  return 0;
}

std::optional<std::int64_t> ratio(std::int64_t a, std::int64_t b) {
  return b == 0 ? std::nullopt : std::optional(a * kBillion / b);
}

}  // namespace

std::optional<std::int64_t> lost_changes(const World& world) {
  const Node* const source = node_at(world, kSourceNode);
  const Node* const log = node_at(world, kLogNode);
  if (source == nullptr || log == nullptr) return std::nullopt;
  const std::vector<bool> published = numbers_in(log->changes());
  std::int64_t lost = 0;
  const SharedLog<Change>& journal = source->changes();
  for (auto i = journal.first_index(); i <= journal.last_index(); ++i) {
    const std::uint64_t number = journal[i].number;
    lost += !journal[i].refused && (number >= published.size() || !published[number]);
  }
  return lost * kBillion;
}

std::optional<std::int64_t> duplicate_changes(const World& world) {
  const Node* const log = node_at(world, kLogNode);
  if (log == nullptr) return std::nullopt;
  const std::vector<bool> numbers = numbers_in(log->changes());
  const auto distinct = std::count(numbers.begin(), numbers.end(), true);
  return (static_cast<std::int64_t>(log->changes().size()) - distinct) * kBillion;
}

std::optional<std::int64_t> requests_per_read(const World& world) {
  const std::int64_t requests = metric(world, "reads") + metric(world, "asked_source");
  if (requests == 0) return std::nullopt;  // The source serves the reads.
  return ratio(requests, std::ranges::count_if(world.history().operations(), [](const auto& op) {
                 return op.command.function == kv::Function::kRead &&
                        op.completion == Completion::kOk;
               }));
}

std::optional<std::int64_t> writes_per_change(const World& world) {
  return ratio(metric(world, "rows_written"), metric(world, "applied"));
}

/// Notes the new changes in the system of record: the source's journal, or the log.
template <Role role>
void Staleness<role>::commit(const World& world, const Node& node) {
  const SharedLog<Change>& truth = node.changes();
  seen_ = std::min(seen_, truth.last_index());  // A crash may have lost the tail.
  while (seen_ < truth.last_index()) {
    const Change& change = truth[++seen_];
    if (change.refused || !node.parameters().copies(change.key())) continue;
    for (NodeId n = kFirstView; n.value <= world.initial_servers(); ++n.value) {
      if (role_of(n, world.initial_servers()) != role) continue;
      in_transit_[n].push_back({change.key(), change.version, world.now()});
    }
  }
}

template <Role role>
void Staleness<role>::look(const World& world, NodeId touched) {
  if (!touched || touched.value > world.initial_servers()) return;
  const Node* const node = node_at(world, touched);
  if (node == nullptr) return;
  if (node->is(node->parameters().is_event_sourced() ? Role::kLog : Role::kSource))
    return commit(world, *node);
  if (!node->is(role) || positions_[touched] == node->position()) return;
  positions_[touched] = node->position();
  std::erase_if(in_transit_[touched], [&](const InTransit& u) {
    const auto row = node->rows().find(u.key);
    if (row == node->rows().end() || row->second.version < u.version) return false;
    sum_ += world.now() - u.committed;
    ++samples_;
    return true;
  });
}

template <Role role>
void Staleness<role>::end(const World& world) {
  ended_ = true;
  for (NodeId n = kFirstView; n.value <= world.initial_servers(); ++n.value) {
    for (const InTransit& change : in_transit_[n]) {
      sum_ += world.now() - change.committed;
      ++samples_;
    }
  }
}

template class Staleness<Role::kView>;
template class Staleness<Role::kSubscriber>;

void RebuiltIn::look(const World& world, NodeId touched) {
  if (!touched || touched.value > world.initial_servers()) return;
  const Node* const node = node_at(world, touched);
  if (node == nullptr || !node->is(Role::kView)) return;
  if (!node->view()->is_complete() && !view_) view_ = touched, since_ = world.now();
  if (node->view()->is_complete() && view_ == touched) value_ = (world.now() - since_).count();
}

namespace {

/// A dual write that was sent this recently may still be in flight.
constexpr Duration kLongestTransit = 1_s;

/// The positions of each write in a log.
using Positions = std::map<kv::RequestId, std::vector<Position>>;

Positions positions_in(const SharedLog<Change>& log) {
  Positions positions;
  for (auto i = log.first_index(); i <= log.last_index(); ++i) {
    if (!log[i].refused) positions[log[i].request.id].push_back(i);
  }
  return positions;
}

bool a_view_applied(const World& world, kv::Key key, Position at) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const Node* const view = node_at(world, n);
    if (view == nullptr || !view->is(Role::kView)) continue;
    const auto row = view->rows().find(key);
    if (row != view->rows().end() && row->second.at >= at) return true;
  }
  return false;
}

}  // namespace

void count_writes(const World& world, metrics::WriteCounts& counts) {
  using enum metrics::WriteFate;
  const Node* const source = node_at(world, kSourceNode);
  const Node* const log = node_at(world, kLogNode);
  if (source == nullptr || log == nullptr) return;
  const Parameters& p = source->parameters();
  const Positions in_log = positions_in(log->changes());
  const Positions committed =
      source->parameters().is_event_sourced() ? in_log : positions_in(source->changes());
  counts = metrics::count_fates(world.history(), [&](const Operation& op, const kv::RequestId& id) {
    if (!committed.contains(id)) return kLost;
    if (p.refresh != Duration{}) return kPresent;  // The views copy the source's rows.
    const auto copies = in_log.find(id);
    if (copies == in_log.end()) {
      const bool may_arrive = source->source()->will_publish(committed.at(id).front()) ||
                              world.now() - op.returned_at < p.takes.max + kLongestTransit;
      return may_arrive ? kUnverified : kLost;
    }
    const bool is_repeated = !p.once && copies->second.size() > 1;
    return is_repeated && a_view_applied(world, op.command.key, copies->second[1]) ? kDuplicated
                                                                                   : kPresent;
  });
}

}  // namespace seedbed::derived_data
