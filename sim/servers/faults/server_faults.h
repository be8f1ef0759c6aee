// The faults that only real servers have. A new one needs its entry in the table below.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::detail {

extern const FaultInfo kRunAction, kCorruptFile, kTruncateFile, kSkipTime, kSkipTo;
extern const FaultInfo kLoseRequest, kFailRequest, kHangRequest, kLoseReply, kTruncateReply,
    kDelayReply, kRepeatRequest;
extern const FaultInfo kInterleave, kSwitchThreads;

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
                                                     &kDelayReply,
                                                     &kHangRequest,
                                                     &kTruncateReply,
                                                     &kRepeatRequest,
                                                     &kSkipTime,
                                                     &kSkipTo,
                                                     &kInterleave,
                                                     &kSwitchThreads};

/// Where faults keep the name of an action, the pattern of a file, a route or a date.
inline constexpr std::string Fault::*kSubjectOfFault = &Fault::how;
/// Where a fault on requests keeps its keys `status`, `times` and `confirm`.
inline constexpr std::string Fault::*kStatusOfFault = &Fault::field;
inline constexpr std::uint64_t Fault::*kTimesOfFault = &Fault::entries;
inline constexpr std::uint64_t Fault::*kConfirmOfFault = &Fault::off_by;
/// Where `interleave` keeps `with`, `before` and `nth`. `link` has the nodes of background work.
inline constexpr std::string Fault::*kPartnerOfFault = &Fault::field;
inline constexpr std::string Fault::*kCallOfFault = &Fault::only;
inline constexpr std::uint64_t Fault::*kNthOfFault = &Fault::off_by;

}  // namespace seedbed::detail
