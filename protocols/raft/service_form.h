// The form `replication: raft` of a design's services (sim/protocol/design/replication.h).
#pragma once

#include <memory>
#include <span>

#include "sim/protocol/design/replication.h"

namespace seedbed::raft {

/// Names this form in DesignBuilder::group_service.
extern const Protocol kProtocol;

/// Every call goes through the log, also one that only reads.
std::unique_ptr<seedbed::detail::Replication> make_service_form(std::span<const Value> parameters);

}  // namespace seedbed::raft
