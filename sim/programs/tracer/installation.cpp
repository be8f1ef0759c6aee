#include "sim/programs/tracer/installation.h"

#include <algorithm>
#include <map>
#include <mutex>

#include "sim/base/known_secrets.h"
#include "sim/base/os/shared_record.h"
#include "sim/programs/tracer/installation_bytes.h"
#include "sim/programs/tracer/installation_cache.h"
#include "sim/programs/tracer/node_inputs.h"
#include "sim/programs/tracer/real_node.h"

namespace seedbed::tracer {

namespace {

constexpr os::Nanoseconds kLongestInstallation = 3'600 * os::kSecond;

void record_installation_turn(RealNode& node, Installation& to) {
  for (std::string& line : node.take_log()) to.log.push_back(std::move(line));
  const Incidents& incidents = node.incidents();
  to.incidents.gaps.insert(incidents.gaps.begin(), incidents.gaps.end());
  to.incidents.outside_paths.insert(incidents.outside_paths.begin(), incidents.outside_paths.end());
  to.nondeterminism = node.nondeterminism();
  to.sdk_output += node.take_sdk_output();
  node.take_packets();
}

Installation run_installation(const MachineOptions& machine, const ProgramOptions& program) {
  const auto at = [](os::Nanoseconds time) {
    return RealNode::Moment{{time, time - kLongestInstallation}, time};
  };
  Installation result;
  RealNode node(machine);
  os::Nanoseconds now = 0;
  for (node.start(program, at(now));; node.run(at(now))) {
    record_installation_turn(node, result);
    if (node.ended()) break;
    const std::vector<RealNode::Sync> syncs = node.take_syncs();
    for (const RealNode::Sync& sync : syncs) {
      node.persist(sync.number);
      node.synced(sync.number);
    }
    now = syncs.empty() ? std::max(now + 1, node.wakes()) : now + os::kMicrosecond;
    if (now > kLongestInstallation) throw os::ProgramFailed("did not end within a simulated hour");
  }
  result.status = *node.ended();
  node.terminate();
  if (result.status == 0) result.disk = node.save_disk();
  return result;
}

Installation shared_installation(std::uint64_t key, const MachineOptions& machine,
                                 const ProgramOptions& program) {
  const os::SharedRecord record(key);
  if (const std::optional<std::string> bytes = record.read()) return decode_installation(*bytes);
  // All workers must get the same disk, even if the cache changes during their sweep.
  if (const std::optional<std::string> bytes = cached_installation(key))
    return record.write(*bytes), decode_installation(*bytes);
  os::ExaminedFiles examined;
  examined.add(program.command.at(0));
  Installation result = run_installation(machine, program);
  const std::string bytes = encode(result);
  record.write(bytes);
  // An overlay reads the host's files by itself, so `examined` lacks them.
  if (result.disk != nullptr && !machine.root.is_set() && result.nondeterminism.empty() &&
      result.incidents.outside_paths.empty() && !detail::holds_secret(bytes))
    cache_installation(key, examined, bytes);
  return result;
}

}  // namespace

std::shared_ptr<const Installation> install(MachineOptions machine, ProgramOptions program) {
  // These vary from run to run.
  machine.seed = program.seed = machine.ip;
  machine.split = {};
  program.shuffle = program.logs_syscalls = program.go_direct_io = false;
  program.pauses_at_points = false;
  const MachineOptions usual;
  machine.life = usual.life, machine.sector = usual.sector;
  machine.writeback = usual.writeback;
  machine.file_system = usual.file_system;
  const std::uint64_t key = hash_numbers(input_hash(machine), input_hash(program));
  static std::mutex mutex;
  static std::map<std::uint64_t, std::shared_ptr<const Installation>> known;
  const std::lock_guard lock(mutex);
  std::shared_ptr<const Installation>& result = known[key];
  if (!result)
    result = std::make_shared<const Installation>(shared_installation(key, machine, program));
  return result;
}

}  // namespace seedbed::tracer
