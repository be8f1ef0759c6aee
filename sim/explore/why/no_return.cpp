#include "sim/explore/why/no_return.h"

#include <algorithm>
#include <map>

#include "sim/explore/binomial.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kReplaysPerEvent = 40;     // Reseeded replays per sampled event.
constexpr std::uint64_t kMinReplays = 12;          // The minimum if replays are expensive.
constexpr std::uint64_t kConfirmingReplays = 120;  // Replays on each side of the candidate event.
// The failure rate, in permille, that counts as still undecided.
constexpr int kFewFail = 50;
// The increase between neighbours that justifies bisection.
constexpr int kClimb = 250;
constexpr Probability kByChance{1'000'000};  // The significance level of the final test.

class Search {
 public:
  Search(const Past& past, Recurrence& recurs, std::uint64_t last, std::uint64_t budget)
      : past_(past), recurs_(recurs), last_(last), began_(recurs.spent()), budget_(budget) {}

  NoReturn run() {
    look_back();
    while (const std::uint64_t middle = steepest()) ask(middle);
    NoReturn found;
    for (const auto& [event, futures] : curve_) found.curve.push_back(futures);
    found.decided = confirmed();
    return found;
  }

 private:
  std::uint64_t spent() const { return recurs_.spent() - began_; }

  /// Samples backwards from the last event to the start, quadrupling the distance each time.
  void look_back() {
    for (std::uint64_t back = 1; spent() < budget_ * 2 / 5; back *= 4) {
      const std::uint64_t event = last_ - std::min(back, last_);
      if (ask(event).permille() <= kFewFail || event == 0) return;
    }
  }

  const Futures& ask(std::uint64_t event) {
    return curve_[event] = futures(event, kReplaysPerEvent, 0, budget_ / 10);
  }

  /// Using the same salt at every event makes neighbours differ only by the events between them.
  Futures futures(std::uint64_t event, std::uint64_t count, std::uint64_t salt,
                  std::uint64_t most) {
    recurs_.charge(past_.distance(event + 1));
    const Run from = past_.before(event + 1);
    Futures found{.event = event, .at = from.world().now()};
    const std::uint64_t before = recurs_.spent();
    while (found.count < count) {
      if (found.count >= kMinReplays && recurs_.spent() - before > most) break;
      if (found.count >= count / 3 && found.failed % found.count == 0) break;  // All or none.
      if (!past_.has_independent_copies()) recurs_.charge(past_.distance(event + 1));
      Run other = past_.has_independent_copies() ? from : past_.before(event + 1);
      other.redraw(hash_of(salt, found.count));
      found.failed += recurs_.in(std::move(other));
      ++found.count;
    }
    return found;
  }

  /// Returns the midpoint of the steepest increase, or 0 if no increase is large enough or the
  /// steepest one is between adjacent events.
  std::uint64_t steepest() const {
    if (curve_.size() < 2) return 0;
    const auto [a, b] = climb();
    const bool nearly_there = b->first - a->first <= 4;  // Two more steps finish the search.
    if (spent() >= (nearly_there ? budget_ : budget_ * 4 / 5)) return 0;
    if (b->second.permille() - a->second.permille() < kClimb) return 0;
    return b->first - a->first > 1 ? a->first + (b->first - a->first) / 2 : 0;
  }

  using Curve = std::map<std::uint64_t, Futures>;
  std::pair<Curve::const_iterator, Curve::const_iterator> climb() const {
    auto best = curve_.begin();
    const auto of = [](auto a) { return std::next(a)->second.permille() - a->second.permille(); };
    for (auto a = curve_.begin(); std::next(a) != curve_.end(); ++a) {
      if (of(a) > of(best)) best = a;
    }
    return {best, std::next(best)};
  }

  /// Searching for the steepest increase biases it upwards, so fresh replays must confirm it.
  std::optional<NoReturn::Decided> confirmed() {
    if (curve_.size() < 2) return std::nullopt;
    const auto [a, b] = climb();
    if (b->first - a->first != 1 || b->second.permille() - a->second.permille() < kClimb) return {};
    const Futures before = futures(a->first, kConfirmingReplays, 1, budget_ / 10);
    const Futures after = futures(b->first, kConfirmingReplays, 1, budget_ / 10);
    const Probability by_chance =
        fisher_exact({before.failed, before.count}, {after.failed, after.count});
    if (by_chance > kByChance) return {};
    return NoReturn::Decided{before, after};
  }

  const Past& past_;
  Recurrence& recurs_;
  std::uint64_t last_;
  std::uint64_t began_;
  std::uint64_t budget_;
  Curve curve_;
};

}  // namespace

NoReturn no_return(const Past& past, Recurrence& recurs, std::uint64_t last, std::uint64_t budget) {
  if (!past.has_independent_copies() && last * kReplaysPerEvent > budget) return {};
  return Search(past, recurs, last, budget).run();
}

}  // namespace seedbed
