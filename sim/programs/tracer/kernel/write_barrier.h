// The second barrier around the host's files. If the tracer fails to redirect a change to a private
// copy, Landlock refuses it. Before Linux 5.19, or without Landlock, this does nothing.
#pragma once

#include <string>
#include <vector>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

class WriteBarrier {
 public:
  /// Only these real files and folders, and the harmless devices, remain changeable.
  explicit WriteBarrier(const std::vector<std::string>& changeable);

  /// Restricts the calling process and its descendants, and returns whether the kernel has done so.
  /// It allocates no memory.
  bool enter() const;

 private:
  os::Descriptor rules_;
};

}  // namespace seedbed::tracer
