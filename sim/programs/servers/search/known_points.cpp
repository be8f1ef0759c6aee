#include "sim/programs/servers/search/known_points.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/programs/servers/node/point.h"

namespace seedbed::servers {

namespace {

/// The best name comes first. For a stack, that is one which all stacks of the call have.
std::vector<std::string> names_of_point(const std::string& point) {
  const auto [call, stack] = split_at_caller(point);
  if (stack.empty()) return {point};
  std::vector<std::string> names = {fmt::format("{}{}", call, kCallerMark)}, addresses;
  for (auto rest = split_at_caller(stack); !rest.first.empty();
       rest = split_at_caller(rest.second)) {
    names.push_back(names[0] + std::string(function_of_frame(rest.first)));
    addresses.push_back(names[0] + std::string(rest.first));
  }
  names.insert(names.end(), addresses.begin(), addresses.end());
  return names;
}

}  // namespace

std::optional<std::string> KnownPoints::novelty_of(const std::string& point, bool is_recovering,
                                                   std::size_t size) const {
  for (const std::string& name : names_of_point(point)) {
    const auto known = names_.find({name, is_recovering});
    const auto is_earlier = [size](std::size_t change) { return change < size; };
    if (known != names_.end() && std::ranges::count_if(known->second, is_earlier) % 2 == 1)
      continue;
    return name.ends_with(kCallerMark) ? "" : name;
  }
  return std::nullopt;
}

void KnownPoints::set_known(const Key& key, bool is_known) {
  std::vector<std::size_t>& changes = names_[key];
  if ((changes.size() % 2 == 1) != is_known) changes.push_back(changes_++);
}

void KnownPoints::forget(const std::string& name, bool is_recovering) {
  set_known({name, is_recovering}, false);
}

void KnownPoints::add(const std::string& point, bool is_recovering) {
  for (const std::string& name : names_of_point(point)) set_known({name, is_recovering}, true);
}

void KnownPoints::add(const Pilot::Point& point) {
  using enum Pilot::Context;
  // A recovery may outlast its first response, and a log tells that at length. But its changes of
  // files, such as a checkpoint, deserve other rows if they also occur while the server serves.
  // So does a request, which may recur only every minute.
  const PointName name(point.name);
  const bool is_only_recovery =
      point.context == kRecovery && (name.is_on_disk() || name.call == PointName::Call::kRequest);
  if (point.context != kBoot && !is_only_recovery) add(point.name, false);
  // A server that recovers may already get requests and actions.
  if (point.context > kFirstUse) add(point.name, true);
}

}  // namespace seedbed::servers
