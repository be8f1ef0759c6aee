// The control that runs the program twice. It must contain no crash, or a bug could switch off the
// stage that would find it.
#pragma once

#include "sim/programs/crashes/controls.h"

namespace seedbed::crashes {

/// Stores what it finds in the controls, and in the traits of the checker.
void examine_second_run(CrashControls& controls, CrashChecker& checker);

}  // namespace seedbed::crashes
