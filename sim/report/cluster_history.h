// The servers of a run over time, for a report's view of the cluster. Roles, conditions and
// partitions are exact. Described fields are sampled, because they change at most events.
//
//   ClusterHistory history(servers);
//   history.run_to(run, at);
//   history.sample(run);
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::host {

class ClusterHistory : private Observer {
 public:
  enum class Condition : std::uint8_t { kUp, kDown, kPaused, kAbsent };
  struct Status {
    std::string_view role;
    std::uint64_t term = 0;
    Condition condition = Condition::kAbsent;
    std::uint32_t side = 0;  // Servers are on one side if a chain of links connects them.
    bool operator==(const Status&) const = default;
  };
  /// Servers are numbered by their place in the constructor's list.
  using Link = std::pair<std::size_t, std::size_t>;
  using Field = std::pair<std::size_t, std::string>;

  template <class T>
  struct After {
    std::uint64_t event = 0;
    Time at;
    T value;
  };

  /// `servers` must be sorted.
  explicit ClusterHistory(std::vector<NodeId> servers = {});

  /// Advances the run as Run::to does, and follows each event.
  void run_to(Run& run, Time until);
  /// Records the fields that have changed since the last sample.
  void sample(const Run& run);

  const std::vector<NodeId>& servers() const { return servers_; }
  const std::vector<After<std::pair<std::size_t, Status>>>& changes() const { return changes_; }
  /// The directed links that are cut within a side. A large cluster has none.
  const std::vector<After<std::vector<Link>>>& cuts() const { return cuts_; }
  const std::vector<After<std::map<Field, std::string>>>& samples() const { return samples_; }
  /// The names of the fields, in the order of their description.
  const std::vector<std::string>& field_names() const { return field_names_; }

 private:
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;
  void find_sides(const World& world);
  void look_at(const Run& run, std::size_t server);

  std::vector<NodeId> servers_;
  std::vector<Status> now_;
  std::vector<std::uint32_t> sides_;
  std::map<Field, std::string> fields_;
  NodeId acted_;                    // The node of the last event,
  bool may_have_injected_ = false;  // and whether that may have changed any node or link.
  std::vector<After<std::pair<std::size_t, Status>>> changes_;
  std::vector<After<std::vector<Link>>> cuts_;
  std::vector<After<std::map<Field, std::string>>> samples_;
  std::vector<std::string> field_names_;
};

}  // namespace seedbed::host
