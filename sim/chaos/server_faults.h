// The faults that run a scenario's own action on a real server, or damage one of its files.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::detail {

extern const FaultInfo kRunAction, kCorruptFile, kTruncateFile;

/// Where they keep the name of the action, or the pattern of the file.
inline constexpr std::string Fault::*kSubjectOfFault = &Fault::how;

}  // namespace seedbed::detail
