#include "tools/cli/debug/line_editor.h"

#include <dlfcn.h>
#include <fmt/format.h>

#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <memory>

#include "sim/host/interrupts.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// Debian's name of the library differs from that of its authors.
void* libedit_symbol(const char* name) {
  static void* const library = [] {
    std::setlocale(LC_CTYPE, "");  // It needs that for other characters than ASCII.
    void* const debian = dlopen("libedit.so.2", RTLD_NOW | RTLD_LOCAL);
    return debian != nullptr ? debian : dlopen("libedit.so.0", RTLD_NOW | RTLD_LOCAL);
  }();
  return library != nullptr ? dlsym(library, name) : nullptr;
}

/// libedit would print the prompt first, and lose a Ctrl-D that is typed before it has changed the
/// mode of the terminal.
void prepare_terminal_before_each_prompt() {
  auto* const hook = static_cast<int (**)()>(libedit_symbol("rl_pre_input_hook"));
  if (hook == nullptr) return;
  *hook = [] {
    const auto prepare = reinterpret_cast<void (*)(int)>(libedit_symbol("rl_prep_terminal"));
    if (prepare != nullptr) prepare(1);
    return 0;
  };
}

std::optional<std::string> read_line(const std::string& prompt) {
  const auto edit = reinterpret_cast<char* (*)(const char*)>(libedit_symbol("readline"));
  const auto remember = reinterpret_cast<int (*)(const char*)>(libedit_symbol("add_history"));
  if (edit == nullptr || remember == nullptr) {
    print_diagnostic("{}", prompt);
    std::string line;
    return std::getline(std::cin, line) ? std::optional(line) : std::nullopt;
  }
  prepare_terminal_before_each_prompt();
  const std::unique_ptr<char, void (*)(void*)> line(edit(prompt.c_str()), std::free);
  if (line == nullptr) return std::nullopt;
  if (*line != '\0') remember(line.get());
  return line.get();
}

}  // namespace

std::optional<std::string> read_edited_line(const std::string& prompt) {
  std::fflush(result_stream());
  std::optional<std::string> line = read_line(prompt);
  if (line) return line;
  print_diagnostic("\n");
  if (!host::interrupted()) return std::nullopt;
  std::cin.clear();
  std::clearerr(stdin);
  return "";
}

}  // namespace seedbed::cli
