// The steps of main().
#pragma once

namespace seedbed::cli {

/// From now on, a plugin that ends the process while it is loaded gets a message and exit code 2.
void report_plugins_that_crash();

/// Parses the command line and runs the subcommand that it names.
int parse_and_run(int argc, char** argv);

/// Returns the exit code that Maelstrom has for the same outcome.
int maelstrom_exit_code(int code);

}  // namespace seedbed::cli
