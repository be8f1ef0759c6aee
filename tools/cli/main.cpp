// seedbed: simulate distributed systems from a seed. Results go to stdout, all else to stderr.
#include "tools/cli/main.h"

#include "tools/cli/commands/command.h"

int main(int argc, char** argv) {
  seedbed::cli::report_plugins_that_crash();
  const int code =
      seedbed::cli::exit_code_of([&] { return seedbed::cli::parse_and_run(argc, argv); });
  const bool as_maelstrom = argc > 1 && std::string_view(argv[1]) == "maelstrom";
  return as_maelstrom ? seedbed::cli::maelstrom_exit_code(code) : code;
}
