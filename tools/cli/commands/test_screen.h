// What `seedbed test` prints: the output of one run as the test wrote it, and then its own text.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/base/os/descriptor.h"
#include "sim/base/secrets.h"
#include "sim/report/sweep/sweep_report.h"
#include "tools/cli/commands/test_run.h"

namespace seedbed::cli {

class TestScreen {
 public:
  /// From now on, the result stream is standard error. The values of the variables that --env only
  /// names are masked.
  TestScreen(const std::vector<std::string>& variables, bool is_verbose);

  /// Passes on the output of the first failure, or else that of `pilot`, and returns the summary.
  std::string operator()(const host::SweepReport& report,
                         const std::optional<TestRun>& pilot) const;

 private:
  void pass_on(const TestRun& run) const;

  os::Descriptor output_;  // The caller's standard output.
  detail::Secrets secrets_;
  bool is_verbose_;
};

}  // namespace seedbed::cli
