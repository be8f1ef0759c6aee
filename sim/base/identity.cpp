#include "sim/base/identity.h"

#include <algorithm>

namespace seedbed {

void StateHasher::add(ServerSet servers) {
  ServerSet renamed;
  for (const NodeId n : servers)
    renamed.insert(n.value < names_.size() ? NodeId{names_[n.value]} : n);
  word(renamed.bits);
}

void StateHasher::text(std::string_view text) {
  word(text.size());
  for (const char c : text) word(static_cast<unsigned char>(c));
}

void StateHasher::timer(std::uint64_t id) {
  if (id == 0) return word(0);
  if (timers_ == nullptr) return reject(typeid(Timer));
  const auto armed = std::ranges::find(*timers_, id, &Timer::id);
  // A process can tell a timer that has ended from none, but not from another that has ended.
  if (armed == timers_->end()) return word(1);
  if (armed->rank == 0) {
    const auto is_ranked = [&](const Timer& t) { return t.tag == armed->tag && t.rank != 0; };
    armed->rank = 1 + static_cast<std::uint32_t>(std::ranges::count_if(*timers_, is_ranked));
  }
  word(1 + std::uint64_t{armed->rank});
  word(armed->tag);
}

}  // namespace seedbed
