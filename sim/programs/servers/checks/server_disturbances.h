// Completes the record of disturbances with what the journal of real servers knows.
#pragma once

#include "sim/run/evaluation/disturbances.h"

namespace seedbed::servers {

void add_server_disturbances(const Run& run, verdict::Disturbances& record);

}  // namespace seedbed::servers
