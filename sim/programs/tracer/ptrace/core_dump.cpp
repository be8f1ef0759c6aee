#include "sim/programs/tracer/ptrace/core_dump.h"

#include <elf.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/procfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>
#include <sstream>

#include "sim/base/os/descriptor.h"
#include "sim/base/os/errors.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/registers.h"

namespace seedbed::tracer {

namespace {

constexpr std::uint64_t kCorePage = 4096;

template <class T>
std::string raw_bytes(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::string core_note(std::uint32_t type, std::string contents) {
  const Elf64_Nhdr header = {sizeof "CORE", static_cast<std::uint32_t>(contents.size()), type};
  contents.resize((contents.size() + 3) / 4 * 4);
  return raw_bytes(header) + std::string("CORE\0\0\0\0", 8) + contents;
}

/// The ids are the real ones, because the C library keeps those in its threads and mutexes.
std::string thread_notes(pid_t thread, int signal) {
  elf_prstatus status = {};
  status.pr_pid = thread;
  status.pr_cursig = static_cast<short>(signal);
  const Registers registers = get_registers(thread);
  std::memcpy(&status.pr_reg, &registers, sizeof registers);
  user_fpregs_struct floats = {};
  ptrace(PTRACE_GETFPREGS, thread, nullptr, &floats);
  return core_note(NT_PRSTATUS, raw_bytes(status)) + core_note(NT_FPREGSET, raw_bytes(floats));
}

std::string mapped_files_note(const std::vector<MemoryRegion>& regions) {
  std::string ranges, names;
  std::uint64_t count = 0;
  for (const MemoryRegion& region : regions) {
    if (region.file.empty()) continue;
    ++count;
    ranges +=
        raw_bytes(region.start) + raw_bytes(region.end) + raw_bytes(region.offset / kCorePage);
    names += region.file + '\0';
  }
  return core_note(NT_FILE, raw_bytes(count) + raw_bytes(kCorePage) + ranges + names);
}

std::string core_notes(const CoreContents& contents) {
  const pid_t first = contents.threads.front();
  elf_prpsinfo process = {};
  process.pr_pid = first;
  contents.command.copy(process.pr_psargs, sizeof process.pr_psargs - 1);
  std::ifstream name(fmt::format("/proc/{}/comm", first));
  name.get(process.pr_fname, sizeof process.pr_fname);
  std::ifstream auxiliary(fmt::format("/proc/{}/auxv", first), std::ios::binary);
  std::string notes = core_note(NT_PRPSINFO, raw_bytes(process)) +
                      core_note(NT_AUXV, {std::istreambuf_iterator<char>(auxiliary), {}}) +
                      mapped_files_note(contents.regions);
  for (const pid_t thread : contents.threads) {
    notes += thread_notes(thread, contents.signal.si_signo);
    if (thread == first && contents.signal.si_signo != 0)
      notes += core_note(NT_SIGINFO, raw_bytes(contents.signal));
  }
  return notes;
}

/// The padding of the identification marks the file as one that Seedbed may overwrite.
std::string core_header(std::size_t segments) {
  Elf64_Ehdr header = {
      .e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
      .e_type = ET_CORE,
      .e_machine = EM_X86_64,
      .e_version = EV_CURRENT,
      .e_phoff = sizeof(Elf64_Ehdr),
      .e_ehsize = sizeof(Elf64_Ehdr),
      .e_phentsize = sizeof(Elf64_Phdr),
      .e_phnum = static_cast<Elf64_Half>(segments)};
  std::ranges::copy(std::string_view("seedbed"), header.e_ident + EI_PAD);
  return raw_bytes(header);
}

/// Pages that are empty or unreadable become holes of the file.
bool copy_region(pid_t thread, const MemoryRegion& region, int file, std::uint64_t at) {
  std::string chunk(16 * kCorePage, '\0');
  for (std::uint64_t done = 0; done < region.end - region.start;) {
    const std::size_t wanted = std::min(chunk.size(), region.end - region.start - done);
    const std::size_t got = read_memory(thread, region.start + done, chunk.data(), wanted);
    const bool is_empty = chunk.find_first_not_of('\0') >= got;
    if (!is_empty && pwrite(file, chunk.data(), got, static_cast<off_t>(at + done)) != ssize_t(got))
      return false;
    done += got > 0 ? got : wanted;
  }
  return true;
}

}  // namespace

std::vector<MemoryRegion> regions_of(pid_t thread) {
  constexpr std::uint64_t kLargest = std::uint64_t{16} << 30;  // A sanitizer reserves terabytes.
  std::vector<MemoryRegion> regions;
  std::ifstream maps(fmt::format("/proc/{}/smaps", thread));
  bool may_have_contents = false;
  for (std::string line; std::getline(maps, line);) {
    std::istringstream words(line);
    if (line.starts_with("Rss:") || line.starts_with("Swap:")) {
      regions.back().has_contents |= may_have_contents && !line.ends_with(" 0 kB");
    } else if (line.find('-') < line.find(' ')) {
      MemoryRegion& region = regions.emplace_back();
      std::string access, device, inode;
      char dash = 0;
      words >> std::hex >> region.start >> dash >> region.end >> access >> region.offset;
      std::getline(words >> device >> inode >> std::ws, region.file);
      region.is_writable = access[1] == 'w', region.is_code = access[2] == 'x';
      may_have_contents = access[0] == 'r' && region.end - region.start <= kLargest;
      region.has_contents = may_have_contents && region.is_writable && inode != "0";
    }
  }
  return regions;
}

void write_core_dump(const CoreContents& contents, const std::string& path) {
  const std::string notes = core_notes(contents);
  const std::size_t segments = contents.regions.size() + 1;
  const std::uint64_t notes_at = sizeof(Elf64_Ehdr) + segments * sizeof(Elf64_Phdr);
  std::string head =
      core_header(segments) +
      raw_bytes(Elf64_Phdr{.p_type = PT_NOTE, .p_offset = notes_at, .p_filesz = notes.size()});
  const os::Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  bool is_written = *file >= 0;
  std::uint64_t at = (notes_at + notes.size() + kCorePage - 1) / kCorePage * kCorePage;
  for (const MemoryRegion& region : contents.regions) {
    const std::uint64_t size = region.end - region.start;
    const int flags = PF_R | (region.is_writable ? PF_W : 0) | (region.is_code ? PF_X : 0);
    head += raw_bytes(Elf64_Phdr{.p_type = PT_LOAD,
                                 .p_flags = static_cast<Elf64_Word>(flags),
                                 .p_offset = at,
                                 .p_vaddr = region.start,
                                 .p_filesz = region.has_contents ? size : 0,
                                 .p_memsz = size,
                                 .p_align = kCorePage});
    if (!region.has_contents) continue;
    is_written = is_written && copy_region(contents.threads.front(), region, *file, at);
    at += size;
  }
  head += notes;
  is_written = is_written && pwrite(*file, head.data(), head.size(), 0) == std::ssize(head) &&
               ftruncate(*file, static_cast<off_t>(at)) == 0;
  if (!is_written) throw os::ProgramFailed(fmt::format("{}: {}", path, std::strerror(errno)));
}

}  // namespace seedbed::tracer
