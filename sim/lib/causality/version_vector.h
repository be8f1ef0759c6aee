// The number of known events of each member. It serves as a vector clock for events (Fidge 1988,
// Mattern 1989) and as a version vector for replicas (Parker et al. 1983). One event happened
// before another if and only if its vector is lower. Incomparable vectors mean concurrent events.
//
//   VersionVector clock;
//   clock.merge(m.clock);             // A message arrives.
//   clock.advance(ctx.self().value);  // Receiving it is an event.
//   if (compare(a, b) == Order::kConcurrent) ...
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed::causality {

using Member = std::uint32_t;

/// Identifies the `count`-th event of a member, starting at 1.
struct Dot {
  Member member = 0;
  std::uint64_t count = 0;
  constexpr auto operator<=>(const Dot&) const = default;
  constexpr void describe(auto& d) const { d("member", member)("count", count); }
};

enum class Order : std::uint8_t { kEqual, kBefore, kAfter, kConcurrent };
constexpr std::string_view name_of(Order o) {
  constexpr std::string_view kNames[] = {"equal", "before", "after", "concurrent"};
  return kNames[static_cast<std::uint8_t>(o)];
}

struct VersionVector {
  static constexpr auto kName = "VersionVector";

  std::vector<std::pair<Member, std::uint64_t>> counts{};  // Sorted by member, without zeros.

  /// The number of known events of this member.
  std::uint64_t operator[](Member member) const {
    const std::size_t at = member - std::size_t{1};  // Its position if members 1, 2, ... all count.
    return at < counts.size() && counts[at].first == member ? counts[at].second : search(member);
  }
  bool covers(const Dot& dot) const { return dot.count <= (*this)[dot.member]; }
  /// Records the next event of this member, and returns it.
  Dot advance(Member member);
  /// Takes the maximum of each entry.
  void merge(const VersionVector& other);

  bool operator==(const VersionVector&) const = default;
  constexpr void describe(auto& d) const { d("counts", counts); }

 private:
  std::uint64_t search(Member member) const;
};

/// The order of `a` relative to `b`: kBefore if `b` covers all events of `a`, and more.
Order compare(const VersionVector& a, const VersionVector& b);
/// Formats it as "{1:4 3:1}".
std::string brief_text(const VersionVector& vector);

}  // namespace seedbed::causality
