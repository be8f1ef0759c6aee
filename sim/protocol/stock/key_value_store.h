// A key-value store with compare-and-set, after etcd's KV API: every change takes the next revision
// of the store, and a write can require the revision of its key, as a transaction on `mod_revision`
// does. It has no watches and no old revisions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>

namespace seedbed::stock {

template <class Value = std::string>
struct KeyValueStore {
  using Revision = std::uint64_t;

  struct Entry {
    std::optional<Value> value;
    Revision revision = 0;  // That of the key's last change, or 0 if the key does not exist.
  };
  struct Written {
    bool succeeded = false;
    Entry entry;  // The key afterwards, also if the condition has failed.
  };

  struct Get {
    std::string key;
  };
  struct Range {
    std::string prefix;
  };
  struct Put {
    std::string key;
    Value value{};
    std::optional<Revision> if_revision = {};
  };
  struct Delete {
    std::string key;
    std::optional<Revision> if_revision = {};
  };
  using Operation = std::variant<Get, Range, Put, Delete>;

  std::map<std::string, Entry> entries;
  Revision revision = 1;

  Entry apply(const Get& get) const {
    const auto found = entries.find(get.key);
    return found == entries.end() ? Entry{} : found->second;
  }
  std::map<std::string, Entry> apply(const Range& range) const {
    std::map<std::string, Entry> found;
    for (auto at = entries.lower_bound(range.prefix);
         at != entries.end() && at->first.starts_with(range.prefix); ++at)
      found.insert(*at);
    return found;
  }
  Written apply(const Put& put) {
    const Entry before = apply(Get{put.key});
    if (put.if_revision && *put.if_revision != before.revision) return {false, before};
    return {true, entries[put.key] = {put.value, ++revision}};
  }
  Written apply(const Delete& del) {
    const Entry before = apply(Get{del.key});
    if (del.if_revision && *del.if_revision != before.revision) return {false, before};
    revision += entries.erase(del.key);
    return {true, {}};
  }
};

}  // namespace seedbed::stock
