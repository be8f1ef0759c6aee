#include "sim/programs/tracer/ptrace/image.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <map>
#include <stdexcept>
#include <string_view>
#include <vector>

#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/injector.h"
#include "sim/programs/tracer/ptrace/layout.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/stubs.h"

namespace seedbed::tracer {

namespace {

/// Patches each of the vDSO's time functions with a jump to its stub.
void redirect_vdso(pid_t thread, std::uintptr_t at) {
  std::vector<char> image(4 * kPageSize);
  image.resize(read_memory(thread, at, image.data(), image.size()));
  const auto* header = reinterpret_cast<const Elf64_Ehdr*>(image.data());
  if (image.size() < sizeof *header) throw std::runtime_error("the vDSO cannot be read");
  const auto inside = [&](std::size_t offset, std::size_t size) {
    return offset + size <= image.size();
  };
  if (!inside(header->e_shoff, header->e_shnum * sizeof(Elf64_Shdr))) {
    throw std::runtime_error("the vDSO has no sections");
  }
  const auto* sections = reinterpret_cast<const Elf64_Shdr*>(image.data() + header->e_shoff);
  for (int s = 0; s < header->e_shnum; ++s) {
    if (sections[s].sh_type != SHT_DYNSYM) continue;
    const char* names = image.data() + sections[sections[s].sh_link].sh_offset;
    const auto* symbols = reinterpret_cast<const Elf64_Sym*>(image.data() + sections[s].sh_offset);
    for (std::size_t i = 0; i < sections[s].sh_size / sizeof *symbols; ++i) {
      for (const Stub& stub : stubs()) {
        if (stub.replaces != names + symbols[i].st_name) continue;
        const std::uint64_t target = kStubAddress + stub.offset;
        unsigned char jump[12] = {0x48, 0xb8, 0, 0, 0,    0,
                                  0,    0,    0, 0, 0xff, 0xe0};  // mov rax, target; jmp rax
        std::memcpy(jump + 2, &target, sizeof target);
        if (!force_memory(thread, at + symbols[i].st_value, jump, sizeof jump)) {
          throw std::runtime_error("the vDSO cannot be written");
        }
      }
    }
  }
}

/// Some virtual machines ignore the request to trap reads of the time stamp counter.
bool counter_can_be_trapped() {
  static const bool can = [] {
    const pid_t child = fork();
    if (child == 0) {
      prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
      signal(SIGSEGV, SIG_DFL);
      __builtin_ia32_rdtsc();
      _exit(0);
    }
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return WIFSIGNALED(status);
  }();
  return can;
}

/// Finds the reads of the counter in an executable, by the patterns of compilers, OpenSSL and Go.
const std::vector<std::size_t>& counter_reads(const std::string& program) {
  static std::map<std::string, std::vector<std::size_t>> known;
  const auto [at, is_new] = known.try_emplace(program);
  if (!is_new) return at->second;
  const int file = open(program.c_str(), O_RDONLY | O_CLOEXEC);
  struct stat status = {};
  if (file < 0 || fstat(file, &status) != 0 || status.st_size == 0) return at->second;
  const auto size = static_cast<std::size_t>(status.st_size);
  void* mapped = mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
  close(file);
  if (mapped == MAP_FAILED) return at->second;
  const std::string_view text(static_cast<const char*>(mapped), size);
  for (const std::string_view pattern :
       {std::string_view("\x0f\x31\x48\xc1\xe2\x20", 6),         // rdtsc; shl $32, %rdx
        std::string_view("\x0f\x01\xf9\x48\xc1\xe2\x20", 7),     // rdtscp; shl
        std::string_view("\x0f\xae\xe8\x0f\x31\xeb\xe9", 7)}) {  // lfence; rdtsc; jmp: Go
    for (std::size_t i = text.find(pattern); i != text.npos; i = text.find(pattern, i + 1)) {
      at->second.push_back(pattern[1] == '\xae' ? i + 3 : i);
    }
  }
  munmap(mapped, size);
  return at->second;
}

/// Replaces each read of the counter with an invalid instruction, which traps.
void hide_counter(pid_t thread) {
  char name[4096];
  const ssize_t n =
      readlink(("/proc/" + std::to_string(thread) + "/exe").c_str(), name, sizeof name);
  if (n <= 0) return;
  const std::string program(name, static_cast<std::size_t>(n));
  const std::vector<std::size_t>& reads = counter_reads(program);
  if (reads.empty()) return;
  std::ifstream maps("/proc/" + std::to_string(thread) + "/maps");
  for (std::string line; std::getline(maps, line);) {
    unsigned long from = 0, to = 0, offset = 0;
    char rights[5] = {};
    if (std::sscanf(line.c_str(), "%lx-%lx %4s %lx", &from, &to, rights, &offset) != 4) continue;
    if (rights[2] != 'x' || !line.ends_with(program)) continue;
    for (const std::size_t read : reads) {
      if (read < offset || read - offset >= to - from) continue;
      const std::uintptr_t at = from + read - offset;
      unsigned char code[3] = {};
      read_memory(thread, at, code, sizeof code);
      const bool with_cpu = code[1] == 0x01;  // rdtscp has three bytes
      const unsigned char invalid[2] = {0x0f, with_cpu ? kHiddenRdtscp : kHiddenRdtsc};
      force_memory(thread, at, invalid, sizeof invalid);
    }
  }
}

}  // namespace

namespace {

/// Maps the clock page and the stubs into the process.
void map_pages(pid_t thread, Injector& injector, const std::string& clock_file) {
  const std::uintptr_t name = injector.registers.rsp - 8192;
  write_memory(thread, name, clock_file.c_str(), clock_file.size() + 1);
  const long file = injector.call(SYS_openat, static_cast<std::uint64_t>(AT_FDCWD), name, O_RDWR);
  const std::string nothing(clock_file.size(), '\0');  // The name differs between runs.
  write_memory(thread, name, nothing.data(), nothing.size());
  if (file < 0) {
    throw std::runtime_error("the clock page cannot be opened: " +
                             std::string(strerror(static_cast<int>(-file))));
  }
  const long page =
      injector.call(SYS_mmap, kPageAddress, kSharedSize, PROT_READ | PROT_WRITE,
                    MAP_SHARED | MAP_FIXED_NOREPLACE, static_cast<std::uint64_t>(file), 0);
  injector.call(SYS_close, static_cast<std::uint64_t>(file));
  const long code = injector.call(SYS_mmap, kStubAddress, kPageSize, PROT_READ | PROT_EXEC,
                                  MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, ~0ULL, 0);
  if (page != static_cast<long>(kPageAddress) || code != static_cast<long>(kStubAddress)) {
    throw std::runtime_error("the clock page cannot be mapped");
  }
  const auto stubs = stub_code();
  const unsigned char syscall[2] = {0x0f, 0x05};
  if (!force_memory(thread, kStubAddress, stubs.data(), stubs.size()) ||
      !force_memory(thread, kSyscallAddress, syscall, sizeof syscall)) {
    throw std::runtime_error("the stubs cannot be written");
  }
}

}  // namespace

void prepare_image(pid_t thread, const std::string& clock_file, const Machine& machine,
                   std::span<const std::uint8_t, 16> random, bool is_sanitized) {
  Layout layout;
  {
    Injector injector(thread);
    map_pages(thread, injector, clock_file);
    injector.call(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
    injector.use(kSyscallAddress);
    layout = fix_addresses(thread, injector, machine, is_sanitized);
  }
  if (!counter_can_be_trapped()) hide_counter(thread);
  if (layout.vdso != 0) redirect_vdso(thread, layout.vdso);
  if (layout.random != 0) write_memory(thread, layout.random, random.data(), random.size());
}

}  // namespace seedbed::tracer
