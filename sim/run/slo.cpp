#include "sim/run/slo.h"

#include <fmt/format.h>

#include "sim/base/text.h"

namespace seedbed {

namespace {

std::string exact_text(Objective::Metric metric, std::int64_t value) {
  if (metric == Objective::Metric::kSuccessRate) {
    return to_text(Probability{static_cast<std::uint32_t>(value)});
  }
  const bool is_rate = metric == Objective::Metric::kThroughput;
  if (!is_rate && metric != Objective::Metric::kAmplification) return to_text(Duration(value));
  std::string text = fmt::format("{}.{:09}", value / 1'000'000'000, value % 1'000'000'000);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return is_rate ? text + "/s" : text;
}

}  // namespace

std::string_view Objective::name() const {
  constexpr std::string_view kNames[] = {"success_rate", "throughput", "p50",          "p99",
                                         "outage",       "recovery",   "amplification"};
  return kNames[static_cast<std::uint8_t>(metric)];
}

std::string Objective::text_of(std::int64_t value) const {
  if (value == kNotReached) return "not reached";
  std::int64_t unit = 1;
  while (value / unit >= 1000) unit *= 10;
  const auto rounded = [&] { return (is_minimum() ? value : value + unit - 1) / unit * unit; };
  // A value that meets the target gets as many digits as it needs to show that.
  while (is_met_by(value) && !is_met_by(rounded())) unit /= 10;
  return exact_text(metric, rounded());
}

std::string Objective::target_text() const { return exact_text(metric, target); }

}  // namespace seedbed
