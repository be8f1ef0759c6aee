// A client of the `workflow` service (sim/interfaces/workflow.h): starts sagas at their home, asks
// again under the same id when it hears nothing, and records how each ended. Which item a saga is
// about, and which step will be refused, is a function of (seed, client, operation).
#pragma once

#include <cstdint>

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
  using ClientDriver::ClientDriver;
  using ClientDriver::on;

  void issue(Context& ctx);
  void on(Context& ctx, const workflow::Ended& m);
  void on(Context& ctx, const workflow::Redirected& m);
  void on(Context& ctx, const AskAgain& m);
  void identity(auto& h) const { ClientDriver::identity(h), h(home_); }

 private:
  workflow::Order draw_order() const;
  void ask(Context& ctx, std::uint64_t sequence);

  NodeId home_;  // of all sagas, if there is one; nobody: home_of
};

}  // namespace seedbed
