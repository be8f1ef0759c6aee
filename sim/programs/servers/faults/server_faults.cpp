#include "sim/programs/servers/faults/server_faults.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/supervisor.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

constexpr FaultField kRunActionFields[] = {{"action", detail::kOwnOption<&ActionOptions::name>,
                                            true, "name of a command under `with.actions`"},
                                           {"on", &Fault::who, true, "servers on which it runs"}};

constexpr FaultField kFile = {"file", detail::kOwnOption<&DamageOptions::file>, true,
                              "absolute path on the server's disk; if a pattern such as "
                              "/data/wal/*.log matches several files, the seed chooses one"};
constexpr FaultField kDowntime = {"for", &Fault::lasts, false,
                                  "downtime before the restart (default: until `duration` ends)"};
constexpr FaultField kCorruptFileFields[] = {
    {"corrupt_file", &Fault::who, true, "servers on each of which a file is corrupted"},
    kFile,
    {"bits", detail::kOwnOption<&DamageOptions::bits>, true, "number of bits flipped in the file",
     "", 1, 1'000'000},
    kDowntime};
constexpr FaultField kTruncateFileFields[] = {
    {"truncate_file", &Fault::who, true, "servers on each of which a file is truncated"},
    kFile,
    {"bytes", detail::kOwnOption<&DamageOptions::bytes>, true,
     "number of bytes cut from the end of the file", "", 1},
    kDowntime};

void begin_action(World& world, Firing& firing) {
  const std::string& name = firing.fault.own.get<ActionOptions>().name;
  for (const NodeId n : resolve(firing.fault.who, world, firing.rng)) {
    if (n.value > world.servers() || !world.is_up(n) || world.process(n)->role() == kDown) continue;
    firing.record.on.push_back(n);
    world.inject(n, ServiceId{}, RunAction{name});
  }
  if (!firing.record.on.empty()) firing.record.detail = name;
}

/// The choices depend only on the node and the time, so they survive when `shrink` lists the fault.
void damage_files(World& world, Firing& firing) {
  const auto& options = firing.fault.own.get<DamageOptions>();
  DamageFile damage = {.path = "", .bytes = options.bytes, .bits = options.bits};
  for (const NodeId n : std::vector(hit_living(world, firing))) {
    const auto* const server = dynamic_cast<const Supervisor*>(world.process(n));
    const std::vector<std::string> files =
        server == nullptr ? std::vector<std::string>{} : server->find_files(world, n, options.file);
    if (files.empty()) {
      std::erase(firing.record.on, n);
      std::erase_if(firing.under_way.hits, [&](const auto& hit) { return hit.node == n; });
      continue;
    }
    const auto now = static_cast<std::uint64_t>(world.now().count());
    damage.seed = hash_of(world.config().seed, n.value, now);
    damage.path = files[damage.seed % files.size()];
    firing.record.detail += (firing.record.detail.empty() ? "" : " ") + damage.path;
    world.terminate(n);
    world.tell(n, damage);
  }
}

void end_damage(World& world, const UnderWay& under_way) {
  faults::kTerminate.end(world, under_way);
}

constexpr std::string_view kGanesan =
    "Ganesan et al., FAST 2017, Redundancy Does Not Imply Fault Tolerance";

}  // namespace

constinit const FaultInfo kRunAction = {
    .name = "action",
    .about =
        "One of the commands under `with.actions` runs beside a real server, in its environment, "
        "as an administrator's would.",
    .source = "Jepsen, the administrative nemeses of its etcd test",
    .fields = kRunActionFields,
    .begin = begin_action,
    .needs_servers = true,
};

constinit const FaultInfo kCorruptFile = {
    .name = "corrupt_file",
    .about = "A real server is killed, random bits flip in one of its files, and it restarts.",
    .source = kGanesan,
    .fields = kCorruptFileFields,
    .begin = damage_files,
    .end = end_damage,
    .once = true,
    .harm = Harm::kDamaged,
    .needs_servers = true,
};

constinit const FaultInfo kTruncateFile = {
    .name = "truncate_file",
    .about = "A real server is killed, one of its files loses its end, and it restarts.",
    .source = kGanesan,
    .fields = kTruncateFileFields,
    .begin = damage_files,
    .end = end_damage,
    .once = true,
    .harm = Harm::kDamaged,
    .needs_servers = true,
};

}  // namespace seedbed::servers
