// Writes the templates in tools/new for the `new` command, without overwriting any file.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::cli {

struct NewFile {
  std::filesystem::path path;
  std::string text;
};

/// Returns the templates in this subfolder of tools/new, with paths relative to it.
std::vector<NewFile> templates_in(std::string_view folder);

/// Replaces each occurrence of the placeholder.
void fill_in(std::string& text, std::string_view placeholder, const std::string& value);

/// Writes all files under `folder`, or none if any exists. Returns a line for each file written.
std::string write_new(const std::filesystem::path& folder, const std::vector<NewFile>& files);

}  // namespace seedbed::cli
