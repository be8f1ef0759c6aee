// The process of a service on one node. It passes calls to its form, applies the commands that the
// form has ordered, and times the machine's alarms while it leads.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/protocol/design/machine.h"
#include "sim/protocol/design/replication.h"
#include "sim/protocol/protocol.h"

namespace seedbed::detail {

/// A change of leaders does these to calls, even on a perfect network. They are the only way in
/// which an ideal service does, and make it more frequent in the other forms.
inline constexpr std::array kCallFaultPoints = {
    FaultPointInfo{"call_lost", "a service drops a call"},
    FaultPointInfo{"call_late", "a service applies a call up to two seconds late"},
    FaultPointInfo{"call_repeated", "a service applies a call now, and again later"},
    FaultPointInfo{"response_lost", "a service applies a call without a response"},
};

class ServiceProcess final : public ProcessBase, private ReplicatedState {
 public:
  static constexpr ProcessType kType{};

  struct Applied {
    std::uint64_t index = 0;  // As in ReplicatedState::apply.
    Boxed command;
    ServiceState::Effect effect;
  };

  ServiceProcess(const ComponentInfo& kind, const ComponentInfo::Settings& settings,
                 std::unique_ptr<Replication> form);

  const ComponentInfo& kind() const { return *kind_; }
  ServiceId id() const { return id_; }
  const ServiceState& state() const { return state_; }
  void upgrade(const ComponentInfo::Settings& settings) { state_.upgrade(settings); }
  /// The commands that the last event has applied. They are no part of the identity.
  const std::vector<Applied>& just_applied() const { return just_applied_; }

  ProcessBase* clone_to(void* memory) const override {
    return ::new (memory) ServiceProcess(*this);
  }
  std::size_t size() const override { return sizeof(ServiceProcess); }
  const ProcessType& type() const override { return kType; }
  void boot(Context& ctx, const Recovered& durable) override;
  void handle(Context& ctx, const Envelope& from, const PayloadHeader& payload) override;
  bool handles(const PayloadType& type) const override;
  std::string_view handled(std::size_t i) const override;
  bool has_sender(std::size_t i) const override;
  std::string_view role() const override { return form_->leadership() ? "leader" : "follower"; }
  std::uint64_t epoch() const override { return form_->process().epoch(); }
  void text(std::string& out) const override;
  void outlined_text(std::string& out, TextOutline& outline) const override;
  void fields(FieldSink& sink) const override;
  void identify(StateHasher& h) const override { identity(h); }
  void identity(auto& h) const {
    form_->process().identify(h);
    h(state_, timers_, timed_.leadership, timed_.changes, watchers_);
  }

 private:
  struct ArmedAlarm {
    std::uint64_t number = 0;
    TimerId timer;
  };

  void apply(Context& ctx, std::uint64_t index, const Boxed& command, bool responds) override;
  Boxed snapshot() const override { return state_.snapshot(); }
  void restore(const Boxed& snapshot) override { state_.restore(snapshot); }

  const OperationType* operation_of(const PayloadType& type) const;
  void receive(Context& ctx, const Boxed& call);
  void time_alarms(Context& ctx);
  void notify_watchers(Context& ctx);

  const ComponentInfo* kind_;
  ServiceId id_;
  ServiceState state_;
  Cloned<Replication> form_;
  std::vector<Applied> just_applied_;
  /// A leader has one for each pending alarm, as of the leadership and the change in `timed_`.
  std::map<std::string, ArmedAlarm> timers_;
  struct {
    std::uint64_t leadership = 0;
    std::uint64_t changes = 0;
  } timed_;
  /// The components of this server that have sent WatchLeader, and what each was told last.
  std::map<ServiceId, std::optional<LeaderChange>> watchers_;
};

}  // namespace seedbed::detail
