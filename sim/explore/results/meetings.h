// Which features of a protocol have occurred together in some run. A bug often needs two rare
// features at once, so a sweep in which each occurred only separately has not looked for it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed {

/// The result depends neither on the order of the additions nor on how often each is made.
class Meetings {
 public:
  /// Notes that `feature` has met each of `others`, in which a comma follows every name. If
  /// `feature` is empty, all of these have met each other. Returns whether anything was new.
  bool add(std::string_view feature, std::string_view others);
  /// The arguments for `add` that rebuild this value.
  std::map<std::string, std::string> record() const;
  /// Returns the pairs, as "a + b", sorted.
  std::vector<std::string> never_met() const;

 private:
  std::size_t index_of(std::string_view feature);

  std::map<std::string, std::size_t, std::less<>> indices_;
  std::vector<std::vector<char>> have_met_;
};

}  // namespace seedbed
