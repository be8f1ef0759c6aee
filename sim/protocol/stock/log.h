// An append-only log, after a stream of NATS JetStream: records are numbered from 1, an append can
// require the last number, and one with an id is stored only once. Ids are never forgotten, whereas
// JetStream keeps them for a window of time. It has no subjects and no consumers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace seedbed::stock {

enum class AppendStatus : std::uint8_t { kStored, kDuplicate, kWrongLast };
constexpr std::string_view name_of(AppendStatus status) {
  if (status == AppendStatus::kStored) return "stored";
  return status == AppendStatus::kDuplicate ? "duplicate" : "wrong_last";
}

template <class Record = std::string>
struct Log {
  using Sequence = std::uint64_t;

  struct Appended {
    AppendStatus status = AppendStatus::kStored;
    Sequence sequence = 0;  // That of the record, or after kWrongLast the last one of the log.
  };
  struct Batch {
    Sequence first = 0;  // It is beyond the one that was asked for if that has been purged.
    std::vector<Record> records;
    Sequence last = 0;  // That of the log.
  };

  struct Append {
    Record record{};
    std::string id = {};  // Without one, a repeated call appends the record again.
    std::optional<Sequence> if_last = {};
  };
  struct Read {
    Sequence from = 1;
    std::uint32_t limit = 256;
  };
  /// Drops the records before this one. The others keep their numbers.
  struct Purge {
    Sequence before = 0;
  };
  using Operation = std::variant<Append, Read, Purge>;

  std::deque<Record> records;
  Sequence first = 1;
  std::map<std::string, Sequence> ids;

  Sequence last() const { return first + records.size() - 1; }

  Appended apply(const Append& append) {
    if (const auto known = ids.find(append.id); known != ids.end())
      return {AppendStatus::kDuplicate, known->second};
    if (append.if_last && *append.if_last != last()) return {AppendStatus::kWrongLast, last()};
    records.push_back(append.record);
    if (!append.id.empty()) ids[append.id] = last();
    return {AppendStatus::kStored, last()};
  }
  Batch apply(const Read& read) const {
    Batch batch{std::max(read.from, first), {}, last()};
    for (Sequence s = batch.first; s <= last() && batch.records.size() < read.limit; ++s)
      batch.records.push_back(records[s - first]);
    return batch;
  }
  void apply(const Purge& purge) {
    for (; first < purge.before && !records.empty(); ++first) records.pop_front();
  }
};

}  // namespace seedbed::stock
