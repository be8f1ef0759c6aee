// The program that nodes see as /.seedbed/http. It is no part of Seedbed's interface.
#include <cstdio>
#include <exception>

#include "tools/http/commands.h"

int main(int count, char** words) try {
  using namespace seedbed::http;
  const std::string command = count > 1 ? words[1] : "";
  const std::vector<std::string> arguments(words + (count > 1 ? 2 : count), words + count);
  if (command == "send") return send_requests(arguments);
  if (command == "rounds") fork_for_each_job();
  if (command == "round" || command == "rounds") return run_round(arguments);
  if (command == "repeat") return run_round_with_copies(arguments);
  if (command == "pair") return judge_pair(arguments);
  if (command == "check") return check_arrivals(arguments);
  if (command == "stub") return run_stub(arguments);
  if (command == "probe") return calls_of("localhost"), 0;
  std::fputs("only Seedbed runs this program\n", stderr);
  return 2;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", error.what());
  return 2;
}
