#include "sim/programs/tracer/stacks/python_stack.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/tracer/ptrace/breakpoints.h"
#include "sim/programs/tracer/ptrace/memory.h"

namespace seedbed::tracer {

/// The offsets in CPython's structures, from its internal headers for x86-64.
struct PythonStacks::Layout {
  std::uint64_t version;
  std::uint64_t interpreters, threads, thread_id;
  std::uint64_t c_frame, frame;  // Without a C frame, the thread's state has the frame itself.
  std::uint64_t code, previous, owner;
  std::uint64_t first_line, instructions, characters;
};

namespace {

constexpr PythonStacks::Layout kPythonLayouts[] = {
    {0x030b, 40, 16, 152, 56, 8, 32, 48, 69, 72, 184, 48},
    {0x030c, 40, 72, 136, 56, 0, 0, 8, 70, 68, 192, 40},
    {0x030d, 632, 7344, 152, 0, 72, 0, 8, 70, 68, 200, 40}};
constexpr std::uint64_t kNextThread = 8, kInstruction = 56, kFileName = 112, kFunctionName = 120,
                        kLineTable = 136, kSizeOfObject = 16, kDataOfObject = 32;

/// Memory that cannot be read is zero.
template <class T = std::uint64_t>
T peek(pid_t thread, std::uint64_t address) {
  T value = 0;
  read_memory(thread, address, &value, sizeof value);
  return value;
}

/// Decodes the table of locations up to an instruction. Each entry begins with a byte that has its
/// highest bit set, followed by its form and its length.
std::int64_t lines_before(const std::vector<std::uint8_t>& table, std::int64_t instruction) {
  std::int64_t lines = 0;
  for (std::size_t i = 0; i < table.size() && instruction >= 0; ++i) {
    if (table[i] < 128) continue;
    instruction -= (table[i] & 7) + 1;
    const int form = table[i] >> 3 & 15;
    if (form == 11 || form == 12) lines += form - 10;
    if (form != 13 && form != 14) continue;
    std::int64_t number = 0;
    for (int shift = 0; ++i < table.size() && shift < 32; shift += 6) {
      number |= std::int64_t{table[i] & 63} << shift;
      if ((table[i] & 64) == 0) break;
    }
    lines += number % 2 == 0 ? number / 2 : -(number / 2);
  }
  return lines;
}

std::string text_of_frame(pid_t thread, const PythonStacks::Layout& at, std::uint64_t frame) {
  constexpr std::uint64_t kLongestTable = 1 << 16, kIsCompactAscii = 0x60;
  const std::uint64_t code = peek(thread, frame + at.code);
  const auto text = [&](std::uint64_t member) -> std::string {
    const std::uint64_t string = peek(thread, code + member);
    if ((peek(thread, string + kDataOfObject) & kIsCompactAscii) != kIsCompactAscii) return "?";
    std::string characters = read_terminated(thread, string + at.characters, 500);
    std::erase_if(characters, [](char c) { return c <= '#' || c == ',' || c == '\''; });
    return characters;
  };
  std::string file = text(kFileName);
  if (file.ends_with("/__init__.py")) file.erase(file.rfind('/'));
  const std::uint64_t bytes = peek(thread, code + kLineTable);
  std::vector<std::uint8_t> table(std::min(peek(thread, bytes + kSizeOfObject), kLongestTable));
  read_memory(thread, bytes + kDataOfObject, table.data(), table.size());
  const std::uint64_t offset = peek(thread, frame + kInstruction) - code - at.instructions;
  return fmt::format("{}:{}:{}", text(kFunctionName), file.substr(file.rfind('/') + 1),
                     peek<std::int32_t>(thread, code + at.first_line) +
                         lines_before(table, static_cast<std::int64_t>(offset) / 2));
}

}  // namespace

PythonStacks::PythonStacks(pid_t process, const LoadedFile& interpreter)
    : runtime_(interpreter.find("_PyRuntime")) {
  const std::uint64_t version = peek(process, interpreter.find("Py_Version")) >> 16;
  for (const Layout& layout : kPythonLayouts) {
    if (layout.version == version) layout_ = &layout;
  }
}

std::vector<std::string> PythonStacks::stack_of(pid_t thread, std::size_t most) const {
  constexpr int kMostThreads = 2'000, kOwnedByC = 3;
  if (layout_ == nullptr) return {};
  const Layout& at = *layout_;
  const std::uint64_t self = thread_pointer_of(thread);
  std::uint64_t state = peek(thread, peek(thread, runtime_ + at.interpreters) + at.threads);
  for (int i = 0; peek(thread, state + at.thread_id) != self; ++i) {
    if (state == 0 || i == kMostThreads) return {};
    state = peek(thread, state + kNextThread);
  }
  if (at.c_frame != 0) state = peek(thread, state + at.c_frame);
  std::vector<std::string> stack;
  for (std::uint64_t frame = peek(thread, state + at.frame); frame != 0 && most-- > 0;
       frame = peek(thread, frame + at.previous)) {
    if (peek<char>(thread, frame + at.owner) != kOwnedByC)
      stack.push_back(text_of_frame(thread, at, frame));
  }
  return stack;
}

}  // namespace seedbed::tracer
