#include "sim/programs/servers/checks/spared_volumes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "sim/programs/servers/spec/application.h"
#include "sim/run/evaluation/disturbances.h"

namespace seedbed::servers {

namespace {

std::map<std::string, std::vector<NodeId>> users_of_volumes(const Application& application) {
  std::map<std::string, std::vector<NodeId>> users;
  for (const ServiceSpec& service : application.services) {
    if (!service.container) continue;
    for (const tracer::Mount& mount : service.container->root.mounts) {
      if (mount.kind != tracer::Mount::Kind::kShared) continue;
      for (std::uint32_t i = 0; i < service.count; ++i)
        users[mount.source].push_back(NodeId{service.first.value + i});
    }
  }
  return users;
}

}  // namespace

std::set<std::string> notes_about_spared_volumes(const Run& run) {
  std::set<std::string> notes;
  if (!run.scenario().application) return notes;
  const verdict::Disturbances record = detail::disturbances_of(run);
  const auto has_lost_power = [&](NodeId n) {
    return record.any([&](const verdict::Disturbance& fault) {
      return (fault.kind == &faults::kCrash || fault.kind == &faults::kTornWrite) &&
             fault.is_written && fault.hits(n);
    });
  };
  for (const auto& [volume, users] : users_of_volumes(*run.scenario().application)) {
    const auto spared = std::ranges::find_if(
        users, [&](NodeId n) { return !has_lost_power(n) && run.world().is_up(n); });
    if (spared == users.end() || std::ranges::none_of(users, has_lost_power)) continue;
    notes.insert(fmt::format(
        "the volume {} keeps its power while {} runs; to test its data, use `crash: all`", volume,
        run.world().names()(*spared)));
  }
  return notes;
}

}  // namespace seedbed::servers
