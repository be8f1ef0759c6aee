// The verdict of a sweep that was interrupted.
#include <gtest/gtest.h>

#include "sim/report/sweep/sweep_report.h"

namespace seedbed::host {
namespace {

TEST(SweepVerdict, AnInterruptedSweepOfTheWholeTableIsUnknown) {
  SweepHeader header;
  header.scenarios.emplace_back();
  SweepSummary summary(header.scenarios);
  summary.add({.ending = Ending::kPass});
  SweepReport report;
  report.header = &header, report.summary = &summary;
  report.bounded = false, report.interrupted = true;
  EXPECT_EQ(verdict_of(report), Verdict::kPass);
  report.until_tried = true;
  EXPECT_EQ(verdict_of(report), Verdict::kUnknown);
}

}  // namespace
}  // namespace seedbed::host
