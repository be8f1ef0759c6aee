// Go inlines its mutexes, so their functions are of no use as sites. This goes through all
// instructions instead, and looks for `lock cmpxchg`, `lock xadd` and certain calls.
#include "sim/programs/tracer/stacks/go_sites.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/base/os/errors.h"
#include "sim/programs/tracer/stacks/instruction_length.h"

namespace seedbed::tracer {

namespace {

constexpr std::pair<std::string_view, const char*> kCallees[] = {
    {"runtime.chansend1", "send"},
    {"runtime.selectnbsend", "send"},
    {"runtime.chanrecv1", "receive"},
    {"runtime.chanrecv2", "receive"},
    {"runtime.selectnbrecv", "receive"},
    {"runtime.selectgo", "select"},
    {"runtime.closechan", "close"},
    {"runtime.newproc", "go"},
    {"sync.(*", "sync"}};

bool is_atomic_instruction(std::string_view code) {
  if (!code.starts_with('\xf0')) return false;
  code.remove_prefix(code.size() > 1 && (code[1] & 0xf0) == 0x40 ? 2 : 1);
  return code.starts_with("\x0f\xb1") || code.starts_with("\x0f\xc1");
}

/// Returns 0 unless the code at this address begins with a direct call.
std::uint64_t callee_of(std::string_view code, std::uint64_t address) {
  std::int32_t distance = 0;
  if (!code.starts_with('\xe8') || code.size() <= sizeof distance) return 0;
  code.copy(reinterpret_cast<char*>(&distance), sizeof distance, 1);
  return address + 1 + sizeof distance + static_cast<std::uint64_t>(std::int64_t{distance});
}

/// The runtime's own synchronisation is of no interest, and would cost many traps.
bool is_of_runtime(std::string_view name) {
  constexpr std::string_view kPrefixes[] = {"runtime.",       "runtime/", "internal/runtime/",
                                            "internal/poll.", "syscall.", "sync.(*Pool",
                                            "sync.(*pool"};
  return std::ranges::any_of(kPrefixes, [&](auto prefix) { return name.starts_with(prefix); });
}

}  // namespace

std::map<std::uint64_t, std::string> go_sites_in(const Symbols& file) {
  const std::vector<Symbols::GoFunction> functions = file.go_functions();
  if (functions.empty()) {
    throw os::NotSimulated(
        "has Go code whose locks and channels Seedbed cannot observe, so `hold_threads` and "
        "`switch_threads` cannot hold it there; they need the table of functions of Go 1.18 or "
        "later");
  }
  std::map<std::uint64_t, const char*> callees;
  for (const Symbols::GoFunction& function : functions) {
    for (const auto& [name, kind] : kCallees) {
      if (name.ends_with('*') ? function.name.starts_with(name) && !is_of_runtime(function.name)
                              : function.name == name)
        callees[function.start] = kind;
    }
  }
  std::map<std::uint64_t, std::string> sites;
  for (const Symbols::GoFunction& function : functions) {
    if (is_of_runtime(function.name)) continue;
    std::string_view code = function.code;
    for (std::size_t length = 0; (length = instruction_length(code)) > 0;
         code.remove_prefix(length)) {
      const std::size_t offset = function.code.size() - code.size();
      const auto callee = callees.find(callee_of(code, function.start + offset));
      if (callee == callees.end() && !is_atomic_instruction(code)) continue;
      sites[function.start + offset] =
          fmt::format("{} in {}+{:#x}", callee == callees.end() ? "sync" : callee->second,
                      short_name_of_go_function(function.name), offset);
    }
  }
  return sites;
}

}  // namespace seedbed::tracer
