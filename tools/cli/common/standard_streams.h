// A caller may start the program with a closed standard stream, as `2>&-` does.
#pragma once

#include <fcntl.h>

namespace seedbed::cli {

/// Puts /dev/null in the place of each closed one. Printing would otherwise fail, or reach the next
/// file that the program opens.
inline void fill_closed_standard_streams() {
  for (int stream = 0; stream < 3; ++stream) {
    if (fcntl(stream, F_GETFD) < 0) open("/dev/null", O_RDWR);  // It takes the lowest free number.
  }
}

}  // namespace seedbed::cli
