#include "sim/programs/tracer/stacks/loaded_files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <cstdio>
#include <fstream>

#include "sim/base/list_text.h"
#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

std::uint64_t LoadedFile::find(std::string_view name) const {
  const std::uint64_t address = symbols.find(name);
  return address == 0 ? 0 : address + bias;
}

std::vector<LoadedFile> loaded_files(pid_t process) {
  std::vector<LoadedFile> files;
  std::ifstream maps(fmt::format("/proc/{}/maps", process));
  for (std::string line; std::getline(maps, line);) {
    unsigned long start = 0, end = 0, offset = 0;
    int at = 0;
    std::sscanf(line.c_str(), "%lx-%lx r-xp %lx %*s %*u %n", &start, &end, &offset, &at);
    const char* const path = line.c_str() + at;
    if (*path != '/') continue;
    const os::Descriptor file(open(path, O_RDONLY | O_CLOEXEC));
    struct stat its = {};
    if (fstat(*file, &its) != 0) continue;
    const auto size = static_cast<std::size_t>(its.st_size);
    void* const mapped = mmap(nullptr, size, PROT_READ, MAP_PRIVATE, *file, 0);
    if (mapped == MAP_FAILED) continue;
    const std::shared_ptr<char> bytes(static_cast<char*>(mapped),
                                      [size](char* first) { munmap(first, size); });
    const Symbols symbols({bytes.get(), size});
    files.push_back({stem_of_module(path), start, end, start - symbols.address_of_code(offset),
                     bytes, symbols});
  }
  return files;
}

std::string stem_of_module(std::string_view path) {
  path.remove_prefix(path.rfind('/') + 1);
  return short_name_of_go_function(path.substr(0, path.find_first_of(".-0123456789", 1)));
}

bool is_interpreter(std::string_view stem) {
  if (stem.starts_with("lib")) stem.remove_prefix(3);
  return list_contains(
      "bash, beam, bun, busybox, coreclr, dash, deno, java, jvm, lua, luajit, net, nio, node, "
      "perl, php, pypy, python, ruby",
      stem);
}

}  // namespace seedbed::tracer
