// What the words of a `CommandLine` parameter stand for. The parameter's bounds hold this:
//
//   declare_words(p, "disk", disk, WordList::kNodeFolders, "further folders on the disk");
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"

namespace seedbed {

enum class WordList : std::uint8_t {
  kCommand,      // A program and its arguments.
  kNodeFolders,  // Absolute paths on a node, which the host need not have.
  kHostFolder,   // One folder of the host. By default, it is the one that holds the scenario.
  kHostPaths,    // Files and folders of the host, which need not exist.
  kNodeFolder,   // One absolute path on a node.
  kName,         // One word, such as the name of an account.
  kTexts,        // One text, or a list of them.
};

constexpr void declare_words(auto& p, std::string_view name, CommandLine& field, WordList list,
                             std::string_view about) {
  const auto bound = static_cast<std::int64_t>(list);
  p(name, field, about, bound, bound, kNotDrawn);
}

constexpr bool holds(const Parameter& parameter, WordList list) {
  return parameter.kind == ValueKind::kCommand &&
         parameter.bounds.lo == static_cast<std::int64_t>(list);
}

/// The name of the parameter's type in the manual.
inline std::string_view type_name_of(const Parameter& parameter) {
  if (holds(parameter, WordList::kNodeFolders)) return "list of folders";
  if (holds(parameter, WordList::kHostPaths)) return "list of paths";
  if (holds(parameter, WordList::kName)) return "name";
  if (holds(parameter, WordList::kTexts)) return "list of texts";
  const bool is_folder =
      holds(parameter, WordList::kHostFolder) || holds(parameter, WordList::kNodeFolder);
  return is_folder ? "folder" : name_of(parameter.kind);
}

}  // namespace seedbed
