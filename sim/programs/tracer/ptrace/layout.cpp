#include "sim/programs/tracer/ptrace/layout.h"

#include <elf.h>
#include <linux/prctl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <algorithm>
#include <bit>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/sanitizers.h"

namespace seedbed::tracer {

namespace {

constexpr std::uintptr_t kStackTop = kReservedFrom - kPageSize;
constexpr std::uintptr_t kVdso = kStackTop - kStackSize - (1 << 20);
constexpr std::uintptr_t kLoader = kVdso - (16 << 20);
constexpr std::uintptr_t kProgram = 0x555555554000;  // Its address without ASLR.

struct Area {
  std::uintptr_t from = 0, to = 0;
  std::string name;
  bool is_executable = false;
};

std::vector<Area> areas(pid_t thread) {
  std::vector<Area> found;
  std::ifstream maps("/proc/" + std::to_string(thread) + "/maps");
  for (std::string line; std::getline(maps, line);) {
    Area area;
    int name = 0;
    char rights[5] = {};
    std::sscanf(line.c_str(), "%lx-%lx %4s %*s %*s %*s %n", &area.from, &area.to, rights, &name);
    area.is_executable = rights[2] == 'x';
    if (name != 0) area.name = line.substr(static_cast<std::size_t>(name));
    found.push_back(std::move(area));
  }
  return found;
}

/// Moves a file's mappings and the adjacent zero-filled ones to start at `to`. Returns the offset.
std::uintptr_t move(Injector& injector, const std::vector<Area>& all, const std::string& name,
                    std::uintptr_t to, std::uintptr_t& end) {
  const auto first =
      std::find_if(all.begin(), all.end(), [&](const Area& a) { return a.name == name; });
  if (first == all.end()) return 0;
  const std::uintptr_t delta = to - first->from;
  end = first->from;
  for (auto area = first; area != all.end(); ++area) {
    if (area->name != name && !(area->name.empty() && area->from == end)) continue;
    const std::uintptr_t size = area->to - area->from, target = area->from + delta;
    const long at =
        injector.call(SYS_mremap, area->from, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, target);
    if (at != static_cast<long>(target))
      throw std::runtime_error("cannot move " + name + ": " + strerror(static_cast<int>(-at)));
    end = area->to;
  }
  end += delta;
  return delta;
}

/// A new stack with the arguments, the environment and the auxiliary vector of the old one.
class Stack {
 public:
  std::uintptr_t add(const void* bytes, std::size_t size) {
    top_ -= size;
    data_.insert(data_.begin(), static_cast<const char*>(bytes),
                 static_cast<const char*>(bytes) + size);
    return top_;
  }
  std::uintptr_t add(const std::string& text) { return add(text.c_str(), text.size() + 1); }
  /// Adds texts in ascending order, on which programs that set their process title rely.
  std::vector<std::uint64_t> add_all(const std::vector<std::string>& texts) {
    std::vector<std::uint64_t> addresses(texts.size());
    for (std::size_t i = texts.size(); i-- > 0;) addresses[i] = add(texts[i]);
    return addresses;
  }
  void align(std::size_t more) {
    const std::string gap((top_ - more) % 16, '\0');
    add(gap.data(), gap.size());
  }
  std::uintptr_t top() const { return top_; }
  const std::vector<char>& data() const { return data_; }

 private:
  std::uintptr_t top_ = kStackTop;
  std::vector<char> data_;
};

/// Moves a newly loaded program to its fixed addresses.
class Mover {
 public:
  Mover(pid_t thread, Injector& injector, const Machine& machine)
      : thread_(thread), injector_(injector), machine_(machine) {}

  Layout run(bool is_sanitized) {
    move_files();
    read_stack();
    if (is_sanitized) add_sanitizer_options(environment_);
    write_stack();
    tell_kernel();
    reserve_upper_range();
    const bool in_loader = injector_.registers.rip > kReservedFrom && loader_by_ != 0;
    injector_.registers.rsp = pointer_;
    injector_.registers.rip += in_loader ? loader_by_ : by_;
    return layout_;
  }

 private:
  /// Moves the program, if it is position-independent, and its loader, the only other file so far.
  void move_files() {
    const std::vector<Area> before = areas(thread_);
    char path[4096];
    const ssize_t n =
        readlink(("/proc/" + std::to_string(thread_) + "/exe").c_str(), path, sizeof path);
    const std::string program(path, static_cast<std::size_t>(std::max<ssize_t>(n, 0)));
    std::string loader;
    for (const Area& area : before) {
      if (area.name == "[stack]" && area.is_executable) stack_rights_ |= PROT_EXEC;
      if (area.name == program) {
        end_ = std::max(end_, area.to);
      } else if (area.name.starts_with('/') && area.from > kReservedFrom) {
        loader = area.name;
      }
    }
    const auto first = std::find_if(before.begin(), before.end(),
                                    [&](const Area& a) { return a.name == program; });
    if (first == before.end()) {
      throw std::runtime_error("cannot find " + program + " in its memory map");
    }
    constexpr std::uintptr_t kFixed = 0x500000000000;  // Lower mappings are not relocatable.
    if (first->from > kFixed) {
      // The old and the new place may overlap, or be the same on a host without ASLR.
      constexpr std::uintptr_t kDetour = 0x400000000000;
      const bool overlaps = first->from < kProgram + (std::uintptr_t{4} << 30);
      if (overlaps) by_ = move(injector_, before, program, kDetour, end_);
      by_ += move(injector_, overlaps ? areas(thread_) : before, program, kProgram, end_);
    }
    begin_ = first->from + by_;
    std::uintptr_t loader_end = 0;
    if (!loader.empty()) loader_by_ = move(injector_, before, loader, kLoader, loader_end);
    for (const Area& area : before) {
      if (area.name != "[vdso]") continue;
      const std::uintptr_t size = area.to - area.from;
      const long at =
          injector_.call(SYS_mremap, area.from, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, kVdso);
      // Newer kernels may seal it.
      layout_.vdso = at == static_cast<long>(kVdso) ? kVdso : area.from;
    }
  }

  std::string text(std::uintptr_t from) const {
    const std::string text = read_terminated(thread_, from, 128 << 10);
    return text.substr(0, text.find('\0'));
  }

  void read_stack() {
    std::uintptr_t at = injector_.registers.rsp;
    const auto next = [&] {
      std::uint64_t value = 0;
      read_memory(thread_, at, &value, sizeof value);
      at += 8;
      return value;
    };
    next();  // Skip argc.
    for (std::uint64_t p = 0; (p = next()) != 0;) arguments_.push_back(text(p));
    for (std::uint64_t p = 0; (p = next()) != 0;) environment_.push_back(text(p));
    do {
      auxiliary_.push_back({next(), {0}});
      auxiliary_.back().a_un.a_val = next();
    } while (auxiliary_.back().a_type != AT_NULL);
  }

  void correct(Elf64_auxv_t& entry) {
    std::uint64_t& value = entry.a_un.a_val;
    switch (entry.a_type) {
      case AT_PHDR:
      case AT_ENTRY: value += by_; break;
      case AT_BASE: value += value == 0 ? 0 : loader_by_; break;
      case AT_SYSINFO_EHDR: value = layout_.vdso; break;
      case AT_UID:
      case AT_EUID:
      case AT_GID:
      case AT_EGID: value = kUser; break;
      case AT_EXECFN: {
        const std::string real = text(value);
        std::replace(arguments_.begin(), arguments_.end(), real, machine_.seen(real));
        value = stack_.add(machine_.seen(real));
        break;
      }
      case AT_PLATFORM:
      case AT_BASE_PLATFORM: value = stack_.add(text(value)); break;
      case AT_RANDOM: {
        const char zeros[16] = {};
        value = layout_.random = stack_.add(zeros, sizeof zeros);
        break;
      }
      default: break;
    }
  }

  void write_stack() {
    for (Elf64_auxv_t& entry : auxiliary_) correct(entry);
    std::vector<std::uint64_t> words = {arguments_.size()};
    texts_end_ = stack_.top();
    const std::vector<std::uint64_t> variables = stack_.add_all(environment_);
    environment_start_ = stack_.top();
    for (const std::uint64_t at : stack_.add_all(arguments_)) words.push_back(at);
    arguments_start_ = stack_.top();
    words.push_back(0);
    words.insert(words.end(), variables.begin(), variables.end());
    words.push_back(0);
    for (const Elf64_auxv_t& entry : auxiliary_) {
      words.push_back(entry.a_type);
      words.push_back(entry.a_un.a_val);
    }
    stack_.align(words.size() * 8);
    pointer_ = stack_.add(words.data(), words.size() * 8);
    const long mapped = injector_.call(
        SYS_mmap, kStackTop - kStackSize, kStackSize, stack_rights_,
        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_GROWSDOWN | MAP_FIXED_NOREPLACE, ~0ULL,
        0);
    if (mapped != static_cast<long>(kStackTop - kStackSize)) {
      throw std::runtime_error("cannot allocate the stack");
    }
    write_memory(thread_, pointer_, stack_.data().data(), stack_.data().size());
  }

  /// The kernel needs the new layout to grow the heap and to show the arguments in ps.
  void tell_kernel() {
    struct prctl_mm_map map = {};
    map.start_code = begin_, map.end_code = end_;
    map.start_data = map.start_code, map.end_data = end_;
    map.start_brk = map.brk = (end_ + (2 << 20)) & ~std::uintptr_t{(1 << 20) - 1};
    map.start_stack = pointer_;
    map.arg_start = arguments_start_, map.arg_end = environment_start_;
    map.env_start = environment_start_, map.env_end = texts_end_;
    map.exe_fd = ~0U;
    const std::uintptr_t scratch = kStackTop - kStackSize;
    const std::size_t size = auxiliary_.size() * sizeof auxiliary_[0];
    write_memory(thread_, scratch + sizeof map, auxiliary_.data(), size);
    map.auxv = std::bit_cast<__u64*>(scratch + sizeof map);
    map.auxv_size = static_cast<__u32>(size);
    write_memory(thread_, scratch, &map, sizeof map);
    const long told = injector_.call(SYS_prctl, PR_SET_MM, PR_SET_MM_MAP, scratch, sizeof map);
    if (told != 0) {
      throw std::runtime_error("cannot pin the heap address: " +
                               std::string(strerror(static_cast<int>(-told))));
    }
    const std::vector<char> zeros(sizeof map + size);
    write_memory(thread_, scratch, zeros.data(), zeros.size());
  }

  /// Fills every gap that the kernel would otherwise use first.
  void reserve_upper_range() {
    std::uintptr_t from = kReservedFrom;
    std::vector<Area> all = areas(thread_);
    std::erase_if(all,
                  [](const Area& a) { return a.to <= kReservedFrom || a.from >= kReservedTo; });
    all.push_back({kReservedTo, kReservedTo, ""});
    for (const Area& area : all) {
      if (area.from > from) {
        const long reserved = injector_.call(
            SYS_mmap, from, area.from - from, PROT_NONE,
            MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED_NOREPLACE, ~0ULL, 0);
        if (reserved < 0) {
          throw std::runtime_error(
              "cannot pin the program's addresses; check whether the address space is limited "
              "(ulimit -v)");
        }
      }
      from = area.to;
    }
  }

  pid_t thread_;
  Injector& injector_;
  const Machine& machine_;
  Layout layout_;
  std::uintptr_t by_ = 0;  // The offset by which the program moved.
  std::uintptr_t loader_by_ = 0;
  std::uintptr_t begin_ = 0;  // The program's start address.
  std::uintptr_t end_ = 0;
  std::vector<std::string> arguments_;
  std::vector<std::string> environment_;
  std::vector<Elf64_auxv_t> auxiliary_;
  Stack stack_;
  std::uint64_t stack_rights_ = PROT_READ | PROT_WRITE;
  std::uintptr_t pointer_ = 0;
  std::uintptr_t arguments_start_ = 0;
  std::uintptr_t environment_start_ = 0;
  std::uintptr_t texts_end_ = 0;
};

}  // namespace

Layout fix_addresses(pid_t thread, Injector& injector, const Machine& machine, bool is_sanitized) {
  return Mover(thread, injector, machine).run(is_sanitized);
}

}  // namespace seedbed::tracer
