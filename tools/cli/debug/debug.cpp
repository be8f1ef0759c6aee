// seedbed debug SCENARIO --seed N: a prompt at any moment of a run.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <iostream>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/host/interrupts.h"
#include "tools/cli/common/command.h"
#include "tools/cli/debug/commands.h"
#include "tools/cli/debug/line_editor.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

struct DebugOptions {
  ScenarioOptions scenario;
  std::string at;
  std::vector<std::string> commands;
};

struct PromptCommand {
  std::string_view name, arguments, about;
  void (*execute)(Session&, std::string_view);
};

void print_prompt_help(Session& session, std::string_view nothing);

constexpr PromptCommand kPromptCommands[] = {
    {"goto", "MOMENT", "move to 2.5s, start, failure, end, fault N, event N or log TEXT",
     debugger::go_to},
    {"forward", "[AMOUNT]", "move by a time, or by lines of the log (default: 1)",
     debugger::go_forward},
    {"back", "[AMOUNT]", "the same, backwards", debugger::go_back},
    {"log", "[NODE] [N]", "show the last lines up to now (default: 20)", debugger::show_log},
    {"grep", "TEXT", "show the lines of the whole run that contain it", debugger::search_log},
    {"faults", "", "list the run's faults", debugger::list_faults},
    {"nodes", "", "list the nodes and their roles", debugger::list_nodes},
    {"on", "NODE COMMAND", "run a shell command there, and undo its effects",
     debugger::run_on_node},
    {"shell", "NODE", "run several, and undo their effects at `exit`", debugger::open_shell},
    {"state", "NODE [FIELD]", "show the state of a model's node", debugger::show_state},
    {"when", "NODE COMMAND", "find when its result, or a model's field, became the present one",
     debugger::find_change},
    {"ps", "NODE", "list its processes", debugger::list_processes},
    {"stacks", "NODE [PID]", "show the stack of each thread", debugger::show_stacks},
    {"core", "NODE [PID]", "write a core file", debugger::save_core},
    {"gdb", "NODE [PID]", "open that in gdb; for a model, `gdb [EVENT]` stops at the event",
     debugger::open_gdb},
    {"omit", "N...", "run the scenario again without these faults", debugger::omit_faults},
    {"inject", "FAULT", "run it again with a fault now, such as `crash: n1, for: 1s`",
     debugger::inject_fault},
    {"undo", "", "take back the last `omit` or `inject`", debugger::undo_change},
    {"verdict", "", "show the verdict", debugger::show_verdict},
    {"save", "FILE", "write the scenario with its changes and its seed", debugger::save_scenario},
    {"help", "", "show this list", print_prompt_help},
    {"quit", "", "leave", nullptr}};

void print_prompt_help(Session& /*session*/, std::string_view /*nothing*/) {
  for (const auto& [name, arguments, about, execute] : kPromptCommands) {
    print_wrapped(result_stream(),
                  fmt::format("  {:<18}  {}\n", fmt::format("{} {}", name, arguments), about));
  }
}

/// Any beginning of a name will do if it is that of only one command.
const PromptCommand& prompt_command(std::string_view word) {
  std::vector<std::string_view> names, completions;
  for (const PromptCommand& command : kPromptCommands) {
    names.push_back(command.name);
    if (command.name.starts_with(word)) completions.push_back(command.name);
  }
  if (word == "exit") completions = {"quit"};
  if (completions.size() == 1)
    return *std::ranges::find(kPromptCommands, completions[0], &PromptCommand::name);
  const std::string_view near = nearest(word, names);
  throw BadInput(
      fmt::format("unknown command '{}'; {}", shown(word),
                  near.empty() ? "`help` lists them" : fmt::format("did you mean '{}'?", near)));
}

/// Returns false for `quit`.
bool execute_line(Session& session, std::string_view line) {
  const std::string_view word = debugger::take_word(line);
  if (word.empty() || word.starts_with('#')) return true;
  const PromptCommand& command = prompt_command(word);
  if (command.arguments.empty() && !line.empty())
    throw BadInput(fmt::format("`{}` takes no arguments", command.name));
  try {
    if (command.execute != nullptr) command.execute(session, line);
  } catch (const os::ProgramFailed& failed) {
    throw BadInput(fmt::format("{}: {}", command.name, failed.what()));
  } catch (const os::NotSimulated& gap) {
    throw BadInput(fmt::format("the command {}", gap.what()));
  } catch (const AssertionFailed& failed) {  // A program has exceeded a limit.
    throw BadInput(fmt::format("{}: {}", command.name, failed.what()));
  }
  std::fflush(result_stream());
  return command.execute != nullptr;
}

/// Ctrl-C cancels one command, but SIGTERM ends the program.
void heed_next_interrupt() {
  heed_interrupts();
  std::signal(SIGTERM, SIG_DFL);
}

std::optional<std::string> ask_user(const std::string& prompt) {
  heed_next_interrupt();
  std::optional<std::string> line = read_edited_line(prompt);
  heed_next_interrupt();
  return line;
}

int converse(Session& session) {
  print_wrapped(stderr, "`help` lists the commands.\n");
  for (bool goes_on = true; goes_on;) {
    const std::optional<std::string> line =
        session.input(fmt::format("({}) ", to_text(session.now())));
    if (!line) break;
    exit_code_of([&] {
      try {
        goes_on = execute_line(session, *line);
      } catch (const Cancelled&) {
        session.status.clear();
        print_diagnostic("cancelled\n");
      } catch (...) {
        session.status.clear();
        throw;
      }
      return kAsExpected;
    });
  }
  return kAsExpected;
}

/// A script stops at its first invalid command.
int follow_script(Session& session) {
  for (auto line = session.input(""); line && execute_line(session, *line);)
    line = session.input("");
  return session.has_failed_command ? kNotAsExpected : kAsExpected;
}

Session::Input script_of(const std::vector<std::string>& commands) {
  return
      [commands, next = std::size_t{0}](const std::string&) mutable -> std::optional<std::string> {
        if (!commands.empty())
          return next < commands.size() ? std::optional(commands[next++]) : std::nullopt;
        std::string line;
        if (!std::getline(std::cin, line)) return std::nullopt;
        if (line.contains('\0')) throw BadInput("the script must be in UTF-8, not UTF-16");
        return decode_text(line).text;
      };
}

int debug(const DebugOptions& options) {
  if (options.scenario.file == "-")
    throw BadInput("the scenario must be a file, because the commands come from stdin");
  const bool has_user = options.commands.empty() && isatty(STDIN_FILENO) == 1;
  Session session(options.scenario, has_user ? ask_user : script_of(options.commands));
  if (has_user) debugger::show_verdict(session, "");
  std::fflush(result_stream());
  const std::string usual = session.recording().violation ? "failure" : "end";
  debugger::go_to(session, options.at.empty() ? usual : options.at);
  return has_user ? converse(session) : follow_script(session);
}

}  // namespace

void add_debug_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "debug", "Replay a run to any moment, and run commands on its nodes", debug, exit_code);
  add_scenario(*command, options.scenario, true);
  command
      ->add_option(
          "--at", options.at,
          "moment to begin at, such as 2.5s, 'fault 2' or 'log TEXT' (default: the failure)")
      ->type_name("MOMENT");
  command
      ->add_option("--command,-c", options.commands,
                   "command to execute instead of prompting; repeat it for several")
      ->type_name("LINE")
      ->allow_extra_args(false);
}

}  // namespace seedbed::cli
