// The set of message and timer types that the servers of a run have handled.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "sim/kernel/payload.h"

namespace seedbed {

class HandledTypes {
 public:
  void add(const PayloadType& type) {
    const PayloadType*& cached = cache_[type.id % cache_.size()];
    if (cached == &type) return;
    cached = &type;
    if (std::ranges::find(all_, &type) == all_.end()) all_.push_back(&type);
  }
  bool contains(std::string_view name) const {
    return std::ranges::find(all_, name, &PayloadType::name) != all_.end();
  }

 private:
  std::array<const PayloadType*, 128> cache_{};  // Each entry is null or in `all_`.
  std::vector<const PayloadType*> all_;
};

}  // namespace seedbed
