// The commands of the workload's client. In their arguments, REQUESTS stands for the words of
// sim/programs/servers/conversation/request.h. The others are in rounds.cpp.
#pragma once

#include "tools/http/client/session.h"

namespace seedbed::http {

enum class Audit : char {
  kFirst,  // It only looks for a mistake in `verify`, and must not delay the faults.
  kAlone,
  kWithStubs,  // Another check looks for the effects of refusals too.
};

/// The command `rounds` calls this before its round. It returns only in a child.
void fork_for_each_job();
/// FIRST SECOND IDENTIFIERS HOLD TIMEOUT REQUESTS: compares the orders of the requests with these
/// indexes. It exits with 1 if an interleaving matches none; its last line says how.
int judge_pair(Arguments arguments);
/// TIMEOUT PATIENCE REQUESTS: checks that each accepted round can be read back, and no refused one.
/// With `samples`, it reads only some of the rounds that an earlier audit has confirmed.
int read_back(Arguments arguments, Audit audit, bool samples = false);

/// It is called after each accepted request of a round.
using Interlude = std::function<void(const Session& session)>;
/// Sends a round without reports. Returns why a request was not accepted, or "".
std::string send_round(const Plan& plan, const Interlude& interlude = {});

}  // namespace seedbed::http
