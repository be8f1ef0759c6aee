// Runs seeds through the API for tests, for `tools/bench --growth`. It calls try_seeds(), which is
// all that a passing holds() does, so that it does not need GoogleTest.
#include <chrono>
#include <cstdio>
#include <exception>
#include <string>
#include <string_view>

#include "sim/public/tries.h"

int main(int argc, char** argv) try {
  const bool swarm = argc == 5 && std::string_view(argv[4]) == "--swarm";
  if (argc != 4 && !swarm) {
    std::puts("Usage: seedbed-holds SCENARIO FIRST_SEED LAST_SEED [--swarm]");
    return 2;
  }
  const seedbed::Tries tries{.seeds = {std::stoull(argv[2]), std::stoull(argv[3])},
                             .budget = std::chrono::hours(24),
                             .swarm = swarm};
  const seedbed::Tried tried = seedbed::try_seeds(std::string(argv[1]), tries);
  std::puts(tried.text.c_str());
  return tried.as_wanted ? 0 : 1;
} catch (const std::exception& error) {
  std::fputs(error.what(), stderr);
  return 2;
}
