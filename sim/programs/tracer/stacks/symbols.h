// The names of the functions in an ELF file, from its symbol tables or from Go's own table.
#pragma once

#include <elf.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::tracer {

class Symbols {
 public:
  struct Function {
    std::string name;
    std::uint64_t start = 0;
  };

  struct GoFunction {
    std::string_view name, code;
    std::uint64_t start = 0;
  };

  /// The bytes of the file must outlive this. They may be damaged in any way.
  explicit Symbols(std::string_view file);

  bool is_go() const {
    return sections_.contains(".note.go.buildid") || sections_.contains(".go.buildinfo") ||
           !go_table_.empty();
  }
  /// Translates an offset in the file into the address that its tables use.
  std::uint64_t address_of(std::uint64_t offset) const;
  /// The same for the offset at which its code is mapped, which may precede that code.
  std::uint64_t address_of_code(std::uint64_t offset) const;
  std::optional<Function> function_at(std::uint64_t address) const;
  /// Returns the address of a function or a variable that the file defines, or 0.
  std::uint64_t find(std::string_view name) const;
  /// Returns "locks+0x28" for an address inside a variable, or "".
  std::string variable_at(std::uint64_t address) const;
  /// Returns all functions of Go's own table, or none if that cannot be read.
  std::vector<GoFunction> go_functions() const;
  std::string_view section(std::string_view name) const;

 private:
  std::optional<Function> first_symbol(const auto& is_wanted) const;
  std::optional<Function> go_function_at(std::uint64_t address) const;
  std::uint64_t address_of_part(std::string_view bytes) const;
  std::uint64_t pointer_at(std::string_view bytes, std::uint64_t offset) const;
  void find_go_table();

  std::string_view file_, go_table_;
  std::uint64_t go_text_ = 0;  // The address from which that table counts, or 0 if it is unknown.
  Elf64_Ehdr header_;
  std::map<std::string_view, std::string_view> sections_;
};

/// These leave out parameters, types and whatever else varies between builds: "Log::append",
/// "wal.WAL.Save". The result needs no quotes.
std::string short_name_of_symbol(const std::string& symbol);
std::string short_name_of_go_function(std::string_view name);

}  // namespace seedbed::tracer
