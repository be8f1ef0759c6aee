// Tells which points are new, and finds the shortest name that sets a new one apart.
//
// The first stack of a call needs no name, because the rows of the call itself cover it. A further
// stack is named by its innermost function that no earlier one has, as in "write /data/log @
// compact", which survives a new build. If it has none, as after inlining, it is named by such a
// return address. So the number of points grows with the program, not with its number of paths.
#pragma once

#include <cstddef>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/servers/search/pilot.h"

namespace seedbed::servers {

class KnownPoints {
 public:
  /// Returns the name of a new point, which is empty for the first stack of a call, or nothing if
  /// it was known when size() had this value. The points of a recovery are kept apart.
  std::optional<std::string> novelty_of(
      const std::string& point, bool is_recovering,
      std::size_t size = std::numeric_limits<std::size_t>::max()) const;
  void add(const std::string& point, bool is_recovering);
  void add(const Pilot::Point& point);
  /// Makes such a name new again.
  void forget(const std::string& name, bool is_recovering);
  /// It counts all changes, and so never falls.
  std::size_t size() const { return changes_; }

 private:
  using Key = std::pair<std::string, bool>;
  void set_known(const Key& key, bool is_known);

  /// The numbers of the changes that have added and forgotten each name, in turn.
  std::map<Key, std::vector<std::size_t>> names_;
  std::size_t changes_ = 0;
};

}  // namespace seedbed::servers
