// The faults that only real servers have. A new one needs its entry in the table below.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::servers {

extern const FaultInfo kRunAction, kCorruptFile, kTruncateFile, kSkipTime, kSkipTo;
extern const FaultInfo kLoseRequest, kFailRequest, kHangRequest, kLoseReply, kTruncateReply,
    kDelayReply, kRepeatRequest, kAbandonRequest;
extern const FaultInfo kInterleave, kSwitchThreads, kHoldThreads;
extern const FaultInfo kAddMember, kRemoveMember, kUpgrade, kWalk;
/// Only the audit injects this one, so it is not in the table.
extern const FaultInfo kTakeAway;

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
                                                     &kAbandonRequest,
                                                     &kSkipTime,
                                                     &kSkipTo,
                                                     &kInterleave,
                                                     &kSwitchThreads,
                                                     &kHoldThreads,
                                                     &kAddMember,
                                                     &kRemoveMember,
                                                     &kUpgrade,
                                                     &kWalk};

// The faults' own keys (sim/chaos/own_options.h). Zero stands for a key's default.

struct ActionOptions {
  std::string name;
};
struct DamageOptions {
  std::string file;
  std::uint64_t bits = 0, bytes = 0;
};
struct RequestOptions {
  std::string route, status;
  std::uint64_t times = 0, confirm = 0;
  Duration retry_after;
  Range<Duration> delay;  // Of a reply, or of a repetition.
};
struct InterleaveOptions {
  std::string held, with, before;
  std::uint64_t nth = 0, times = 0;
  Duration within;
  std::vector<NodeId> nodes_of_held, nodes_of_other;  // They are empty for a route.
};
struct WalkOptions {
  std::uint64_t steps = 0, restarts = 0;
  Duration within;
};
struct SwitchOptions {
  Range<Duration> hold;
  std::string switches;
  std::uint64_t odds = 0, steps = 0, calls = 0, boot_calls = 0;
};
struct SkipOptions {
  Range<Duration> time;
  std::string date;
};

}  // namespace seedbed::servers
