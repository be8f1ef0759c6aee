// The keys under `with:` that say how a real program may use its project.
#pragma once

#include <string>
#include <vector>

#include "sim/base/parameters.h"
#include "sim/protocol/word_list.h"

namespace seedbed::nodes {

constexpr void declare_project_access(auto& p, CommandLine& workdir, CommandLine& writable) {
  declare_words(p, "workdir", workdir, WordList::kNodeFolder,
                "the programs' working directory, such as /project; by default, /data");
  declare_words(p, "writable", writable, WordList::kHostPaths,
                "files and folders of the host that programs may really change; any other file "
                "stays intact, because a node that changes it gets a private copy");
}

/// Returns "" if the parameter is not set.
inline std::string only_word(CommandLine parameter) {
  return parameter ? parameter.words()[0] : "";
}

/// Renames the files in a folder of the host to those in a mount. A run then depends neither on
/// where the scenario file is nor on where the project was checked out.
inline void rename_files(std::vector<std::string>& words, const std::string& folder,
                         const char* mount) {
  for (std::string& word : words) {
    if (!folder.empty() && word.starts_with(folder + '/')) word.replace(0, folder.size(), mount);
  }
}

}  // namespace seedbed::nodes
