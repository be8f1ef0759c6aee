#include "sim/explore/why/record.h"

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed {

namespace {

/// The described state, with its role first.
std::string state_of(const World& world, NodeId node) {
  const ProcessBase* const process = world.process(node);
  if (process == nullptr) return "";
  std::string text;
  process->text(text);
  text = world.names().rewritten_content(std::move(text));
  const std::string_view role = process->role();
  if (role.empty() || text.starts_with("role=")) return text;
  return "role=" + std::string(role) + " " + text;
}

/// Splits text into "key=value" pairs. A value ends at a space outside brackets that precedes a
/// key.
std::vector<std::pair<std::string, std::string>> pairs_of(std::string_view text) {
  std::vector<std::pair<std::string, std::string>> pairs;
  int depth = 0;
  std::size_t begin = 0;
  const auto take = [&](std::size_t end) {
    const std::string_view word = text.substr(begin, end - begin);
    const std::size_t equals = word.find('=');
    if (equals != word.npos && word.find_first_of("[{(\" ") > equals) {
      pairs.emplace_back(word.substr(0, equals), word.substr(equals + 1));
    } else if (!pairs.empty()) {
      pairs.back().second += " " + std::string(word);
    } else {
      pairs.emplace_back("", word);
    }
    begin = end + 1;
  };
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    depth += c == '[' || c == '{' || c == '(';
    depth -= c == ']' || c == '}' || c == ')';
    if (c == ' ' && depth <= 0) take(i);
  }
  if (begin < text.size()) take(text.size());
  return pairs;
}

}  // namespace

std::vector<Change> changes_between(const std::string& before, const std::string& after) {
  std::vector<Change> changes;
  if (before == after) return changes;
  std::map<std::string, std::string> old;
  for (auto& [field, value] : pairs_of(before)) old[field] = value;
  for (auto& [field, value] : pairs_of(after)) {
    const std::string& was = old[field];
    if (was != value) changes.push_back({field, was, value});
  }
  return changes;
}

void Record::Log::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                          bool cut) {
  MessageLog::on_send(key, message, fate, cut);
  if (messages().size() > sent.size()) sent.push_back({key, event()});
}

Record::Record(Run run, std::uint64_t last)
    : run_(std::move(run)), log_(run_.world(), MessageLog::Window{}) {
  const World& world = run_.world();
  for (NodeId n{1}; n.value <= world.nodes(); ++n.value) states_[n] = state_of(world, n);
  fault_events_.assign(faults().size(), 0);
  run_.observe(&log_);
  while (world.events() < last) {
    const bool goes_on = run_.step();
    fault_events_.resize(faults().size(), world.events());
    const std::size_t handlers = log_.handlers().size();
    if (changes_.size() < handlers) note_changes(handlers - 1);
    if (!goes_on) break;
  }
  run_.observe(nullptr);
}

void Record::note_changes(std::size_t handler) {
  const NodeId node = log_.handlers()[handler].node;
  std::string state = state_of(run_.world(), node);
  std::vector<Change>& changes = changes_.emplace_back();
  if (!state.empty()) {  // A restarted node is compared with its state before the crash.
    changes = changes_between(states_[node], state);
    states_[node] = std::move(state);
  }
  const auto earlier = last_.find(node);
  before_.push_back(earlier == last_.end() ? MessageLog::kNone : earlier->second);
  last_[node] = handler;
}

}  // namespace seedbed
