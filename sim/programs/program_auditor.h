// The audit of real programs, which cannot be copied without running them again.
#pragma once

#include "sim/audit/auditor.h"

namespace seedbed::programs {

class ProgramAuditor : public detail::Auditor {
 public:
  std::unique_ptr<detail::Phases> clone() const override {
    return std::make_unique<ProgramAuditor>(*this);
  }

 protected:
  verdict::Overload diagnose_overload(const Run& run, const verdict::Case& c) const override;
  void finish_as_planned(Run&) const override {}
  Duration continue_after_reads(Run&) override { return {}; }
};

}  // namespace seedbed::programs
