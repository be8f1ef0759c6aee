#include "sim/programs/tracer/stacks/symbols.h"

#include <cxxabi.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <memory>

namespace seedbed::tracer {

namespace {

std::string_view bytes_from(std::string_view bytes, std::uint64_t offset) {
  return bytes.substr(std::min(offset, bytes.size()));
}

/// Bytes beyond the end are zero.
template <class T>
T value_at(std::string_view bytes, std::uint64_t offset) {
  T value = {};
  bytes_from(bytes, offset).copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

std::string_view string_at(std::string_view bytes, std::uint64_t offset) {
  bytes = bytes_from(bytes, offset);
  return bytes.substr(0, bytes.find('\0'));
}

/// Go keeps its table of functions in stripped programs. The layout is that of `pcHeader`,
/// `functab` and `_func` in the runtime, since Go 1.18.
struct GoHeader {
  bool is_known() const { return (magic | 1) == 0xffff'fff1; }

  std::uint32_t magic, sizes;
  std::uint64_t count, files, text, names, others[3], functions;
};
struct GoEntry {
  std::uint32_t start, details;
};
/// The beginning of the runtime's `moduledata`, which has a section of its own since Go 1.26.
struct GoModule {
  std::uint64_t header, slices[6][3], buckets, lowest, highest, text;
};

/// Removes all bracketed parts, and then whatever precedes the last of the `separators`.
std::string last_identifier(std::string_view text, std::string_view opening,
                            std::string_view closing, std::string_view separators) {
  constexpr std::size_t kLongestName = 80;
  std::string name;
  int depth = 0;
  for (const char c : text) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                          (c >= '0' && c <= '9') || c == '_' || c == '.' || c == ':';
    if (opening.contains(c)) ++depth;
    else if (closing.contains(c)) depth = std::max(depth - 1, 0);
    else if (depth == 0 && separators.contains(c)) name.clear();
    else if (depth == 0 && is_plain && !(c == ':' && (name.empty() || name.ends_with("::"))))
      name += c;
  }
  return name.substr(name.size() - std::min(name.size(), kLongestName));
}

}  // namespace

Symbols::Symbols(std::string_view file) : file_(file), header_(value_at<Elf64_Ehdr>(file, 0)) {
  const auto header_of = [&](std::size_t i) {
    return value_at<Elf64_Shdr>(file, header_.e_shoff + i * sizeof(Elf64_Shdr));
  };
  const std::uint64_t names = header_of(header_.e_shstrndx).sh_offset;
  for (std::size_t i = 0; i < header_.e_shnum; ++i) {
    const Elf64_Shdr its = header_of(i);
    const std::string_view name = string_at(file, names + its.sh_name);
    sections_[name] = bytes_from(file, its.sh_offset).substr(0, its.sh_size);
    if (name.ends_with(".gopclntab")) go_table_ = sections_[name];
  }
  // Without the headers of its sections, only this mark tells that a program has Go code.
  if (sections_.empty() && file.contains("\xff Go buildinf:")) sections_[".go.buildinfo"];
  if (is_go()) find_go_table();
}

void Symbols::find_go_table() {
  using namespace std::string_view_literals;
  // Before Go 1.26, the C linker merges the table of a relocatable program into this section.
  const std::string_view merged = section(".data.rel.ro");
  for (const auto start : {"\xf1\xff\xff\xff\0\0\1\x08"sv, "\xf0\xff\xff\xff\0\0\1\x08"sv}) {
    if (go_table_.empty()) go_table_ = bytes_from(merged, merged.find(start));
  }
  const auto header = value_at<GoHeader>(go_table_, 0);
  if (!header.is_known()) return;
  const std::string_view module = section(".go.module");
  if (module.empty()) {
    go_text_ = pointer_at(go_table_, offsetof(GoHeader, text));
    return;
  }
  // The runtime makes the same comparison. Here it also rejects an unknown layout.
  const std::uint64_t text = pointer_at(module, offsetof(GoModule, text));
  if (pointer_at(module, offsetof(GoModule, lowest)) ==
      text + value_at<GoEntry>(go_table_, header.functions).start)
    go_text_ = text;
}

std::uint64_t Symbols::address_of_part(std::string_view bytes) const {
  return address_of(static_cast<std::uint64_t>(bytes.data() - file_.data()));
}

/// A relocatable file may have the value only in its relocation.
std::uint64_t Symbols::pointer_at(std::string_view bytes, std::uint64_t offset) const {
  if (const auto value = value_at<std::uint64_t>(bytes, offset); value != 0) return value;
  const std::uint64_t address = address_of_part(bytes) + offset;
  for (const std::string_view table : {section(".rela"), section(".rela.dyn")}) {
    for (std::size_t at = 0; at < table.size(); at += sizeof(Elf64_Rela)) {
      const auto relocation = value_at<Elf64_Rela>(table, at);
      if (relocation.r_offset == address) return static_cast<std::uint64_t>(relocation.r_addend);
    }
  }
  return 0;
}

std::string_view Symbols::section(std::string_view name) const {
  const auto found = sections_.find(name);
  return found == sections_.end() ? "" : found->second;
}

std::uint64_t Symbols::address_of(std::uint64_t offset) const {
  for (std::size_t i = 0; i < header_.e_phnum; ++i) {
    const auto segment = value_at<Elf64_Phdr>(file_, header_.e_phoff + i * sizeof(Elf64_Phdr));
    if (segment.p_type == PT_LOAD && offset - segment.p_offset < segment.p_filesz)
      return offset - segment.p_offset + segment.p_vaddr;
  }
  return offset;
}

std::uint64_t Symbols::address_of_code(std::uint64_t offset) const {
  for (std::size_t i = 0; i < header_.e_phnum; ++i) {
    const auto segment = value_at<Elf64_Phdr>(file_, header_.e_phoff + i * sizeof(Elf64_Phdr));
    if (segment.p_type == PT_LOAD && (segment.p_flags & PF_X) != 0 &&
        offset < segment.p_offset + segment.p_filesz)
      return offset - segment.p_offset + segment.p_vaddr;
  }
  return offset;
}

std::optional<Symbols::Function> Symbols::first_symbol(const auto& is_wanted) const {
  for (const auto& [table, names] : {std::pair{section(".symtab"), section(".strtab")},
                                     {section(".dynsym"), section(".dynstr")}}) {
    for (std::size_t at = 0; at < table.size(); at += sizeof(Elf64_Sym)) {
      const auto symbol = value_at<Elf64_Sym>(table, at);
      if (is_wanted(symbol, names))
        return Function{std::string(string_at(names, symbol.st_name)), symbol.st_value};
    }
  }
  return std::nullopt;
}

std::optional<Symbols::Function> Symbols::function_at(std::uint64_t address) const {
  if (std::optional<Function> function = go_function_at(address)) return function;
  auto found = first_symbol([address](const Elf64_Sym& s, std::string_view) {
    return ELF64_ST_TYPE(s.st_info) == STT_FUNC && address - s.st_value < s.st_size;
  });
  if (found)
    found->name =
        is_go() ? short_name_of_go_function(found->name) : short_name_of_symbol(found->name);
  return found;
}

std::uint64_t Symbols::find(std::string_view name) const {
  const auto found = first_symbol([name](const Elf64_Sym& s, std::string_view names) {
    return s.st_shndx != SHN_UNDEF && string_at(names, s.st_name) == name;
  });
  return found ? found->start : 0;
}

std::string Symbols::variable_at(std::uint64_t address) const {
  const auto found = first_symbol([address](const Elf64_Sym& s, std::string_view) {
    return ELF64_ST_TYPE(s.st_info) == STT_OBJECT && address - s.st_value < s.st_size;
  });
  if (!found) return "";
  const std::string name = short_name_of_symbol(found->name);
  return address == found->start ? name : fmt::format("{}+{:#x}", name, address - found->start);
}

std::vector<Symbols::GoFunction> Symbols::go_functions() const {
  const auto header = value_at<GoHeader>(go_table_, 0);
  const std::string_view text = section(".text"), table = bytes_from(go_table_, header.functions);
  if (go_text_ == 0 || text.empty()) return {};
  const std::uint64_t section_start = address_of_part(text);  // C code may precede that of Go.
  std::vector<GoFunction> functions;
  for (std::size_t i = 0; i < std::min(header.count, table.size() / sizeof(GoEntry)); ++i) {
    const auto entry = value_at<GoEntry>(table, i * sizeof(GoEntry));
    const auto name = value_at<std::uint32_t>(table, entry.details + sizeof entry.start);
    const std::uint32_t size =
        value_at<GoEntry>(table, (i + 1) * sizeof(GoEntry)).start - entry.start;
    functions.push_back({string_at(go_table_, header.names + name),
                         bytes_from(text, go_text_ + entry.start - section_start).substr(0, size),
                         go_text_ + entry.start});
  }
  return functions;
}

std::optional<Symbols::Function> Symbols::go_function_at(std::uint64_t address) const {
  const auto header = value_at<GoHeader>(go_table_, 0);
  if (go_text_ == 0) return std::nullopt;
  const std::string_view functions = bytes_from(go_table_, header.functions);
  for (std::size_t i = 0; i < std::min(header.count, functions.size() / sizeof(GoEntry)); ++i) {
    const auto entry = value_at<GoEntry>(functions, i * sizeof(GoEntry));
    if (address < go_text_ + entry.start) break;
    if (address >= go_text_ + value_at<GoEntry>(functions, (i + 1) * sizeof(GoEntry)).start)
      continue;
    const auto name = value_at<std::uint32_t>(functions, entry.details + sizeof entry.start);
    return Function{short_name_of_go_function(string_at(go_table_, header.names + name)),
                    go_text_ + entry.start};
  }
  return std::nullopt;
}

std::string short_name_of_symbol(const std::string& symbol) {
  // The optimizer adds suffixes such as ".cold". Rust also has dots within a name.
  std::string name = symbol;
  if (const std::size_t hash = name.rfind("17h");
      hash != name.npos && bytes_from(name, hash + 19).starts_with('E')) {
    name = name.substr(0, hash) + 'E';
  } else {
    name = name.substr(0, name.find('.'));
  }
  if (name.starts_with("_Z")) {
    const std::shared_ptr<char> text(abi::__cxa_demangle(name.c_str(), nullptr, nullptr, nullptr),
                                     std::free);
    if (text) name = text.get();
  }
  return last_identifier(name.substr(0, name.rfind(')')), "<([{", ">)]}", " $");
}

std::string short_name_of_go_function(std::string_view name) {
  return last_identifier(name, "[", "]", "/");
}

}  // namespace seedbed::tracer
