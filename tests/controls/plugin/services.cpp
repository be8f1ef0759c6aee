#include "tests/controls/plugin/services.h"

#include <algorithm>
#include <numeric>

namespace seedbed::controls {

namespace {

std::string pair_text(std::int64_t first, const std::string& second) {
  return std::to_string(first) + " " + second + " ";
}

}  // namespace

bool is_write(const values::Request& m) {
  constexpr std::string_view kWrites[] = {"add",     "remove",         "generate", "send",
                                          "put",     "commit_offsets", "acquire",  "release",
                                          "enqueue", "dequeue",        "delete"};
  return std::ranges::count(kWrites, m.function) > 0;
}

bool is_write(const tx::Request& m) {
  return std::ranges::any_of(m.operations,
                             [](const auto& op) { return op.function != tx::Function::kRead; });
}

values::Reply ValueServices::apply(const values::Request& m) {
  values::Reply reply{m.id, values::Outcome::kDone, ""};
  Words words(m.value);
  words.eat("[");
  if (service_ == "echo") {
    reply.value = m.value;
  } else if (service_ == "unique-ids") {
    reply.value = std::to_string(++last_id_);
  } else if (service_ == "log") {
    reply.value = partitioned_log(m.function, words);
  } else if (service_ == "tables") {
    reply.value = tables(m.id.client, m.function, words);
  } else if (service_ == "lock") {
    reply.value = lock(m.id.client, m.function, words);
  } else if (service_ == "queue") {
    reply.value = queue(m.function, words);
  } else if (service_ == "watch") {
    reply.value = watch(m.function, words);
  } else if (m.function == "add") {
    numbers_.push_back(words.number().value_or(0));
  } else if (m.function == "remove") {
    const auto found = std::ranges::find(numbers_, words.number().value_or(0));
    if (found == numbers_.end()) return rejection(m);
    numbers_.erase(found);
  } else {
    reply.value = read();
  }
  return reply;
}

std::string ValueServices::read() const {
  if (service_ == "counter") return std::to_string(std::reduce(numbers_.begin(), numbers_.end()));
  std::string text;
  for (const std::int64_t n : numbers_) text += (text.empty() ? "" : " ") + std::to_string(n);
  return "[" + text + "]";
}

std::string ValueServices::partitioned_log(const std::string& function, Words words) {
  words.eat("{");
  std::string by_key;
  while (const auto key = words.number()) {
    if (function == "list_committed_offsets") {
      if (committed_.contains(*key)) by_key += pair_text(*key, std::to_string(committed_[*key]));
      continue;
    }
    const std::int64_t number = words.number().value_or(0);
    std::vector<std::int64_t>& partition = partitions_[*key];
    if (function == "send") {
      partition.push_back(number);
      return std::to_string(partition.size() - 1);
    }
    if (function == "commit_offsets") {
      committed_[*key] = std::max(committed_[*key], number);
      continue;
    }
    std::string polled;
    for (std::int64_t offset = number; offset < std::ssize(partition); ++offset) {
      const std::int64_t message = partition[static_cast<std::size_t>(offset)];
      polled += "[" + pair_text(offset, std::to_string(message)) + "]";
    }
    if (!polled.empty()) by_key += pair_text(*key, "[" + polled + "]");
  }
  return function == "commit_offsets" ? "" : "{" + by_key + "}";
}

std::string ValueServices::lock(NodeId client, const std::string& function, Words words) {
  if (function == "acquire") {
    if (holder_ && holder_ != client) return "nil";
    holder_ = client;
    return std::to_string(++last_id_);
  }
  if (holder_ != client) return "false";
  holder_ = kNobody;
  return words.number() == static_cast<std::int64_t>(last_id_) ? "true" : "false";
}

std::string ValueServices::queue(const std::string& function, Words words) {
  if (function == "enqueue") return numbers_.push_back(words.number().value_or(0)), "";
  if (numbers_.empty()) return "nil";
  const std::int64_t message = numbers_.front();
  numbers_.erase(numbers_.begin());
  return std::to_string(message);
}

/// The revision of a change is its position, from 1. The value 0 stands for a deletion.
std::string ValueServices::watch(const std::string& function, Words words) {
  const std::int64_t number = words.number().value_or(0);
  if (function != "watch") return numbers_.push_back(number), std::to_string(numbers_.size());
  std::string events;
  for (std::int64_t i = number; i < std::ssize(numbers_); ++i) {
    const std::int64_t value = numbers_[static_cast<std::size_t>(i)];
    events += "[" + pair_text(i + 1, value == 0 ? "nil" : std::to_string(value)) + "]";
  }
  return "[" + events + "]";
}

/// A query returns its rows as [[:orders 3 7] ...].
std::string ValueServices::tables(NodeId tenant, const std::string& function, Words words) {
  std::vector<std::string> names = {":users", ":wallets", ":orders"};
  if (function != "join") std::erase_if(names, [&](const auto& name) { return !words.eat(name); });
  const std::int64_t wanted = words.number().value_or(0);
  if (function == "put") {
    rows_[{tenant, names.at(0)}][wanted] = words.number().value_or(0);
    return "";
  }
  std::string text;
  for (const std::string& name : names) {
    for (const auto& [key, value] : rows_[{tenant, name}]) {
      if ((function == "find" ? value : key) != wanted) continue;
      text += text.empty() ? "[" : " [";
      text += name + " " + std::to_string(key) + " " + std::to_string(value) + "]";
    }
  }
  return "[" + text + "]";
}

kv::Reply Services::apply(NodeId /*self*/, const kv::Request& m) {
  const kv::Command& command = m.command;
  const auto found = registers_.find(command.key);
  const kv::Value held = found == registers_.end() ? kv::kNil : found->second;
  if (command.function == kv::Function::kCas && held != command.expected) {
    return {m.id, kv::Outcome::kMismatch, held, kNobody};
  }
  if (is_write(m)) registers_[command.key] = command.value;
  return {m.id, kv::Outcome::kDone, held, kNobody};
}

tx::Reply Services::apply(NodeId /*self*/, const tx::Request& m) {
  tx::Reply reply{m.id, tx::Outcome::kCommitted, kSession, kNobody, {}};
  std::map<tx::Key, tx::Numbers> touched;
  for (const tx::Operation& op : m.operations) {
    tx::Numbers& held = touched.try_emplace(op.key, lists_[op.key]).first->second;
    if (!tx::is_allowed(op, held)) return rejection(m);
    tx::apply(op, held);
    if (op.function == tx::Function::kRead) reply.reads.push_back(held);
  }
  for (auto& [key, held] : touched) lists_[key] = std::move(held);
  return reply;
}

broadcast::Reply Services::apply(NodeId /*self*/, const broadcast::Request& m) {
  broadcast::Reply reply{m.id, broadcast::Outcome::kDone, {}};
  if (m.function == broadcast::Function::kRead) {
    reply.values.assign(items_.lower_bound(m.value), items_.end());
  } else if (m.function == broadcast::Function::kBroadcast) {
    items_.insert(m.value);
  } else if (items_.erase(m.value) == 0) {
    return rejection(m);
  }
  return reply;
}

lookup::Reply Services::apply(NodeId self, const lookup::Request& m) {
  if (is_write(m)) items_.insert(m.key);
  const bool is_absent = m.function == lookup::Function::kGet && !items_.contains(m.key);
  return {m.id, is_absent ? lookup::Outcome::kAbsent : lookup::Outcome::kDone, self};
}

messages::Published Services::apply(NodeId /*self*/, const messages::Publish& m) {
  items_.insert(m.message);
  return {m.id, messages::Outcome::kConfirmed, kNobody};
}

messages::Told Services::apply(NodeId /*self*/, const messages::Ask& m) const {
  return {m.id, {items_.begin(), items_.end()}};
}

calls::Answer Services::apply(NodeId /*self*/, const calls::Call& m) {
  return {m.number, m.request, calls::Outcome::kDone, {}};
}

workflow::Ended Services::apply(NodeId /*self*/, const workflow::Start& m) {
  if (m.order.refused != workflow::kNoStep) return rejection(m);
  return {m.id, workflow::Outcome::kCompleted};
}

}  // namespace seedbed::controls
