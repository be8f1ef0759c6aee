// The program that nodes see as /.seedbed/http. It is no part of Seedbed's interface.
#include <cstdio>
#include <exception>

#include "sim/base/os/errors.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "tools/http/commands.h"

int main(int count, char** words) try {
  using namespace seedbed::http;
  const std::string command = count > 1 ? words[1] : "";
  const std::vector<std::string> arguments(words + (count > 1 ? 2 : count), words + count);
  if (command == "check") return check_arrivals(arguments);
  if (command == "stub" || command == "smtp") return run_stub(arguments, command == "smtp");
  if (command == "probe") return records_of("localhost"), 0;
  return run_client(command, arguments);
} catch (const seedbed::os::NotSimulated& gap) {
  std::puts(gap.what());  // What this machine lacks says nothing about the application.
  return seedbed::servers::kUndecidedExitCode;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", error.what());
  return 2;
}
