#include "sim/programs/tracer/stacks/unwind_tables.h"

#include "sim/programs/os/libdw.h"

#if __has_include(<elfutils/libdw.h>)
#include <dwarf.h>
#include <elfutils/libdw.h>

#include <cstdlib>

#define SEEDBED_LIBDW(name) reinterpret_cast<decltype(&(name))>(dlsym(os::libdw(), #name))

namespace seedbed::tracer {

UnwindTables::UnwindTables(std::span<char> file) {
  if (os::libdw() == nullptr) return;
  SEEDBED_LIBDW(elf_version)(EV_CURRENT);
  Elf* const elf = SEEDBED_LIBDW(elf_memory)(file.data(), file.size());
  elf_.reset(elf, SEEDBED_LIBDW(elf_end));
  if (elf != nullptr)
    tables_.reset(SEEDBED_LIBDW(dwarf_getcfi_elf)(elf), SEEDBED_LIBDW(dwarf_cfi_end));
}

std::optional<FrameRule> UnwindTables::rule_at(std::uint64_t address) const {
  constexpr int kFramePointer = 6, kStackPointer = 7, kReturnAddress = 16;  // On x86-64.
  auto* const tables = static_cast<Dwarf_CFI*>(tables_.get());
  Dwarf_Frame* frame = nullptr;
  if (tables == nullptr || SEEDBED_LIBDW(dwarf_cfi_addrframe)(tables, address, &frame) != 0)
    return std::nullopt;
  const std::shared_ptr<void> owner(frame, std::free);

  const auto place_of = [&](int number) -> std::optional<std::uint64_t> {
    Dwarf_Op room[3], *steps = nullptr;
    std::size_t count = 0;
    SEEDBED_LIBDW(dwarf_frame_register)(frame, number, room, &steps, &count);
    if (count != 2 || steps[1].atom != DW_OP_plus_uconst) return std::nullopt;
    return steps[1].number;
  };
  Dwarf_Op* end = nullptr;
  std::size_t count = 0;
  SEEDBED_LIBDW(dwarf_frame_cfa)(frame, &end, &count);
  if (count != 1 || end->atom != DW_OP_bregx || !place_of(kReturnAddress)) return std::nullopt;
  if (end->number != kFramePointer && end->number != kStackPointer) return std::nullopt;
  return FrameRule{end->number == kFramePointer, end->number2, place_of(kFramePointer)};
}

/// Not every compiler writes the index of addresses, so this asks each unit.
std::string UnwindTables::line_at(std::uint64_t address) {
  if (!elf_) return "";
  if (!lines_) {
    lines_.reset(
        SEEDBED_LIBDW(dwarf_begin_elf)(static_cast<Elf*>(elf_.get()), DWARF_C_READ, nullptr),
        SEEDBED_LIBDW(dwarf_end));
  }
  Dwarf_CU* unit = nullptr;
  Dwarf_Die root = {};
  while (lines_ && SEEDBED_LIBDW(dwarf_get_units)(static_cast<Dwarf*>(lines_.get()), unit, &unit,
                                                  nullptr, nullptr, &root, nullptr) == 0) {
    if (SEEDBED_LIBDW(dwarf_haspc)(&root, address) != 1) continue;
    Dwarf_Line* const line = SEEDBED_LIBDW(dwarf_getsrc_die)(&root, address);
    const char* const file = SEEDBED_LIBDW(dwarf_linesrc)(line, nullptr, nullptr);
    int number = 0;
    if (file == nullptr || SEEDBED_LIBDW(dwarf_lineno)(line, &number) != 0) break;
    const std::string path = file;
    return path.substr(path.rfind('/') + 1) + ":" + std::to_string(number);
  }
  return "";
}

}  // namespace seedbed::tracer
#else
namespace seedbed::tracer {

UnwindTables::UnwindTables(std::span<char>) {}
std::optional<FrameRule> UnwindTables::rule_at(std::uint64_t) const { return std::nullopt; }
std::string UnwindTables::line_at(std::uint64_t) { return ""; }

}  // namespace seedbed::tracer
#endif
