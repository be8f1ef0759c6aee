// An ordered map for a growing history, of which only the latest entries are in use. A small cache
// finds those without a search, so a lookup does not get slower as finished sagas accumulate.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/describe.h"

namespace seedbed::saga {

/// `Key` must be describable. The member functions behave like those of std::map.
template <class Key, class Value>
class CachedMap {
 public:
  using Map = std::map<Key, Value>;
  using Iterator = typename Map::iterator;
  using ConstIterator = typename Map::const_iterator;

  CachedMap() = default;
  CachedMap(const CachedMap& other) : map_(other.map_) {}
  CachedMap& operator=(const CachedMap& other) {
    if (this == &other) return *this;
    map_ = other.map_;
    cache_.clear();
    return *this;
  }
  operator const Map&() const { return map_; }  // NOLINT(google-explicit-constructor)
  void identity(auto& h) const { h(map_); }

  bool empty() const { return map_.empty(); }
  std::size_t size() const { return map_.size(); }
  Iterator begin() { return map_.begin(); }
  Iterator end() { return map_.end(); }
  ConstIterator begin() const { return map_.begin(); }
  ConstIterator end() const { return map_.end(); }

  Iterator find(const Key& key) { return look_up(key, false); }
  ConstIterator find(const Key& key) const { return look_up(key, false); }
  ConstIterator lower_bound(const Key& key) const { return map_.lower_bound(key); }
  bool contains(const Key& key) const { return find(key) != end(); }
  Value& at(const Key& key) { return existing(key); }
  const Value& at(const Key& key) const { return existing(key); }
  Value& operator[](const Key& key) { return look_up(key, true)->second; }
  void erase_if(auto predicate) {
    std::erase_if(map_, predicate);
    cache_.clear();
  }

 private:
  static constexpr std::size_t kSlots = 256;
  static constexpr std::size_t kMinCachedSize = 32;  // Smaller maps stay cheap to copy.

  Iterator look_up(const Key& key, bool inserts) const {
    const auto search = [&] { return inserts ? map_.try_emplace(key).first : map_.find(key); };
    if (map_.size() < kMinCachedSize) return search();
    if (cache_.empty()) cache_.assign(kSlots, map_.end());
    Iterator& slot = cache_[Digester()("key", key).hash() % kSlots];
    if (slot == map_.end() || slot->first != key) slot = search();
    return slot;
  }
  Value& existing(const Key& key) const {
    const Iterator found = look_up(key, false);
    SEEDBED_ASSERT(found != map_.end(), "no such key among {}", size());
    return found->second;
  }

  mutable Map map_;                      // It is mutable so that the cache has one iterator type.
  mutable std::vector<Iterator> cache_;  // It is empty, or each slot is `end()` or a valid entry.
};

}  // namespace seedbed::saga
