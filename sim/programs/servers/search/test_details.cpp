#include "sim/programs/servers/search/test_details.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "sim/base/known_secrets.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/nodes/program_node.h"
#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::servers {

void add_test_details(const Run& run, RunDetails& details) {
  constexpr std::size_t kMostLines = 2'000;  // A failure is usually reported at the end.
  for (const races::Switch& made : server_journal(run.world()).races.switches)
    details.longest_hold = std::max(details.longest_hold, Duration(made.hold));
  const tracer::RealNode* const machine = ProgramNode::find(run.world(), NodeId{1});
  if (machine == nullptr) return;
  std::string streams[2];
  for (const auto& [is_error, bytes] : machine->transcript()) streams[is_error ? 1 : 0] += bytes;
  const std::string output = detail::without_secrets(streams[0] + '\n' + streams[1]);
  std::set<std::string> seen = {""};
  for (const auto line : std::views::split(output, '\n')) {
    std::string shape = nodes::shape_of_line(std::string_view(line));
    if (seen.insert(shape).second) details.lines.push_back(std::move(shape));
  }
  if (details.lines.size() > kMostLines)
    details.lines.erase(details.lines.begin(), details.lines.end() - kMostLines);
}

}  // namespace seedbed::servers
