// The one owner of the phases of a run of real servers.
//
//   install -> boot -> set up -> faults -> recover -> audit -> done
//                                  ^---------------------------'
//
// Installing takes no simulated time, and precedes a machine's first boot. The owner begins each
// later phase, and tells the test commands' machine with a BeginPhase. That machine reports when
// its part is over, and reads no state of the run. The last three phases can be repeated.
#pragma once

#include "sim/programs/program_auditor.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// It ends a run only when the phase `done` has come.
class ServerAuditor final : public programs::ProgramAuditor {
  std::unique_ptr<detail::Phases> clone() const override {
    return std::make_unique<ServerAuditor>(*this);
  }
  Duration continue_after_reads(Run& run) override;
};

/// Reports what the user's tests have found, and begins the next phase if it is due.
class PhaseMonitor : public detail::MonitorOf<PhaseMonitor> {
 public:
  bool on_event(Run& run, const Step& step) override;
  bool after_event(Run& run, const Step& step) override;
};

/// Whether the run must go on beyond its planned end.
bool has_open_phase(const Run& run);
/// Lets the phase `faults` end at this time. After an audit, that phase begins again. References to
/// the run's scenario become invalid.
void move_end_of_faults(Run& run, Time end);

}  // namespace seedbed::servers
