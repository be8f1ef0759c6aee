// Parses the command line, and reports unknown commands and options.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <sstream>

#include "sim/base/text.h"
#include "sim/programs/os/progress.h"
#include "tools/cli/common/build_id.h"
#include "tools/cli/common/command.h"
#include "tools/cli/common/main.h"
#include "tools/cli/common/needed_parts.h"
#include "tools/cli/common/standard_streams.h"
#include "tools/cli/common/strict_values.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

std::vector<std::string_view> option_names(const CLI::App& app, std::vector<std::string>& storage) {
  for (const CLI::Option* option : app.get_options()) {
    for (const std::string& name : option->get_lnames()) storage.push_back("--" + name);
  }
  for (const CLI::App* sub : app.get_subcommands([](const CLI::App*) { return true; })) {
    storage.push_back(sub->get_name());
  }
  return {storage.begin(), storage.end()};
}

/// "--sede: no such option; did you mean '--seed'?"
std::string explain_extras(const CLI::App& app) {
  const CLI::App* where = &app;
  std::string chosen;  // " new node"
  while (!where->get_subcommands().empty()) {
    where = where->get_subcommands().front();
    chosen += " " + where->get_name();
  }
  std::string text;
  bool after_option = false;
  for (const std::string& extra : app.remaining(true)) {
    std::vector<std::string> storage;
    const std::string word = extra.substr(0, extra.find('='));
    const std::string_view near = nearest(word, option_names(*where, storage));
    const bool option = !word.empty() && word.front() == '-';
    if (after_option && !option) continue;  // the unknown option's value, most likely
    after_option = option;
    text += fmt::format("{}: unknown {}", word,
                        option           ? "option"
                        : chosen.empty() ? "command"
                                         : "argument");
    text += near.empty() ? "" : fmt::format("; did you mean '{}'?", near);
    text += '\n';
  }
  text += chosen.empty() ? "seedbed --help lists the commands\n"
                         : fmt::format("seedbed{} --help lists its options\n", chosen);
  return text;
}

}  // namespace

void add_help_command(CLI::App& app) {
  const auto value = std::make_shared<std::string>();
  CLI::App* command = app.add_subcommand("help", "Print help for a command");
  command->add_option("command", *value, "command name, such as run");
  command->callback([&app, value] {
    const std::string& name = *value;
    const auto named = app.get_subcommands([&](CLI::App* c) { return c->get_name() == name; });
    if (named.empty() && !name.empty()) {
      std::vector<std::string> storage;
      const std::string_view near = nearest(name, option_names(app, storage));
      throw BadInput(fmt::format("help: unknown command '{}'; {}", name,
                                 near.empty() ? "seedbed help lists the commands"
                                              : fmt::format("did you mean '{}'?", near)));
    }
    // Not help(), which is that of the command under way: this one.
    const auto formatter = app.get_formatter();
    print_wrapped(result_stream(),
                  named.empty() ? formatter->make_help(&app, app.get_name(), {})
                                : formatter->make_help(named.front(), "seedbed " + name, {}));
  });
}

int parse_and_run(const Commands& commands, int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == "needed-parts") {
    for (const std::string& part : needed_parts(std::vector<std::string>(argv + 2, argv + argc)))
      fmt::print(result_stream(), "{}\n", part);
    return kAsExpected;
  }
  CLI::App app{
      "A deterministic simulator for distributed systems.\n\n"
      "Run a scenario, search for a failure, and explain it:\n"
      "  seedbed run scenarios/raft/under-faults.yaml\n"
      "  seedbed sweep SCENARIO --swarm\n"
      "  seedbed why SCENARIO --swarm --seed N\n"
      "Write a scenario for your own application:\n"
      "  seedbed new app\n"};
  app.name("seedbed");
  app.require_subcommand(0, 1);
  app.set_version_flag("--version", fmt::format("seedbed {} (sources {:016x})", build_id().version,
                                                build_id().sources));
  app.failure_message(CLI::FailureMessage::simple);
  int exit_code = kAsExpected;
  commands.add(app, exit_code);
  app.formatter(std::make_shared<CLI::Formatter>());  // The subcommands keep their wider column.
  app.get_formatter()->column_width(13);
  for (CLI::App* command : app.get_subcommands({})) {
    read_strictly(*command);
    for (CLI::App* part : command->get_subcommands({})) read_strictly(*part);
  }
  if (commands.serve_tools != nullptr && commands.serve_tools(app, argc, argv)) return kAsExpected;
  if (const std::string empty = empty_value(argc, argv); !empty.empty()) throw BadInput(empty);
  try {
    app.parse(arguments_to_parse(argc, argv));
  } catch (const CLI::ExtrasError&) {
    print_wrapped(stderr, explain_extras(app));
    return kBadInput;
  } catch (const CLI::ParseError& e) {
    std::ostringstream out;
    std::ostringstream errors;
    const bool asked_for = app.exit(e, out, errors) == 0;
    print_wrapped(result_stream(), out.str());
    print_wrapped(stderr, errors.str());
    return asked_for ? kAsExpected : kBadInput;
  }
  if (app.get_subcommands().empty()) {
    print_wrapped(stderr, app.help());
    return kBadInput;
  }
  return exit_code;
}

int run_program(const Commands& commands, int argc, char** argv) {
  fill_closed_standard_streams();
  // A write beyond `ulimit -f` then fails as on a full disk. Other programs inherit no handler.
  signal(SIGXFSZ, [](int) {});
  report_plugins_that_crash();
  os::report_progress = [](std::string_view text) { print_diagnostic("{}\n", text); };
  return exit_code_of([&] { return parse_and_run(commands, argc, argv); });
}

}  // namespace seedbed::cli
