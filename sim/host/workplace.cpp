#include "sim/host/workplace.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/mman.h>

#include <algorithm>
#include <new>
#include <stdexcept>
#include <thread>

#include "sim/run/runtime.h"
#include "sim/run/storm.h"

namespace seedbed::host {

namespace {

/// Decides where a repeated run must stop. A message storm is stopped early, as soon as the
/// multiplying message stands out, while the run is still cheap.
Breakdown breakdown_for(const Death& death, const std::shared_ptr<const Scenario>& scenario) {
  constexpr std::uint64_t kPartOfTheStorm = 8;
  Breakdown breakdown{std::string(name_of(death.ending)), death.shape, death.message, death.event};
  if (death.storm == 0) return breakdown;
  Run scout(scenario);
  while (scout.step() && messages_in_flight(scout.world()) < death.storm / kPartOfTheStorm) {
  }
  breakdown.event = scout.world().events();
  breakdown.message += fmt::format(", during a {}: {}", kMessageStorm,
                                   storm_text(examine_storm(scout.world()), death.storm));
  return breakdown;
}

}  // namespace

Workplace::Workplace() {
  void* memory =
      mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw std::runtime_error("cannot allocate shared memory");
  shared_ = ::new (memory) Shared;
}

Workplace::~Workplace() {
  if (begun_) end_run();
  change_protocol(nullptr);
  munmap(shared_, sizeof(Shared));
}

Run& Workplace::begin(std::shared_ptr<const Scenario> scenario) {
  end_run();
  change_protocol(scenario->protocol);
  const std::uint32_t number = shared_->begun;
  for (const Death& death : deaths_) {
    if (death.run != number) continue;
    const auto ending = std::make_shared<Scenario>(*scenario);
    ending->breakdown = breakdown_for(death, scenario);
    scenario = ending;
  }
  Run& made = *::new (shared_->run) Run(std::move(scenario));
  ++shared_->begun;
  shared_->runs = begun_ = true;
  return made;
}

void Workplace::end_run() {
  if (!shared_->runs.exchange(false)) return;
  shared_->is_ending_run = true;
  run().~Run();
  shared_->is_ending_run = false;
}

void Workplace::detach() {
  auto* const bytes = reinterpret_cast<std::byte*>(shared_);
  const std::vector<std::byte> copy(bytes, bytes + sizeof(Shared));
  if (mmap(bytes, copy.size(), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1,
           0) == MAP_FAILED)
    throw std::bad_alloc();
  std::ranges::copy(copy, bytes);
}

void Workplace::change_protocol(const Protocol* next) {
  const Protocol* const before = shared_->protocol.exchange(next);
  if (before != nullptr && before != next) detail::runtime_of(*before).clean_up_after_process();
}

std::chrono::microseconds Workplace::longest_event(std::chrono::microseconds usual) const {
  const Protocol* const protocol = shared_->protocol;
  if (protocol == nullptr) return usual;
  const Duration own = detail::runtime_of(*protocol).longest_event(1_us * usual.count());
  return std::chrono::microseconds(own.count() / (1_us).count());
}

std::uint64_t Workplace::event() const {
  return shared_->runs && !run().over() ? run().world().events() : 0;
}

void Workplace::describe(Death& death) const {
  if (event() == 0) return;
  const World& world = run().world();
  death.reached = world.events();
  death.at = world.now();
  const std::uint64_t nodes = world.nodes();
  const std::uint64_t usual = 1000 + 100 * nodes + 4 * nodes * nodes + world.events() / 1000;
  if (messages_in_flight(world) > usual) death.storm = messages_in_flight(world);
}

void Workplace::blame_if_stuck(std::chrono::nanoseconds took) {
  const std::uint64_t before = progress();
  for (int looks = 0; looks < 50 && progress() == before; ++looks) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  if (progress() == before) blame_event(took);
}

std::optional<std::chrono::nanoseconds> Workplace::blamed() const {
  const std::chrono::nanoseconds took(shared_->blamed);
  return took.count() == 0 ? std::nullopt : std::optional(took);
}

std::optional<int> Workplace::exit_code() const {
  const int code = shared_->exit_code;
  return code < 0 ? std::nullopt : std::optional(code);
}

}  // namespace seedbed::host
