// The faults that only real servers have. A new one needs its entry in the table below.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::detail {

extern const FaultInfo kRunAction, kCorruptFile, kTruncateFile;

inline constexpr const FaultInfo* kServerFaults[] = {&faults::kStopGracefully,
                                                     &faults::kRollingRestart,
                                                     &faults::kResetConnections,
                                                     &faults::kDropConnections,
                                                     &faults::kStall,
                                                     &kRunAction,
                                                     &kCorruptFile,
                                                     &kTruncateFile};

/// Where the last three keep the name of the action, or the pattern of the file.
inline constexpr std::string Fault::*kSubjectOfFault = &Fault::how;

}  // namespace seedbed::detail
