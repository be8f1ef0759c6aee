// Parses `adversary:`, which is `true`, `false` or a map of its settings.
#pragma once

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed {

struct AdversaryForm {
  void read(const Cursor& at, Scenario& out) const;
  Shape shape() const;
};

}  // namespace seedbed
