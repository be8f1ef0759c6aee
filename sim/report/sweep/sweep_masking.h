// Masks the messages and commands in the reports of a sweep of real servers.
#pragma once

#include <optional>
#include <string>

#include "sim/host/errors.h"
#include "sim/report/masking.h"
#include "sim/report/sweep/sweep_report.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::host {

/// Returns nothing for a sweep of models, whose tokens and signatures are no credentials.
inline std::optional<Masker> masker_of(const SweepReport& report) {
  std::optional<Masker> masker;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    if (report.summary->servers(i).empty()) continue;
    if (!masker) masker.emplace();
    const RunRow row{.job = {0, i}};
    masker->learn(command_of(report, row));
    const std::string file = options_of(report, row).file;
    if (file == "-") continue;
    masker->learn(read_text_file(file, kMostBytes).text);
    if (report.here == 0) continue;  // To read a scenario, `merge` might have to download an image.
    try {
      masker->learn(*ScenarioSource(options_of(report, row)).read());
    } catch (const BadInput&) {
      continue;  // It has changed during the sweep, which must still get its report.
    }
  }
  return masker;
}

inline std::string masked_for(const SweepReport& report, const std::string& text) {
  const std::optional<Masker> masker = masker_of(report);
  return masker ? masker->text(text) : text;
}

}  // namespace seedbed::host
