// `groups:`, whose entries may also define the services of an application.
#pragma once

#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed {

struct Draft;

namespace detail {

struct GroupsForm {
  void read(const Cursor& at, Draft& draft) const;
  Shape shape() const;
};

}  // namespace detail

}  // namespace seedbed
