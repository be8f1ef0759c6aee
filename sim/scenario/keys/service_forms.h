// The keys of a service that have several spellings in the Compose specification.
#pragma once

#include <vector>

#include "sim/protocol/application.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed::detail {

/// `[db, queue]`, or `{ db: { condition: service_healthy } }`, or `{ db: service_healthy }`.
struct DependenciesForm {
  void read(const Cursor& at, std::vector<Dependency>& out) const;
  Shape shape() const;
};

/// A command, `[CMD, ...]`, `[CMD-SHELL, ...]`, `[NONE]`, or a map with one of these as `test`.
struct HealthCheckForm {
  bool is_in_image = false;
  void read(const Cursor& at, HealthCheck& out) const;
  Shape shape() const;
};

/// One name, or a list of them.
struct NamesForm {
  void read(const Cursor& at, std::vector<std::string>& out) const;
  Shape shape() const;
};

}  // namespace seedbed::detail
