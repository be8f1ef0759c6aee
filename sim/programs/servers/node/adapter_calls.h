// The requests and responses of the workloads that adapters have and Maelstrom lacks: bank, lock,
// queue and watch. As in sim/programs/nodes/translate.h, a `msg_id` encodes the request's function.
#pragma once

#include <string>
#include <string_view>

#include "sim/programs/nodes/translate.h"
#include "sim/workload/config.h"

namespace seedbed::servers {

/// Whether the functions below apply to the workload of this name.
bool has_own_calls(std::string_view workload);

std::string body_of_call(std::string_view workload, const values::Request& request);
/// A transaction of `bank` is a transfer, or else reads all accounts.
std::string body_of_bank_call(const tx::Request& request);

/// Translates the response. Asserts that it is valid for its request.
nodes::Answer answer_to_call(NodeId client, std::string_view workload, const BankConfig& bank,
                             tx::SessionId session, const history::Value& body);

}  // namespace seedbed::servers
