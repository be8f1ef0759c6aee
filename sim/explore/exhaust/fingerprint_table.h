// A hash table whose keys are 64-bit fingerprints, with open addressing. With an empty value it is
// a set that takes between 11 and 22 bytes per key.
//
//   FingerprintTable<Id> ids;
//   if (ids.find(key) == nullptr) ids.insert(key, next++);
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <variant>

#include "sim/base/hash.h"
#include "sim/base/pages.h"

namespace seedbed::exhaustive {

template <class Value = std::monostate>
class FingerprintTable {
 public:
  /// The pointer is valid until the next insertion.
  const Value* find(std::uint64_t key) const {
    const Slot& slot = slots_[place_of(stored(key))];
    return slot.key == 0 ? nullptr : &slot.value;
  }
  /// Returns false, and changes nothing, if the key is present.
  bool insert(std::uint64_t key, Value value = {}) {
    Slot& slot = slots_[place_of(stored(key))];
    if (slot.key != 0) return false;
    slot = {stored(key), value};
    if (++size_ * 4 > slots_.size() * 3) grow();
    return true;
  }

  std::size_t size() const { return size_; }
  std::uint64_t bytes() const { return slots_.size() * sizeof(Slot); }
  /// What it needs in addition while it grows, if it is about to.
  std::uint64_t bytes_to_grow() const { return size_ * 10 > slots_.size() * 7 ? 2 * bytes() : 0; }

 private:
  struct Slot {
    std::uint64_t key = 0;  // 0 marks a free slot.
    [[no_unique_address]] Value value{};
  };

  static std::uint64_t stored(std::uint64_t key) { return key == 0 ? 1 : key; }
  /// The keys are mixed again, because the minimum of several fingerprints is not uniform.
  std::size_t place_of(std::uint64_t key) const {
    std::size_t place = multiply_high(key * kGolden, slots_.size());
    while (slots_[place].key != 0 && slots_[place].key != key) {
      place = (place + 1) & (slots_.size() - 1);
    }
    return place;
  }
  void grow() {
    const PagedVector<Slot> old = std::exchange(slots_, PagedVector<Slot>(2 * slots_.size()));
    for (const Slot& slot : old) {
      if (slot.key != 0) slots_[place_of(slot.key)] = slot;
    }
  }

  PagedVector<Slot> slots_ = PagedVector<Slot>(64);
  std::size_t size_ = 0;
};

}  // namespace seedbed::exhaustive
