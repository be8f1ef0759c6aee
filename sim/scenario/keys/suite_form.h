// `workload.folder`: finds the test commands in a folder, or in its subfolders.
#pragma once

#include <memory>

#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"
#include "sim/workload/commands.h"

namespace seedbed::detail {

struct SuiteForm {
  void read(const Cursor& at, std::shared_ptr<const TestSuite>& out) const;
  Shape shape() const;
};

}  // namespace seedbed::detail
