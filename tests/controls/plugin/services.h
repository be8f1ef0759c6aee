// The state machines of all services. They are deterministic, so replaying the writes restores
// them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/interfaces/calls.h"
#include "sim/interfaces/messages.h"
#include "sim/interfaces/workflow.h"
#include "sim/public/protocol.h"
#include "sim/workload/words.h"

namespace seedbed::controls {

/// Requests are deduplicated in the durable log, so one session serves all incarnations.
inline constexpr tx::SessionId kSession = 1;

/// The workloads that share the messages of sim/interfaces/values.h.
class ValueServices {
 public:
  void select(std::string_view service) { service_ = service; }
  values::Reply apply(const values::Request& m);

 private:
  std::string read() const;
  std::string partitioned_log(const std::string& function, Words words);
  std::string lock(NodeId client, const std::string& function, Words words);
  std::string queue(const std::string& function, Words words);
  std::string watch(const std::string& function, Words words);
  std::string tables(NodeId tenant, const std::string& function, Words words);

  std::string service_;
  std::vector<std::int64_t> numbers_;  // The elements, deltas or characters that were added.
  std::uint64_t last_id_ = 0;
  std::map<std::int64_t, std::vector<std::int64_t>> partitions_;
  std::map<std::int64_t, std::int64_t> committed_;
  std::map<std::pair<NodeId, std::string>, std::map<std::int64_t, std::int64_t>> rows_;
  NodeId holder_;
  SEEDBED_IDENTITY(7);
};

class Services {
 public:
  void select(std::string_view service) { values_.select(service); }

  values::Reply apply(NodeId /*self*/, const values::Request& m) { return values_.apply(m); }
  kv::Reply apply(NodeId self, const kv::Request& m);
  tx::Reply apply(NodeId self, const tx::Request& m);
  broadcast::Reply apply(NodeId self, const broadcast::Request& m);
  lookup::Reply apply(NodeId self, const lookup::Request& m);
  messages::Published apply(NodeId self, const messages::Publish& m);
  messages::Told apply(NodeId self, const messages::Ask& m) const;
  static calls::Answer apply(NodeId self, const calls::Call& m);
  static workflow::Ended apply(NodeId self, const workflow::Start& m);

 private:
  ValueServices values_;
  std::map<kv::Key, kv::Value> registers_;
  std::map<tx::Key, tx::Numbers> lists_;
  std::set<std::uint64_t> items_;  // The broadcast values, blocks or messages.
  SEEDBED_IDENTITY(4);
};

// Whether a request may change the state.
bool is_write(const values::Request& m);
bool is_write(const tx::Request& m);
inline bool is_write(const kv::Request& m) { return m.command.function != kv::Function::kRead; }
inline bool is_write(const broadcast::Request& m) {
  return m.function != broadcast::Function::kRead;
}
inline bool is_write(const lookup::Request& m) { return m.function == lookup::Function::kPut; }
inline bool is_write(const messages::Publish&) { return true; }
inline bool is_write(const calls::Call& m) { return m.writes; }
inline bool is_write(const workflow::Start&) { return true; }

// The response that says that a write had no effect.
inline values::Reply rejection(const values::Request& m) {
  return {m.id, values::Outcome::kRefused, ""};
}
inline tx::Reply rejection(const tx::Request& m) {
  return {m.id, tx::Outcome::kAborted, kSession, kNobody, {}};
}
inline kv::Reply rejection(const kv::Request& m) {
  return {m.id, kv::Outcome::kRefused, kv::kNil, kNobody};
}
inline broadcast::Reply rejection(const broadcast::Request& m) {
  return {m.id, broadcast::Outcome::kRefused, {}};
}
inline lookup::Reply rejection(const lookup::Request& m) {
  return {m.id, lookup::Outcome::kFailed, kNobody};
}
inline messages::Published rejection(const messages::Publish& m) {
  return {m.id, messages::Outcome::kRedirected, kNobody};
}
inline calls::Answer rejection(const calls::Call& m) {
  return {m.number, m.request, calls::Outcome::kRefused, {}};
}
inline workflow::Ended rejection(const workflow::Start& m) {
  return {m.id, workflow::Outcome::kCompensated};
}

/// The client's id of a request, or of the request that a response belongs to.
template <class Message>
kv::RequestId id_of(const Message& m) {
  if constexpr (requires { m.request; }) {
    return m.request;
  } else {
    return {m.id.client, m.id.sequence};
  }
}

}  // namespace seedbed::controls
