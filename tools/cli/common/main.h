// The steps of main().
#pragma once

namespace CLI {
class App;
}

namespace seedbed::cli {

/// The subcommands that a program has.
struct Commands {
  void (*add)(CLI::App& app, int& exit_code);
  /// Answers the requests of shells and of the build, and returns whether this was one.
  bool (*serve_tools)(const CLI::App& app, int argc, char** argv) = nullptr;
};

/// Parses the command line and runs the subcommand that it names.
int parse_and_run(const Commands& commands, int argc, char** argv);
/// Does the same, and turns exceptions and crashing plugins into exit codes.
int run_program(const Commands& commands, int argc, char** argv);

void add_run_command(CLI::App& app, int& exit_code);
/// `seedbed help run` is `seedbed run --help`.
void add_help_command(CLI::App& app);

/// From now on, a plugin that ends the process while it is loaded gets a message and exit code 2.
void report_plugins_that_crash();

}  // namespace seedbed::cli
