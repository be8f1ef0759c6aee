// Generates the man pages in roff.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/host/scenario_source.h"
#include "tools/cli/help/command_texts.h"
#include "tools/cli/help/man_texts.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

/// Escapes text for roff, which treats a line that begins with a dot or a quote as a request.
std::string roff(std::string_view text) {
  std::string out;
  bool begins = true;
  for (const char c : text) {
    if (begins && (c == '.' || c == '\'')) out += "\\&";
    begins = c == '\n';
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";
    } else {
      out += c;
    }
  }
  return out;
}

std::string page_name(const CommandText& command) {
  std::string name = command.name == "seedbed" ? "" : "-" + command.name;
  for (char& c : name) c = c == ' ' ? '-' : c;
  return "seedbed" + name;
}

std::string called(const CommandText& command) {
  return command.name == "seedbed" ? command.name : "seedbed " + command.name;
}

std::string synopsis(const CommandText& command) {
  std::string text = fmt::format(".B {}\n[options]", roff(called(command)));
  for (const OptionText& option : command.options) {
    if (!option.is_argument) continue;
    const std::string name =
        fmt::format("\\fI{}\\fR{}", roff(option.names[0]), option.repeatable ? " ..." : "");
    text += option.required ? " " + name : fmt::format(" [{}]", name);
  }
  return text + (command.name == "seedbed" ? " \\fIcommand\\fR\n" : "\n");
}

std::string described(const OptionText& option) {
  std::string value = option.value.empty() || option.is_argument
                          ? ""
                          : fmt::format(" \\fI{}\\fR", roff(option.value));
  const std::string initial =
      option.initial.empty() ? "" : fmt::format(" (default: {})", roff(option.initial));
  return fmt::format(".TP\n\\fB{}\\fR{}\n{}{}\n",
                     roff(fmt::format("{}", fmt::join(option.names, ", "))), value,
                     roff(option.about), initial);
}

/// Returns the ARGUMENTS section if `arguments` is set, and the OPTIONS section otherwise.
std::string options_of(const CommandText& command, bool arguments) {
  std::string text;
  for (const OptionText& option : command.options) {
    if (option.is_argument == arguments) text += described(option);
  }
  if (text.empty()) return "";
  return fmt::format(".SH {}\n{}", arguments ? "ARGUMENTS" : "OPTIONS", text);
}

std::string commands_of(const std::vector<CommandText>& commands) {
  std::string text = ".SH COMMANDS\n";
  for (const CommandText& command : commands) {
    if (command.name == "seedbed") continue;
    text += fmt::format(".TP\n\\fB{}\\fR(1)\n{}\n", roff(page_name(command)), roff(command.about));
  }
  return text;
}

std::string description_section(const ManText& text) {
  std::string section = ".SH DESCRIPTION\n";
  for (const char c : roff(text.description)) section += c == '\n' ? "\n.PP\n" : std::string(1, c);
  return section + '\n';
}

std::string examples_section(const ManText& text) {
  std::string section = ".SH EXAMPLES\n";
  for (const ManExample& example : text.examples) {
    if (example.caption.empty()) continue;
    section += fmt::format(".PP\n{}:\n.IP \"\" 2\n.EX\nseedbed {}\n.EE\n", roff(example.caption),
                           roff(example.arguments));
  }
  return section;
}

constexpr std::string_view kExitStatus = R"(.SH EXIT STATUS
.TP
0
The result was as expected.
.TP
1
A check failed, a run crashed or exceeded a limit, or an expected violation did not occur.
.TP
2
A scenario, history, option or plugin was invalid.
.TP
3
The verdict is unknown: a check could not be decided, or runs are missing.
.TP
4
A result could not be written, or an internal error occurred.
.TP
130
The command was interrupted.
)";

}  // namespace

std::vector<ManPage> man_pages(const std::vector<CommandText>& commands) {
  std::vector<ManPage> pages;
  for (const CommandText& command : commands) {
    const bool whole = command.name == "seedbed";
    const std::string about = command.about.substr(0, command.about.find('\n'));
    std::string page =
        fmt::format(".TH \"{}\" 1 \"\" \"Seedbed {}\"\n", page_name(command), kVersion);
    page += fmt::format(".SH NAME\n{} \\- {}\n.SH SYNOPSIS\n{}", roff(page_name(command)),
                        roff(about), synopsis(command));
    const ManText& text = man_text(command.name);
    page += description_section(text);
    page += options_of(command, true) + options_of(command, false);
    page += whole ? commands_of(commands) : "";
    page += kExitStatus;
    page += examples_section(text);
    if (!whole) page += ".SH SEE ALSO\n.BR seedbed (1)\n";
    pages.push_back({page_name(command) + ".1", std::move(page)});
  }
  return pages;
}

}  // namespace seedbed::cli
