// The keys `exhaust` and `schedule` (sim/run/schedule.h).
#pragma once

#include <optional>
#include <vector>

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"
#include "sim/scenario/keys/who.h"

namespace seedbed {

struct ExhaustForm {
  void read(const Cursor& at, ExhaustBounds& out) const;
  Shape shape() const;
};

struct ScheduleForm {
  Who who;
  void read(const Cursor& at, std::vector<ScheduleStep>& out) const;
  Shape shape() const;
};

/// Refuses the keys that a schedule contradicts, and turns its crashes into faults.
void settle_schedule(const Cursor& root, Scenario& scenario);

}  // namespace seedbed
