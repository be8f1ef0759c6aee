// Reads `slo:`, the service level objectives.
//
//   slo: { success_rate: 99%, p99: 300ms, recovery: 40s }
#pragma once

#include <vector>

#include "sim/run/slo.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed {

struct SloForm {
  void read(const Cursor& at, std::vector<Objective>& out) const;
  Shape shape() const;
};

}  // namespace seedbed
