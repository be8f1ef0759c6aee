// The names of the messages that the nodes of a scenario can send to each other.
//
//   MessageNames names(scenario);
//   names.objection_to("AppendEntry");   // "raft has no message 'AppendEntry'; did you mean ..."
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "sim/run/scenario.h"

namespace seedbed {

class MessageNames {
 public:
  /// The scenario must be valid, and must outlive this object.
  explicit MessageNames(const Scenario& scenario);

  /// Whether it is the name of a message or of a timer.
  bool is_known(std::string_view name) const;
  /// Whether it is known to be the name of a timer only. This may simulate the start of a run.
  bool is_timer(std::string_view name);
  /// Returns why no message can have this name, with the names that exist, or "".
  std::string objection_to(std::string_view name);
  /// Returns the same for a timer.
  std::string objection_to_timer(std::string_view name) const;

 private:
  void add(const ProcessBase& process, std::set<std::string_view>& without_sender);
  void add_clients();
  void find_timers();

  const Scenario& scenario_;
  std::set<std::string_view> messages_;
  std::set<std::string_view> timers_;
  /// A handler that ignores the sender looks the same for a message as for a timer.
  std::set<std::string_view> undecided_;
  bool has_searched_ = false;
};

/// Returns the protocol's alias of this name, or null.
const MessageAlias* find_message_alias(const Protocol& protocol, std::string_view name);

}  // namespace seedbed
