// The checks of work queues, locks with fencing tokens, and watches.
#pragma once

#include "sim/check/domain/findings.h"

namespace seedbed::domain {

/// Every acknowledged message is dequeued before the queue is found empty at the end.
CheckReport check_work_queue(const history::Recorded& recorded, const CheckOptions& options);
/// Adds the anomaly `reordered` for a history of :enqueue and :dequeue (queues.cpp).
void find_reordered_messages(const history::Recorded& recorded, Findings& findings);
/// Tokens grow from grant to grant. Level "mutual-exclusion": no two are held at once.
CheckReport check_fenced_lock(const history::Recorded& recorded, const CheckOptions& options);
/// Whether this is a level such as "lease:2s", which is "mutual-exclusion" with a known lease.
bool is_lease_level(std::string_view level);
/// Watches deliver every change after their revision, once and in order.
CheckReport check_watch(const history::Recorded& recorded, const CheckOptions& options);

}  // namespace seedbed::domain
