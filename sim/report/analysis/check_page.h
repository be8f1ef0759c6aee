// `check --report`: the HTML report that tools/report/check.js renders.
#pragma once

#include <string>
#include <string_view>

#include "sim/check/history/check_report.h"

namespace seedbed::host {

struct CheckPage {
  std::string_view name;  // The history's file name.
  history::Source source;
  const CheckReport& report;
  std::string json;  // The result as `check --json` prints it.
};

std::string check_page(const CheckPage& about);

}  // namespace seedbed::host
