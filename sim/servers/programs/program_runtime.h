// What holds for all real programs, whether they are network servers or exchange lines of JSON.
#pragma once

#include "sim/explore/runtime_search.h"
#include "sim/run/runtime.h"
#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed::detail {

class ProgramKeys : public RuntimeKeys {
 public:
  void resolve(YamlNode& root, ReadContext& context) const override;
  void settle(const Cursor& root, Draft& draft) const override;
  void add_words(PropertyWords& words) const override;

 protected:
  static void choose_defaults(const Cursor& root, Scenario& s);
};

class ProgramSearch : public RuntimeSearch {
 public:
  std::string_view swarm_values(const Scenario&, std::string_view path,
                                std::string_view usual) const override;
  std::vector<std::pair<std::string_view, std::string>> workload_values(
      const WorkloadConfig& workload, const SwarmDraws& draws) const override;
};

class ProgramRuntime : public Runtime {
 public:
  const RuntimeKeys* keys() const override;
  const RuntimeSearch* search() const override;
  /// A real program declares no fault model. The list of its protocol only guides swarms.
  bool is_within_fault_model(const Protocol&, const FaultInfo&) const override { return true; }
  void add_checks(const Run& run, const std::vector<Operation>&,
                  std::vector<CheckOutcome>& outcomes) const override;
  void add_results(const Run& run, Result& result) const override;
  std::uint32_t program_nodes(const Scenario& scenario) const override {
    return scenario.servers();
  }
};

}  // namespace seedbed::detail
