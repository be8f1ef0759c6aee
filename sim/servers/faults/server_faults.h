// The faults that only real servers have. A new one needs its entry in the table below.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::detail {

extern const FaultInfo kRunAction, kCorruptFile, kTruncateFile;
extern const FaultInfo kLoseRequest, kFailRequest, kLoseReply, kDelayReply;

inline constexpr const FaultInfo* kServerFaults[] = {&faults::kStopGracefully,
                                                     &faults::kRollingRestart,
                                                     &faults::kResetConnections,
                                                     &faults::kDropConnections,
                                                     &faults::kStall,
                                                     &kRunAction,
                                                     &kCorruptFile,
                                                     &kTruncateFile,
                                                     &kLoseRequest,
                                                     &kFailRequest,
                                                     &kLoseReply,
                                                     &kDelayReply};

/// Where faults keep the name of an action, the pattern of a file, or the route of a request.
inline constexpr std::string Fault::*kSubjectOfFault = &Fault::how;

}  // namespace seedbed::detail
