// Bisections for the lists in which later items depend on earlier ones, such as the holds of a run.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

namespace seedbed::shrinking {

/// Returns the least number from `least` to `most` that fails. `most` is known to fail.
inline std::size_t least_failing(std::size_t least, std::size_t most,
                                 const std::function<bool(std::size_t)>& fails) {
  while (least < most) {
    const std::size_t middle = least + (most - least) / 2;
    if (fails(middle)) most = middle;
    else least = middle + 1;
  }
  return most;
}

/// Returns a short window of the items that still fails. Its end is found first, because a run is
/// the same up to the first item that is missing.
template <class T>
std::vector<T> narrowest(std::vector<T> items,
                         const std::function<bool(const std::vector<T>&)>& fails) {
  const auto at = [&](std::size_t i) { return items.begin() + static_cast<std::ptrdiff_t>(i); };
  items.resize(least_failing(1, items.size(),
                             [&](std::size_t end) { return fails({items.begin(), at(end)}); }));
  for (std::size_t size = 1; size < items.size(); size *= 2) {
    if (std::vector<T> last(at(items.size() - size), items.end()); fails(last)) return last;
  }
  return items;
}

}  // namespace seedbed::shrinking
