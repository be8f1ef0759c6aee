#include "protocols/chord/fingers.h"

#include <algorithm>
#include <array>
#include <bit>

namespace seedbed::chord {

Fingers Fingers::of(const FoundedRing& ring, Id self) {
  const Circle& circle = ring.circle();
  std::array<NodeId, 64> found;
  std::size_t count = 0;
  Id reached = 0;
  while (reached <= circle.mask() / 2) {
    // The first power of two beyond what the last finger stands for.
    const Id start = std::bit_ceil(reached + 1);
    const NodeId next = ring.at(ring.successor_of(circle.plus(self, start)));
    const Id distance = circle.distance(self, circle.id_of(next));
    if (distance < start) break;  // round to self, or past it
    found[count++] = next;
    reached = distance;
  }
  Fingers fingers;
  fingers.nodes_.assign(found.begin(), found.begin() + count);
  return fingers;
}

NodeId Fingers::initial_before(const FoundedRing& ring, Id self, Id way) {
  const Circle& circle = ring.circle();
  for (Id start = std::bit_floor(way - 1); start > 0; start /= 2) {
    const NodeId finger = ring.at(ring.successor_of(circle.plus(self, start)));
    const Id distance = circle.distance(self, circle.id_of(finger));
    if (distance >= start && distance < way) return finger;
  }
  return kNobody;
}

void Fingers::fix(const Circle& circle, Id self, Id start, NodeId found) {
  const Id distance = circle.distance(self, circle.id_of(found));
  const auto first = nodes_.begin() + static_cast<std::ptrdiff_t>(nearer_than(circle, self, start));
  auto last = first;
  // Nothing lies between the start and the end of the circle where `found` comes before the start.
  const bool round = distance < start;
  // `found` stands for every start up to its distance, so no other finger precedes the next start.
  const Id next = std::bit_ceil(distance + 1);
  while (last != nodes_.end() && (round || circle.distance(self, circle.id_of(*last)) < next)) {
    ++last;
  }
  const auto at = nodes_.erase(first, last);
  if (!round) nodes_.insert(at, found);
}

std::size_t Fingers::nearer_than(const Circle& circle, Id self, Id way) const {
  const auto end = std::partition_point(nodes_.begin(), nodes_.end(), [&](NodeId n) {
    return circle.distance(self, circle.id_of(n)) < way;
  });
  return static_cast<std::size_t>(end - nodes_.begin());
}

}  // namespace seedbed::chord
