#include "bench/order/bug_record.h"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

namespace seedbed::bench {

using Json = nlohmann::json;

static void append_line(const std::filesystem::path& file, const Json& line) {
  std::ofstream out(file, std::ios::app);
  out << line.dump(-1, ' ', false, Json::error_handler_t::replace) << '\n';
  if (!out.flush()) throw host::BadInput(file.string() + ": cannot be written");
}

BugRecord::BugRecord(std::filesystem::path path) : file(std::move(path)) {
  std::ifstream in(file);
  Json line;
  const auto has_next = [&] {
    std::string text;
    if (std::getline(in, text)) line = Json::parse(text);
    return !text.empty();
  };
  if (!has_next()) throw host::BadInput(file.string() + ": is missing or empty");
  scenario.file = SEEDBED_SOURCE_DIR "/tests/findings/" + line.at("scenario").get<std::string>();
  line.at("settings").get_to(scenario.settings);
  line.at("checks").get_to(checks);
  relevant = line.at("relevant").get<std::string>();
  if (!has_next()) return;
  pilot = line.at("pilot");
  pilot_id = line.at("id");
  pilot_cpu_ms = line.at("cpu_ms");
  while (has_next()) {
    const RecordedBoot& boot = boots.emplace_back(
        RecordedBoot{line.at("seed"), line.at("schedule"), line.at("cpu_ms"), line.at("checks"),
                     decode_experiments(line.at("experiments").get<std::string>())});
    if (boot.cpu_ms.size() != 1 + boot.experiments.size())
      throw host::BadInput(file.string() + ": each experiment must have its CPU time");
  }
}

void BugRecord::append_pilot(const host::PilotOutcome& outcome, std::int64_t cpu_ms) const {
  append_line(file, {{"pilot", outcome.recording}, {"id", outcome.id}, {"cpu_ms", cpu_ms}});
}

void BugRecord::append(const RecordedBoot& boot) const {
  append_line(file, {{"seed", boot.seed},
                     {"schedule", boot.is_schedule},
                     {"cpu_ms", boot.cpu_ms},
                     {"checks", boot.failed_checks},
                     {"experiments", encode_experiments(boot.experiments)}});
}

bool BugRecord::is_relevant(const ExperimentRecord& experiment) const {
  return std::regex_search(name_of(experiment), relevant);
}

bool BugRecord::is_exposed_by(const RecordedBoot& boot) const {
  return std::ranges::find_first_of(checks, boot.failed_checks) != checks.end();
}

std::string name_of(const ExperimentRecord& experiment) {
  return experiment.trigger + " | " + experiment.fault;
}

}  // namespace seedbed::bench
