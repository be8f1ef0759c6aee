// Waits for an event in another process, however slow the machine is.
#pragma once

#include <unistd.h>

namespace seedbed::testing {

/// There is no deadline. If the condition never holds, ctest's timeout fails the test.
void poll_until(const auto& holds) {
  while (!holds()) usleep(20'000);
}

}  // namespace seedbed::testing
