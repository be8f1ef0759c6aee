#include "sim/host/pilot_process.h"

#include <fmt/format.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include "sim/base/hash.h"
#include "sim/base/os/cache_folder.h"
#include "sim/explore/runtime_search.h"
#include "sim/host/limits.h"

namespace seedbed::host {

namespace {

namespace fs = std::filesystem;

std::string id_of(std::string_view bytes) { return fmt::format("{:010x}", hash_text(bytes) >> 24); }

/// Returns nothing if the file is missing or incomplete.
std::optional<std::string> stored_pilot(const std::string& id) {
  std::stringstream bytes;
  bytes << std::ifstream(fs::path(os::cache_folder()) / "pilots" / id).rdbuf();
  return id_of(bytes.view()) == id ? std::optional(bytes.str()) : std::nullopt;
}

PilotOutcome record_pilot(const std::shared_ptr<const Scenario>& piloted,
                          const ScenarioOptions& options, Listener& listener) {
  constexpr int kCannotStart = 2;
  const detail::RuntimeSearch& runtime = detail::runtime_search(*piloted);
  const auto on_stage = [&](std::string_view stage) {
    listener.prepare(fmt::format("the pilot run is recording {}", stage));
  };
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::tmpfile(), std::fclose);
  if (file == nullptr) throw std::runtime_error("cannot create a temporary file");
  const auto respond = [&](std::string_view bytes, int code) {
    return write(fileno(file.get()), bytes.data(), bytes.size()) == std::ssize(bytes) ? code : 1;
  };
  Workplace place;
  const Outcome outcome = run_apart(limits_of(options, 1), place, [&] {
    try {
      return respond(runtime.run_pilot(place.begin(piloted), on_stage), 0);
    } catch (const CannotRun& refused) {
      return respond(refused.what(), kCannotStart);
    } catch (const std::exception&) {
      return 1;
    }
  });
  std::string bytes;
  if (std::fseek(file.get(), 0, SEEK_SET) != 0) return {.has_broken_down = true};
  for (int c = 0; (c = std::fgetc(file.get())) != EOF;) bytes += static_cast<char>(c);
  if (outcome.exit_code == kCannotStart) return {.why_no_start = std::move(bytes)};
  if (outcome.exit_code != 0) return {.has_broken_down = true};
  store_pilot(bytes);
  return {.pilot = runtime.read_pilot(bytes), .id = id_of(bytes), .recording = bytes};
}

}  // namespace

void store_pilot(const std::string& bytes) {
  if (bytes.empty()) return;
  const fs::path folder = os::cache_folder() + "/pilots";
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  for (const fs::directory_entry& old : fs::directory_iterator(folder, ignored)) {
    if (fs::file_time_type::clock::now() - old.last_write_time(ignored) > std::chrono::days(90))
      fs::remove(old, ignored);
  }
  std::ofstream(folder / id_of(bytes)) << bytes;
}

PilotOutcome pilot_of(const Scenario& scenario, const ScenarioOptions& options,
                      Listener& listener) {
  const detail::RuntimeSearch& runtime = detail::runtime_search(scenario);
  const std::shared_ptr<const Scenario> piloted = runtime.pilot_scenario(scenario);
  if (piloted == nullptr) return {};
  if (const auto bytes = options.pilot.empty() ? std::nullopt : stored_pilot(options.pilot))
    return {.pilot = runtime.read_pilot(*bytes), .id = options.pilot, .recording = *bytes};
  PilotOutcome outcome = record_pilot(piloted, options, listener);
  if (outcome.has_broken_down) {
    listener.note(fmt::format("note: the pilot run of {} broke down", options.file));
    listener.note("note: with a higher --timeout or --memory, seeds may choose other faults");
  } else if (outcome.pilot && !options.pilot.empty() && outcome.id != options.pilot) {
    listener.note(fmt::format("note: the pilot run {} is not stored here, and a new one differs",
                              options.pilot));
    listener.note("note: the programs may have changed, and the seed may choose other faults");
  }
  return outcome;
}

}  // namespace seedbed::host
