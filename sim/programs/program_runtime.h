// What holds for all real programs, whether they are network servers or exchange lines of JSON.
#pragma once

#include "sim/chaos/common_fields.h"
#include "sim/explore/runtime_search.h"
#include "sim/run/runtime.h"
#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed::programs {

class ProgramKeys : public detail::RuntimeKeys {
 public:
  void resolve(YamlNode& root, ReadContext& context) const override;
  void settle(const Cursor& root, Draft& draft) const override;
  void check_adversary(const Cursor& key) const override;
  void check_group(const Cursor& entry, const NodeGroup& group) const override;
  void check_clients(const Cursor& keys, const WorkloadConfig& workload) const override;
  const FaultInfo* own_fault(std::string_view) const override { return nullptr; }
  std::vector<std::string_view> betrayals() const override { return {kAsMute}; }
  void add_words(PropertyWords& words) const override;
  void list_fields(const Scenario& scenario, std::size_t, FieldSink& sink) const override;

 protected:
  static void choose_defaults(const Cursor& root, Scenario& s);
};

class ProgramSearch : public detail::RuntimeSearch {
 public:
  std::string_view swarm_values(const Scenario&, std::string_view path,
                                std::string_view usual) const override;
  std::optional<Values> workload_values(const WorkloadConfig& workload,
                                        const SwarmDraws& draws) const override;
  SwarmProfile profile(std::uint64_t drawn) const override;
  /// Each restart of a real program costs as much as a whole run of a model.
  std::uint32_t percent_of_episodes(const Scenario&) const override { return 0; }
  Duration outage_gap(Duration, Duration window) const override { return window; }
  bool may_lose_servers(const Scenario& s) const override {
    return s.promise.survives.value_or(s.protocol->survives_losses());
  }
  bool is_worth_writing(const std::function<bool()>&) const override { return true; }
  std::uint64_t seeds_for_fixes() const override { return 0; }
  Duration shortest_settle(const Scenario&) const override { return {}; }
};

class ProgramRuntime : public detail::Runtime {
 public:
  const detail::RuntimeSearch* search() const override;
  std::span<const verdict::Rule> rules() const override;

  /// A program does not recognise a repeated request, so a client gives up before it would retry.
  void adapt_clients(WorkloadConfig& config) const override { config.retry = config.timeout * 2; }
  std::unique_ptr<detail::Phases> make_phases() const override;
  bool may_add_recovery_phase(const Scenario&) const override { return true; }
  /// The tracer reports its errors with exceptions, and a program cannot throw one.
  void rethrow_own_error() const override { throw; }
  std::shared_ptr<void> remember_runs() const override;
  /// One event may be the whole boot of a program. The tracer has its own limit for that.
  Duration longest_event(Duration) const override { return {}; }
  void clean_up_after_process() const override;

  /// A real program declares no fault model. The list of its protocol only guides swarms.
  bool is_within_fault_model(const Protocol&, const FaultInfo&) const override { return true; }
  bool declares_losses(const Protocol&) const override { return false; }
  bool promises(const Scenario& scenario, std::string_view check) const override;
  /// The audit must follow even a race or a repeated request.
  bool postpones_recovery(const Scenario&, const verdict::Disturbance& fault) const override;
  /// The record bounds the backlog by the programs' retransmissions.
  Time unrecorded_backlog(const World&) const override { return {}; }
  std::optional<Duration> time_to_converge(const Run&) const override { return std::nullopt; }
  void complete_promise(const Run& run, verdict::Promise& promise) const override;
  void add_checks(const Run& run, const std::vector<Operation>&,
                  std::vector<CheckOutcome>& outcomes) const override;
  void add_results(const Run& run, Result& result) const override;
  void add_remark(const Violation& note, Result& result) const override;
  void mask_result(Result& result) const override;
  std::optional<detail::Secrets> secrets_in(const Run&) const override { return detail::Secrets{}; }
  std::uint32_t program_nodes(const Scenario& scenario) const override {
    return scenario.servers();
  }
};

}  // namespace seedbed::programs
