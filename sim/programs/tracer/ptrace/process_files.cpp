#include "sim/programs/tracer/ptrace/process_files.h"

#include <elf.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

namespace seedbed::tracer {

namespace {

/// A small file in /proc with lines of the form "name: number".
class ProcFields {
 public:
  explicit ProcFields(const std::string& path) {
    const os::Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    text_[std::max<ssize_t>(0, read(*file, text_, sizeof text_ - 1))] = '\0';
  }
  std::uint64_t operator()(const char* name, int base) const {
    const char* const at = std::strstr(text_, name);
    return at == nullptr ? 0 : std::strtoull(at + std::strlen(name), nullptr, base);
  }

 private:
  char text_[4096];
};

}  // namespace

std::string link_of(const std::string& path) {
  char text[4096];
  const ssize_t n = readlink(path.c_str(), text, sizeof text);
  return n < 0 ? std::string() : std::string(text, static_cast<std::size_t>(n));
}

std::string link_of(pid_t process, int file) {
  return link_of(fmt::format("/proc/{}/fd/{}", process, file));
}

FileInfo info_of(pid_t process, int file) {
  const ProcFields field(fmt::format("/proc/{}/fdinfo/{}", process, file));
  FileInfo info = {field("pos:", 10), static_cast<int>(field("flags:", 8)), field("\nino:", 10)};
  if (struct stat status = {}; info.inode == 0) {  // Linux reports it only since 5.14.
    stat(fmt::format("/proc/{}/fd/{}", process, file).c_str(), &status);
    info.inode = status.st_ino;
  }
  return info;
}

os::Descriptor borrow_file(pid_t process, int file) {
  const os::Descriptor there(static_cast<int>(syscall(SYS_pidfd_open, process, 0)));
  return os::Descriptor(there ? static_cast<int>(syscall(SYS_pidfd_getfd, *there, file, 0)) : -1);
}

std::optional<pid_t> process_of_pidfd(pid_t process, int file) {
  std::ifstream lines(fmt::format("/proc/{}/fdinfo/{}", process, file));
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("Pid:")) return std::stoi(line.substr(4));
  }
  return std::nullopt;
}

bool has_socket(pid_t process, std::uint64_t inode) {
  const std::string name = fmt::format("socket:[{}]", inode);
  std::error_code gone;
  for (const auto& file :
       std::filesystem::directory_iterator(fmt::format("/proc/{}/fd", process), gone)) {
    if (link_of(file.path()) == name) return true;
  }
  return false;
}

SignalSets signals_of(pid_t thread) {
  const ProcFields field(fmt::format("/proc/{}/status", thread));
  return {field("SigPnd:", 16) | field("ShdPnd:", 16), field("SigBlk:", 16), field("SigIgn:", 16),
          field("SigCgt:", 16)};
}

namespace {

/// Reads a line of /proc/PID/maps.
Mapping mapping_in(const std::string& line) {
  unsigned long from = 0, to = 0, offset = 0, inode = 0;
  char rights[5] = {};
  int name = 0;
  std::sscanf(line.c_str(), "%lx-%lx %4s %lx %*s %lu %n", &from, &to, rights, &offset, &inode,
              &name);
  return {inode,
          offset,
          rights[3] == 's',
          line.substr(static_cast<std::size_t>(name)),
          rights[1] == 'w',
          {from, to}};
}

}  // namespace

Mapping mapping_at(pid_t process, std::uint64_t address) {
  std::ifstream maps(fmt::format("/proc/{}/maps", process));
  for (std::string line; std::getline(maps, line);) {
    Mapping mapping = mapping_in(line);
    if (address < mapping.addresses.from || address >= mapping.addresses.to) continue;
    mapping.offset += address - mapping.addresses.from;
    return mapping;
  }
  return {};
}

bool may_write_file_at(pid_t process, std::uint64_t address) {
  std::ifstream maps(fmt::format("/proc/{}/smaps", process));
  bool is_there = false;
  for (std::string line; std::getline(maps, line);) {
    if (unsigned long from = 0, to = 0; std::sscanf(line.c_str(), "%lx-%lx", &from, &to) == 2)
      is_there = from <= address && address < to;
    if (is_there && line.starts_with("VmFlags:")) return line.contains(" sh");
  }
  return true;
}

std::vector<Mapping> writable_mappings(pid_t process) {
  std::vector<Mapping> mappings;
  std::ifstream maps(fmt::format("/proc/{}/maps", process));
  for (std::string line; std::getline(maps, line);) {
    if (Mapping mapping = mapping_in(line); mapping.shared && mapping.is_writable)
      mappings.push_back(std::move(mapping));
  }
  return mappings;
}

char state_letter(pid_t thread) {
  std::ifstream file(fmt::format("/proc/{}/stat", thread));
  std::string stat;
  std::getline(file, stat, '\0');
  const std::size_t end_of_name = stat.rfind(") ");
  return end_of_name == stat.npos ? 'X' : stat[end_of_name + 2];
}

long sleeping_call(pid_t thread) {
  if (state_letter(thread) != 'S') return -1;
  long call = -1;
  return std::ifstream(fmt::format("/proc/{}/syscall", thread)) >> call ? call : -1;
}

std::int64_t family_cpu_time(pid_t process) {
  std::ifstream file(fmt::format("/proc/{}/stat", process));
  const std::string stat((std::istreambuf_iterator<char>(file)), {});
  std::istringstream fields(stat.substr(stat.rfind(')') + 1));
  // proc(5) numbers the fields from 1; the name is 2, and utime, stime, cutime, cstime are 14
  // to 17.
  std::int64_t ticks = 0;
  std::string field;
  for (int number = 3; number <= 17 && fields >> field; ++number) {
    if (number >= 14) ticks += std::stoll(field);
  }
  return ticks * (os::kSecond / sysconf(_SC_CLK_TCK));
}

std::uint64_t peak_resident_bytes(pid_t thread) {
  return ProcFields(fmt::format("/proc/{}/status", thread))("\nVmHWM:", 10) << 10;
}

std::string section_names(pid_t process) {
  const os::Descriptor file(
      open(fmt::format("/proc/{}/exe", process).c_str(), O_RDONLY | O_CLOEXEC));
  Elf64_Ehdr header = {};
  Elf64_Shdr names = {};
  if (pread(*file, &header, sizeof header, 0) <= 0 || header.e_shnum == 0) return "";
  const auto at = static_cast<off_t>(header.e_shoff + header.e_shstrndx * sizeof names);
  if (pread(*file, &names, sizeof names, at) <= 0) return "";
  const std::uint64_t size = std::min<std::uint64_t>(names.sh_size, 4096);
  return os::read_at(*file, names.sh_offset, size);
}

std::string section_contents(pid_t process, const std::string& name) {
  constexpr std::uint64_t kLargestSection = 256 << 20;
  const std::string names = section_names(process);
  const os::Descriptor file(
      open(fmt::format("/proc/{}/exe", process).c_str(), O_RDONLY | O_CLOEXEC));
  Elf64_Ehdr header = {};
  if (pread(*file, &header, sizeof header, 0) <= 0) return "";
  for (std::size_t i = 0; i < header.e_shnum; ++i) {
    Elf64_Shdr section = {};
    const auto at = static_cast<off_t>(header.e_shoff + i * sizeof section);
    if (pread(*file, &section, sizeof section, at) <= 0) break;
    if (section.sh_name >= names.size() || name != &names[section.sh_name]) continue;
    return os::read_at(*file, section.sh_offset, std::min(section.sh_size, kLargestSection));
  }
  return "";
}

}  // namespace seedbed::tracer
