#include "tools/cli/debug/session.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "sim/host/limits.h"
#include "sim/host/process.h"
#include "sim/programs/nodes/inspection.h"
#include "sim/programs/tracer/real_node.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

Session::Session(const ScenarioOptions& options, Input user)
    : input(std::move(user)), options_(options) {
  turns_.on_catch_up = [this](const std::string& node, std::size_t done, std::size_t all) {
    status.show("restoring " + node, double(done) / double(all));
  };
  versions_.push_back(record(reproduction_of(options), limits_of(options, 1), status));
}

void Session::move_to(Moment moment, Time at) {
  moment = std::min(moment, recording().end());
  std::unique_ptr<Run> run = std::move(run_);  // An exception leaves none.
  if (run == nullptr || run->world().events() > moment) {
    run.reset();
    run = std::make_unique<Run>(recording().scenario);
  }
  const World& world = run->world();
  while (world.events() < moment && run->step()) {
    status.show("replaying", double(world.events()) / double(moment));
  }
  status.clear();
  const Recording::Instant& recorded = recording().instant_of(moment);
  if (moment > 0 && recorded.moment == moment && recorded.digest != world.digest()) {
    throw NotDeterministic(
        "the replay differs from the first run; `seedbed verify` finds the first difference");
  }
  return_to(moment);
  if (moment < recording().end()) now_ = std::max(now_, at);
  run_ = std::move(run);
}

void Session::return_to(Moment moment) {
  run_.reset();
  moment_ = moment;
  now_ = recording().time_of(moment);
}

const Run& Session::present() {
  if (run_ == nullptr) move_to(moment_, now_);
  return *run_;
}

std::unique_ptr<Run> Session::copy_present() {
  const World& world = present().world();
  for (NodeId n{1}; n.value <= recording().nodes; ++n.value) {
    const tracer::RealNode* const machine = nodes::machine_of(world, n);
    if (machine != nullptr && !machine->can_be_copied()) return std::move(run_);
  }
  return std::make_unique<Run>(*run_);
}

void Session::change_to(Reproduction source) {
  const Time at = now();
  versions_.push_back(record(std::move(source), limits_of(options_, 1), status));
  files_.emplace_back();
  return_to(0);
  move_to(at);
}

void Session::undo() {
  if (versions_.size() == 1) throw BadInput("the scenario has not been changed");
  const Time at = now();
  versions_.pop_back();
  files_.pop_back();
  return_to(0);
  move_to(at);
}

std::optional<ScenarioOptions> Session::options() const {
  if (versions_.size() == 1) return options_;
  if (files_.back().empty()) return std::nullopt;
  return ScenarioOptions{.file = files_.back(), .plugins = options_.plugins};
}

NodeId Session::node(std::string_view wanted) const {
  constexpr std::size_t kMostListed = 12;
  std::vector<std::string> names;
  for (NodeId n{1}; n.value <= recording().nodes; ++n.value) {
    if (name(n) == wanted) return n;
    if (names.size() <= kMostListed) names.push_back(names.size() < kMostListed ? name(n) : "...");
  }
  throw BadInput(
      fmt::format("expected a node ({}), got '{}'", fmt::join(names, ", "), shown(wanted)));
}

}  // namespace seedbed::cli
