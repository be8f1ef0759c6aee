// Checks the message names in the keys of a scenario, and replaces aliases by what they select. A
// name that no message has would silently turn its fault or its condition off.
//
//   MessageResolver resolver(scenario);
//   resolver.resolve(root.nearest("chaos"), scenario.chaos);
#pragma once

#include <optional>
#include <string>

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/keys/message_names.h"

namespace seedbed {

/// Each function takes a value, and the place from which it was read without an error.
class MessageResolver {
 public:
  /// The scenario must be valid, and must outlive this object.
  explicit MessageResolver(const Scenario& scenario) : scenario_(scenario) {}

  void resolve(const Cursor& at, ChaosPlan& plan);
  void resolve(const Cursor& at, std::vector<LinkConfig>& links);
  void resolve(const Cursor& at, Decisions& decisions);
  /// `is_optional` allows a timer in place of a message, because a swarm cannot tell them apart.
  void resolve(const Cursor& at, temporal::Formula& formula, bool is_optional);
  void check_timers(const Cursor& at, const std::vector<std::string>& timers);

 private:
  /// Returns what the name at this place selects.
  MessageAlias message_at(const Cursor& at, bool is_optional = false);
  MessageNames& names();

  const Scenario& scenario_;
  std::optional<MessageNames> names_;  // Most scenarios name no message.
};

/// Resolves the names in all keys of a scenario that has no other errors.
void resolve_messages(const Cursor& root, Scenario& scenario);

}  // namespace seedbed
