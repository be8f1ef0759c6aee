#include "sim/programs/nodes/program_node.h"

#include <cerrno>
#include <memory>
#include <optional>

namespace seedbed {

namespace {

/// Unsynced data does not age while the programs' clocks stand still.
Duration standstill(const SkippedTime& skipped, Time now) {
  return skipped.until(now) + skipped.gained;
}

/// Makes the machine a part of the service's storage, which times its syncs and applies faults.
/// Each pending write is the number of a sync.
class MachineStore : public ProgramStore {
 public:
  const std::string& data() const override { return node->data(); }
  const std::string& further_data() const override { return node->further_data(); }
  const std::vector<tracer::CrashLoss>& crash_losses() const override {
    return node->crash_losses();
  }
  std::unique_ptr<DurableBase> clone() const override {
    return std::make_unique<MachineStore>(*this);
  }
  void apply(Step, std::uint64_t sync) override { node->persist(static_cast<int>(sync)); }
  std::string apply_astray(Step, std::uint64_t sync, std::uint64_t bits) override {
    return node->misdirect(static_cast<int>(sync), bits);
  }
  /// Unsynced data stays in the page cache for as long as the machine has power.
  void forget() override {}
  void lose_power(Time now, std::uint64_t bits, bool torn) override {
    node->lose_power(now.count(), bits, torn, standstill(skipped, now).count());
  }
  std::uint64_t places() const override { return node->sectors(); }
  void rot(std::uint64_t place, std::uint64_t bits) override { node->flip_bit(place, bits); }
  void overwrite(std::uint64_t place, std::string_view bytes) override {
    node->overwrite(place, bytes);
  }

  std::optional<tracer::RealNode> node;
  SkippedTime skipped;  // As of the last turn.
};

}  // namespace

tracer::MachineOptions ProgramNode::completed(tracer::MachineOptions machine) const {
  const DiskConfig& disk = ctx_.world_.disk_config(ctx_.self());
  machine.life = ctx_.world_.incarnation(ctx_.self());
  machine.sector = disk.sector;
  machine.writeback = disk.writeback.count();
  machine.file_system = disk.file_system;
  machine.epoch = ctx_.world_.config().clocks.start;
  // Like Linux's segmentation offload, this sends at most a millisecond of the uplink's time at
  // once.
  if (const std::uint64_t bits = ctx_.world_.config().network.bandwidth; bits > 0) {
    constexpr std::uint64_t kEthernet = 1'448;
    machine.segments.largest = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(machine.segments.largest, std::max(bits / 8'000, kEthernet)));
  }
  return machine;
}

bool ProgramNode::power_on(tracer::MachineOptions machine) {
  auto& node = ctx_.storage().store_of<MachineStore>(MachineStore::kKey).first.node;
  if (node) return false;
  node.emplace(completed(std::move(machine)));
  return true;
}

void ProgramNode::start(tracer::MachineOptions machine, const tracer::ProgramOptions& program) {
  power_on(std::move(machine));
  tracer::ProgramOptions options = program;
  options.logs_syscalls = ctx_.world_.observers().wants_syscalls();
  report_syscalls();  // Starting a program kills the previous one.
  take_turn([&] { node().start(options, moment()); });
}

void ProgramNode::run() {
  take_turn([&] { node().run(moment()); });
}

void ProgramNode::terminate() {
  report_syscalls();
  node().terminate();
  run();
}

void ProgramNode::resume(const ProgramSynced& synced) {
  node().synced(synced.sync);
  run();
}

void ProgramNode::resume(const SyncFailed& failed) {
  node().fail_syncs(failed.full ? ENOSPC : EIO);
  run();
}

const tracer::RealNode* ProgramNode::find(const World& world, NodeId node, ServiceId service) {
  const auto* const store = world.durable(node, service).find<MachineStore>(MachineStore::kKey);
  return store == nullptr ? nullptr : &*store->node;
}

tracer::RealNode& ProgramNode::node() {
  auto& node = ctx_.storage().store_of<MachineStore>(MachineStore::kKey).first.node;
  SEEDBED_ASSERT(node.has_value(), "the node has no machine: call power_on or start first");
  return *node;
}

tracer::RealNode::Moment ProgramNode::moment() const {
  const std::int64_t skipped = skipped_.until(ctx_.true_now()).count();
  return {{ctx_.now().count() - skipped, ctx_.wall().count() - skipped},
          (ctx_.true_now() - standstill(skipped_, ctx_.true_now())).count(),
          ctx_.is_disk_full()};
}

void ProgramNode::take_turn(const std::function<void()>& turn) {
  ctx_.storage().store_of<MachineStore>(MachineStore::kKey).first.skipped = skipped_;
  try {
    turn();
  } catch (...) {
    report_syscalls();
    throw;
  }
  report_syscalls();
  if (node().incidents().has_met_disk_fault) ctx_.count_disk_fault(DiskFault::Kind::kFull);
  begin_syncs();
}

void ProgramNode::report_syscalls() {
  for (const std::string& line : node().take_syscalls()) {
    ctx_.world_.observers().notify(&Observer::on_syscall, ctx_.self(), ctx_.true_now(), line);
  }
}

void ProgramNode::begin_syncs() {
  const std::vector<tracer::RealNode::Sync> syncs = node().take_syncs();
  if (syncs.empty()) return;
  Storage& storage = ctx_.storage();
  const std::uint32_t store = storage.store_of<MachineStore>(MachineStore::kKey).second;
  // A full disk fails the sync of a put. A program's writes have already reserved their space.
  const auto step = moment().disk_full ? DurableBase::Step::kTruncate : DurableBase::Step::kPut;
  for (const tracer::RealNode::Sync& sync : syncs) {
    if (has_instant_syncs_) {
      node().persist(sync.number);
      ctx_.after(1_us, ProgramSynced{sync.number});
      continue;
    }
    storage.write({store, step, static_cast<std::uint64_t>(sync.number)}, sync.bytes);
    ctx_.when_synced(ProgramSynced{sync.number});
  }
}

}  // namespace seedbed
