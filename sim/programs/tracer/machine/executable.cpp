#include "sim/programs/tracer/machine/executable.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/stat.h>

#include <climits>
#include <cstring>
#include <optional>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

namespace {

template <class T>
std::optional<T> read_struct(int file, std::uint64_t offset) {
  if (offset >= os::size_of(file)) return std::nullopt;
  const std::string bytes = os::read_at(file, offset, sizeof(T));
  T value = {};
  std::memcpy(&value, bytes.data(), bytes.size());
  return bytes.size() == sizeof(T) ? std::optional(value) : std::nullopt;
}

struct LoaderHeader {
  std::uint64_t offset = 0;
  Elf64_Phdr fields = {};
};

std::optional<LoaderHeader> loader_header(int file) {
  const auto elf = read_struct<Elf64_Ehdr>(file, 0);
  if (!elf || std::memcmp(elf->e_ident, ELFMAG, SELFMAG) != 0) return std::nullopt;
  for (std::uint64_t i = 0; elf->e_ident[EI_CLASS] == ELFCLASS64 && i < elf->e_phnum; ++i) {
    const std::uint64_t offset = elf->e_phoff + i * sizeof(Elf64_Phdr);
    const auto header = read_struct<Elf64_Phdr>(file, offset);
    if (header && header->p_type == PT_INTERP) return LoaderHeader{offset, *header};
  }
  return std::nullopt;
}

}  // namespace

std::string head_of(const std::string& real) {
  constexpr std::size_t kHeadSize = 256;
  struct stat status = {};
  if (stat(real.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return "";
  const os::Descriptor file(open(real.c_str(), O_RDONLY | O_CLOEXEC));
  return file ? os::read_at(*file, 0, kHeadSize) : "";
}

std::vector<std::string> interpreter_in(const std::string& head) {
  constexpr const char* kBlanks = " \t";
  if (!head.starts_with("#!")) return {};
  std::string line = head.substr(2, head.find_first_of(std::string("\n\0", 2)) - 2);
  line.erase(0, line.find_first_not_of(kBlanks));
  line.erase(line.find_last_not_of(kBlanks) + 1);
  if (line.empty()) return {};
  const std::size_t end = line.find_first_of(kBlanks);
  if (end == line.npos) return {line};
  return {line.substr(0, end), line.substr(line.find_first_not_of(kBlanks, end))};
}

std::string loader_of(const std::string& real) {
  if (!head_of(real).starts_with(ELFMAG)) return "";
  const os::Descriptor file(open(real.c_str(), O_RDONLY | O_CLOEXEC));
  const std::optional<LoaderHeader> header = loader_header(*file);
  if (!header || header->fields.p_offset >= os::size_of(*file)) return "";
  const std::string text = os::read_at(*file, header->fields.p_offset, PATH_MAX);
  return text.substr(0, text.find('\0'));
}

void set_loader(const std::string& real, std::string loader) {
  constexpr std::uint64_t kPage = 4096;
  const os::Descriptor file = os::open_own(real, O_RDWR);
  std::optional<LoaderHeader> header = loader_header(*file);
  if (!header) return;
  // The real path differs between hosts, so its length and its page must stay invisible.
  loader.resize(PATH_MAX);
  header->fields.p_offset = os::rounded_out({0, os::size_of(*file)}, kPage).to;
  header->fields.p_filesz = loader.size();
  os::write_at(*file, header->fields.p_offset, loader);
  os::write_at(*file, header->offset,
               {reinterpret_cast<const char*>(&header->fields), sizeof header->fields});
}

}  // namespace seedbed::tracer
