// What mattered: a copy of the run goes on without one thing, and all else is as it was, for each
// draw has a name of its own. If it does not fail then, that thing was a cause.
//
//   ButFor but_for(past, record, recurs);
//   if (but_for.fault_mattered(2)) ...
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/explore/why/past.h"
#include "sim/explore/why/record.h"
#include "sim/explore/why/recurrence.h"

namespace seedbed {

class ButFor {
 public:
  ButFor(const Past& past, const Record& record, Recurrence& recurs)
      : past_(past), record_(record), recurs_(recurs) {}

  /// Whether the failure stays away if this message is lost, or, of one that was lost, if it
  /// arrives.
  bool message_mattered(std::size_t message);
  /// If this fault does not happen.
  bool fault_mattered(std::size_t fault);

 private:
  Run copy_before(std::uint64_t event);

  const Past& past_;
  const Record& record_;
  Recurrence& recurs_;
};

}  // namespace seedbed
