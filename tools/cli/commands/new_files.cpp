#include "tools/cli/commands/new_files.h"

#include <fmt/format.h>

#include "sim/host/scenario_source.h"
#include "tools/cli/common/outputs.h"
#include "tools/cli/help/templates.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace fs = std::filesystem;

std::vector<NewFile> templates_in(std::string_view folder) {
  std::vector<NewFile> files;
  for (const Template& file : templates()) {
    if (!file.path.starts_with(folder)) continue;
    files.push_back({file.path.substr(folder.size()), std::string(file.text)});
  }
  return files;
}

void fill_in(std::string& text, std::string_view placeholder, const std::string& value) {
  for (std::size_t at = 0; (at = text.find(placeholder, at)) != text.npos; at += value.size()) {
    text.replace(at, placeholder.size(), value);
  }
}

std::string write_new(const fs::path& folder, const std::vector<NewFile>& files) {
  Outputs outputs;
  std::vector<std::pair<Output, Output>> opened;  // Each file with its folder.
  for (const NewFile& file : files) {
    const bool is_outside = *file.path.begin() == "..";
    const fs::path path =
        is_outside
            ? fs::proximate(
                  (fs::weakly_canonical(fs::absolute(folder)) / file.path).lexically_normal())
            : folder / file.path;
    Output parent = outputs.open("", path.parent_path().string(), FileKind::kFolder);
    opened.emplace_back(std::move(parent), outputs.open("", path.string(), FileKind::kNew));
  }
  std::string text;
  std::error_code failed;
  for (std::size_t i = 0; i < files.size(); ++i) {
    const NewFile& file = files[i];
    const auto& [parent, output] = opened[i];
    const fs::path path = output.path();
    if (parent) parent.create_folder();
    output.write(file.text);
    text += fmt::format("wrote {}\n", path.string());
    if (!file.text.starts_with("#!")) continue;
    fs::permissions(path, fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec,
                    fs::perm_options::add, failed);
  }
  return text;
}

}  // namespace seedbed::cli
