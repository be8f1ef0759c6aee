// Tells the user about slow preparations, such as downloading an image.
#pragma once

#include <string_view>

namespace seedbed::os {

/// It receives a sentence before each such step. The command line sets it.
inline void (*report_progress)(std::string_view sentence) = [](std::string_view) {};

}  // namespace seedbed::os
