// Notes the crashes and joins of servers in the history, for the checks that depend on them.
#pragma once

#include <cstdint>

#include "sim/run/monitor.h"

namespace seedbed::detail {

class HistoryNotes : public MonitorOf<HistoryNotes> {
 public:
  bool on_event(Run& run, const Step& step) override;

 private:
  std::uint64_t noted_ = 0;  // The number of role changes so far.
};

}  // namespace seedbed::detail
