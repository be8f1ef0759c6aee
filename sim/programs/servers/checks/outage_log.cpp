#include "sim/programs/servers/checks/outage_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "sim/base/list_text.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/node/server.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

static std::string most_telling_log(const World& world, const Violation& violation) {
  const ServerJournal journal = server_journal(world);
  if (std::ranges::none_of(journal.servers, &ServerRecord::served)) return "";
  // A log that reports a problem explains the most, and then that of the server which is blamed.
  std::tuple<bool, bool, Time> best;
  std::string text;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const ProcessBase* const process = world.process(n);
    if (process == nullptr || &process->type() != &Server::kType) continue;
    const auto log = static_cast<const Server*>(process)->log_excerpt();
    if (log.empty() || !world.is_member(n) || journal.of(n).has_exited()) continue;
    const std::tuple rank = {std::ranges::any_of(log, nodes::reports_problem),
                             std::ranges::count(violation.nodes, n) > 0, journal.of(n).started_at};
    if (!text.empty() && rank <= best) continue;
    best = rank;
    text = fmt::format("\nthe server on {} is still running{}", world.names()(n), quoted_log(log));
  }
  return text;
}

std::string log_of_member(const World& world, NodeId member) {
  const auto* const server = dynamic_cast<const Server*>(world.process(member));
  if (server == nullptr) return "";
  const std::string log = quoted_log(server->log_excerpt());
  return fmt::format("\nthe server on {} is {}{}", world.names()(member),
                     server->role() == kDown ? "not running" : "running",
                     log.empty() ? ", and has logged nothing" : log);
}

void quote_log_of_outage(const Run& run, std::vector<CheckOutcome>& outcomes) {
  if (run.scenario().application) return;  // Its failures quote the command or the response.
  for (CheckOutcome& outcome : outcomes) {
    auto* const check = std::get_if<CheckResult>(&outcome);
    if (check == nullptr || check->violations.empty()) continue;
    if (!list_contains("progress, recovery, serving", check->name)) continue;
    Violation& violation = check->violations.front();
    violation.message += most_telling_log(run.world(), violation);
    return;
  }
}

}  // namespace seedbed::servers
