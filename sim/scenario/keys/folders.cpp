#include "sim/scenario/keys/folders.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/base/text.h"
#include "sim/scenario/forms/forms.h"

namespace seedbed {

namespace {

Value folder_value(const std::filesystem::path& folder) {
  std::error_code failed;
  return {keep_command({std::filesystem::canonical(folder / ".", failed).string()}).number};
}

}  // namespace

std::string absolute_file(const std::filesystem::path& path, bool is_program) {
  std::error_code failed;
  std::string magic(4, '\0');
  if (is_program) std::ifstream(path, std::ios::binary).read(magic.data(), std::ssize(magic));
  if (magic != "\177ELF") return std::filesystem::canonical(path, failed);
  return std::filesystem::canonical(path.parent_path() / ".", failed) / path.filename();
}

void read_node_folders(const Cursor& at, Value& out) {
  std::vector<std::string> folders;
  const auto read = [&](const Cursor& item) {
    std::string& folder = folders.emplace_back();
    TextForm{true}.read(item, folder);
    if (!item.errors().clean(item.path()) || folder.starts_with('/')) return;
    item.error(fmt::format("expected an absolute path, such as /var/lib/mysql, got {}",
                           in_quotes(folder)));
  };
  if (!at.node().is_list()) read(at);
  for (std::size_t i = 0; at.node().is_list() && i < at.node().children.size(); ++i) {
    read(at.item(i));
  }
  if (!folders.empty()) out.lo = keep_command(std::move(folders)).number;
}

void read_host_folder(const Cursor& at, Value& out) {
  std::string text;
  TextForm{true}.read(at, text);
  if (!at.errors().clean(at.path())) return;
  const std::filesystem::path folder = std::filesystem::path(at.directory()) / text;
  if (std::error_code failed; !std::filesystem::is_directory(folder, failed)) {
    return at.error(fmt::format("{}: no such folder, relative to the scenario", in_quotes(text)));
  }
  out = folder_value(folder);
}

Value folder_of_document(const Cursor& at) { return folder_value(at.directory()); }

}  // namespace seedbed
