// What the kernel reads in a file that it executes: a script's interpreter, or a program's loader.
#pragma once

#include <string>
#include <vector>

namespace seedbed::tracer {

inline constexpr int kMostInterpreters = 5;

/// Returns as much of a regular file as the kernel reads to recognize its format.
std::string head_of(const std::string& real);
/// Returns the interpreter and its optional argument, or nothing if this is not a script.
std::vector<std::string> interpreter_in(const std::string& head);

/// Returns the path of a dynamically linked ELF program's loader, or "".
std::string loader_of(const std::string& real);
/// Makes the kernel use another loader for this file. The kernel finds that path by its offset in
/// the file, and the program by its address, so the program still sees the old one.
void set_loader(const std::string& real, std::string loader);

}  // namespace seedbed::tracer
