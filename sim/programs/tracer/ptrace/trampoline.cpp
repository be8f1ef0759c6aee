#include "sim/programs/tracer/ptrace/trampoline.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/base/assert.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/registers.h"
#include "sim/programs/tracer/ptrace/shortcut_page.h"

extern "C" void seedbed_shortcut_entry();
// The linker defines the bounds of its section.
extern "C" const char shortcuts_begin[] __asm__("__start_seedbed_shortcuts");
extern "C" const char shortcuts_end[] __asm__("__stop_seedbed_shortcuts");

namespace seedbed::tracer::shortcuts {

namespace {

using namespace std::string_view_literals;

constexpr std::string_view kJump = "\xe9", kLoadAddress = "\x48\x8d\x0d";  // lea N(%rip), %rcx

/// Instructions that precede a `syscall`. No other code jumps into their first five bytes.
struct Prologue {
  std::string_view code;         // A question mark matches any byte.
  std::size_t displacement = 0;  // The offset of an operand that is relative to rip, if any.
  std::size_t branch = 0;        // The offset of the operand of a short branch, if any.
};
constexpr Prologue kPrologues[] = {
    {"\xb8??\0\0"sv},                                        // mov $NUMBER, %eax
    {"\x4c\x8b\x4c\x24\x08"},                                // The end of the function syscall()
    {"\x80\x3d????\0\x74?\x31\xc0"sv, 2, 8},                 // read() with a single thread
    {"\x41\x89\xc0\x8b\x7c\x24\x08\x31\xc0"},                // read() with several threads
    {"\xb8\x01\x01\0\0\x48\x89\xfe\xbf\x9c\xff\xff\xff"sv},  // The library's own open()
};

const Prologue* prologue_at_end(std::string_view code, long number) {
  for (const Prologue& known : kPrologues) {
    const std::size_t start = code.size() - known.code.size();
    const auto matches = [](char wanted, char found) { return wanted == '?' || wanted == found; };
    if (!std::ranges::equal(known.code, code.substr(start), matches)) continue;
    if (code[start] != '\xb8') return &known;
    // After this prefix, the same bytes would load another register.
    if (code[start - 1] != '\x41' && std::memcmp(&code[start + 1], &number, 4) == 0) return &known;
  }
  return nullptr;
}

/// Appends an instruction with a relative operand to code that will lie at `base`.
void append_relative(std::string& code, std::uint64_t base, std::string_view operation,
                     std::uint64_t target) {
  code += operation;
  const auto distance = static_cast<std::uint32_t>(target - (base + code.size() + 4));
  code.append(reinterpret_cast<const char*>(&distance), sizeof distance);
}

/// `code` is the prologue as it was found at `from`.
std::string trampoline_for(std::string code, const Prologue& prologue, std::uint64_t from,
                           std::uint64_t to) {
  const auto entry = reinterpret_cast<const char*>(&seedbed_shortcut_entry) - shortcuts_begin;
  append_relative(code, to, kLoadAddress, from + code.size());
  append_relative(code, to, kJump, kCodeAddress + static_cast<std::uint64_t>(entry));
  if (prologue.displacement != 0) {
    std::uint32_t distance = 0;
    std::memcpy(&distance, &code[prologue.displacement], sizeof distance);
    distance += static_cast<std::uint32_t>(from - to);
    std::memcpy(&code[prologue.displacement], &distance, sizeof distance);
  }
  if (const std::size_t at = prologue.branch; at != 0) {
    const char distance = std::exchange(code[at], static_cast<char>(code.size() - at - 1));
    append_relative(code, to, kJump, from + at + 1 + static_cast<std::uint64_t>(distance));
  }
  SEEDBED_ASSERT(code.size() <= kTrampolineSize, "a trampoline fits into its slot");
  return code;
}

}  // namespace

std::string_view shortcut_code() { return {shortcuts_begin, shortcuts_end}; }

void redirect_call(const Tracee& thread, long number,
                   const std::function<std::uint64_t()>& allocate) {
  const std::uint64_t site = thread.frame_of_call().next_instruction - kSyscallInstructionSize;
  std::string code(kTrampolineSize, '\0');
  read_memory(thread.id(), site - code.size(), code.data(), code.size());
  const Prologue* const prologue = prologue_at_end(code, number);
  const std::uint64_t slot = prologue != nullptr ? allocate() : 0;
  if (slot == 0) return;
  const std::uint64_t start = site - prologue->code.size();
  code = trampoline_for(code.substr(code.size() - prologue->code.size()), *prologue, start, slot);
  std::string jump;
  append_relative(jump, start, kJump, slot);
  if (force_memory(thread.id(), slot, code.data(), code.size()))
    force_memory(thread.id(), start, jump.data(), jump.size());
}

}  // namespace seedbed::tracer::shortcuts
