// The rules of a coordinator, checked against the messages that it receives and sends: Mohan et al.
// 1986, sections 2 and 3. The invariant counts the votes and acknowledgements itself.
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "protocols/two_phase_commit/invariant_tools.h"
#include "protocols/two_phase_commit/site.h"
#include "sim/check/per_node.h"

namespace seedbed::two_phase_commit {

class CoordinatorRules {
 public:
  static constexpr std::string_view kName = "coordinator_rules";
  static constexpr std::string_view kVacuousIf = "no transaction began";
  static constexpr bool kSeesMessages = true;
  bool concerned(NodeId, const Site& s) { return s.coordinates(); }
  void after(const Servers<Site>& servers, NodeId n, const Site& s, Report& report);

 private:
  /// What the coordinator has received from one participant.
  struct Received {
    NodeId from;
    bool has_worked = false;
    std::optional<Choice> vote = {};
    bool acked = false;

    bool needs_decision() const { return !acked && (!vote || vote == Choice::kYes); }
  };
  /// A transaction that the coordinator must still remember.
  struct Open {
    std::vector<Received> parts;
    std::optional<bool> commit;  // The decision that the received messages require.

    void receive(const Servers<Site>& servers);
  };

  PerNode<std::map<TxnId, Open>> open_;
};

}  // namespace seedbed::two_phase_commit
