#include "sim/host/pilot_process.h"

#include <unistd.h>

#include <cstdio>
#include <stdexcept>

#include "sim/host/limits.h"
#include "sim/run/runtime.h"

namespace seedbed::host {

PilotOutcome pilot_of(const Scenario& scenario, const ScenarioOptions& options) {
  constexpr int kCannotStart = 2;
  const detail::Runtime& runtime = detail::runtime_of(scenario);
  const std::shared_ptr<const Scenario> piloted = runtime.pilot_scenario(scenario);
  if (piloted == nullptr) return {};
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::tmpfile(), std::fclose);
  if (file == nullptr) throw std::runtime_error("cannot create a temporary file");
  const auto respond = [&](std::string_view bytes, int code) {
    return write(fileno(file.get()), bytes.data(), bytes.size()) == std::ssize(bytes) ? code : 1;
  };
  Workplace place;
  const Outcome outcome = run_apart(limits_of(options, 1), place, [&] {
    try {
      return respond(runtime.run_pilot(place.begin(piloted)), 0);
    } catch (const CannotRun& refused) {
      return respond(refused.what(), kCannotStart);
    } catch (const std::exception&) {
      return 1;
    }
  });
  std::string bytes;
  std::rewind(file.get());
  for (int c = 0; (c = std::fgetc(file.get())) != EOF;) bytes += static_cast<char>(c);
  if (outcome.exit_code == kCannotStart) return {.why_no_start = std::move(bytes)};
  if (outcome.exit_code != 0) return {.has_broken_down = true};
  return {runtime.read_pilot(bytes)};
}

}  // namespace seedbed::host
