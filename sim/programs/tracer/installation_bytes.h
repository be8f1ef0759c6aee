// An installation as bytes, for another process of the same program.
#pragma once

#include <string>
#include <string_view>

#include "sim/programs/tracer/installation.h"

namespace seedbed::tracer {

std::string encode(const Installation& installation);
Installation decode_installation(std::string_view bytes);

}  // namespace seedbed::tracer
