#include "sim/programs/servers/search/catch_up.h"

#include <exception>

#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/faults/server_faults.h"

namespace seedbed::servers {

namespace {

class ActivityMeter final : public Observer {
 public:
  explicit ActivityMeter(World& world) : world_(world) { world.observers().add(*this); }
  ActivityMeter(const ActivityMeter&) = delete;
  ActivityMeter& operator=(const ActivityMeter&) = delete;
  ~ActivityMeter() override { world_.observers().remove(*this); }

  /// Runs for a moment, and returns how many points the servers have reached, up to `most`.
  std::uint64_t measure(std::uint64_t most) {
    const Time end = world_.now() + 300_ms;
    for (points_ = 0; points_ < most && world_.now() < end && world_.step();) continue;
    return points_;
  }

  void on_event(std::uint64_t, Time, const Event&, const PayloadHeader* payload,
                std::uint64_t) override {
    points_ += payload != nullptr && payload->type == &kPayloadType<programs::Reached>;
  }

 private:
  World& world_;
  std::uint64_t points_ = 0;
};

}  // namespace

bool catches_up_on_timers(World& world) try {
  constexpr std::uint64_t kBurst = 400;  // A checkpoint or a clean-up mostly stays below this.
  ActivityMeter meter(world);
  const std::uint64_t limit = meter.measure(10 * kBurst) * 3 + kBurst;
  for (const Duration length : {3'600_s * 2, 3'600_s * 48}) {
    Fault skip = {.info = &kSkipTime};
    skip.own.edit(&SkipOptions::time) = {length, length};
    Firing firing = {.fault = skip, .rng = Rng(0), .record = {}, .under_way = {}};
    kSkipTime.begin(world, firing);
    if (meter.measure(limit) >= limit) return true;
  }
  return false;
} catch (const std::exception&) {
  return false;  // An experiment will meet this failure too, and can report it.
}

}  // namespace seedbed::servers
