#include "sim/host/pilot_process.h"

#include <unistd.h>

#include <cstdio>
#include <stdexcept>

#include "sim/explore/pilot.h"
#include "sim/host/limits.h"

namespace seedbed::host {

std::shared_ptr<const detail::Pilot> pilot_of(const Scenario& scenario,
                                              const ScenarioOptions& options) {
  const std::shared_ptr<const Scenario> piloted = detail::pilot_scenario(scenario);
  if (piloted == nullptr) return nullptr;
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::tmpfile(), std::fclose);
  if (file == nullptr) throw std::runtime_error("cannot create a temporary file");
  Workplace place;
  const Outcome outcome = run_apart(limits_of(options, 1), place, [&] {
    try {
      const std::string bytes = detail::encode_pilot(detail::run_pilot(place.begin(piloted)));
      return write(fileno(file.get()), bytes.data(), bytes.size()) == std::ssize(bytes) ? 0 : 1;
    } catch (const std::exception&) {
      return 1;
    }
  });
  if (outcome.exit_code != 0) return nullptr;
  std::string bytes;
  std::rewind(file.get());
  for (int c = 0; (c = std::fgetc(file.get())) != EOF;) bytes += static_cast<char>(c);
  return std::make_shared<const detail::Pilot>(detail::decode_pilot(bytes));
}

}  // namespace seedbed::host
