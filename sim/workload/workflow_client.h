// A client of the `workflow` service (sim/interfaces/workflow.h): starts sagas at their home, asks
// again under the same id when it hears nothing, and records how each ended. Which item a saga is
// about, and which step will be refused, is a function of (seed, client, operation).
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include "sim/interfaces/workflow.h"
#include "sim/workload/client.h"

namespace seedbed {

/// The steps that its clients ask for.
const workflow::Workflow& workflow_of(const WorkloadConfig& config);

struct WorkflowAttempt {
  workflow::Order order;
};

class WorkflowClient
    : public ClientDriver<WorkflowClient, WorkflowAttempt, workflow::Ended, workflow::Redirected,
                          AskAgain> {
 public:
  /// If one server runs all sagas, the others only redirect. `engine` is then that server, to
  /// which the client changes at its first retry, because its home may be gone.
  WorkflowClient(std::shared_ptr<const ClientPlan> plan, std::uint32_t number,
                 NodeId engine = kNobody)
      : ClientDriver(std::move(plan), number), engine_(engine) {}
  using ClientDriver::on;

  void issue(Context& ctx);
  void on(Context& ctx, const workflow::Ended& m);
  void on(Context& ctx, const workflow::Redirected& m);
  void on(Context& ctx, const AskAgain& m);
  void identity(auto& h) const { ClientDriver::identity(h), h(home_); }

 private:
  workflow::Order draw_order() const;
  void ask(Context& ctx, std::uint64_t sequence);

  NodeId engine_;
  NodeId home_;  // of all sagas, if there is one; nobody: home_of
};

}  // namespace seedbed
