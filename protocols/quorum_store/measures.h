// The measures of a leaderless store.
#pragma once

#include "sim/check/measure.h"

namespace seedbed::quorum_store {

/// The fraction of fresh reads among those that directly follow an acknowledged write of the same
/// client to the same key. A read is fresh if it returns that write or one that is not older.
class FreshReads : public Measure<FreshReads> {
 public:
  void end(const World& world) override;
};

}  // namespace seedbed::quorum_store
