// Reads the parameters that name files and folders (sim/protocol/word_list.h).
#pragma once

#include <filesystem>
#include <string>

#include "sim/base/parameters.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed {

/// Resolves the links in the path of a file. A link to a binary stays if it is a command's program,
/// because its name and place matter to programs such as the Python of a virtual environment.
std::string absolute_file(const std::filesystem::path& path, bool is_program);
/// Reads one absolute path, or a list of them.
void read_node_folders(const Cursor& at, Value& out);
/// Reads a path that is relative to the scenario, and makes it absolute.
void read_host_folder(const Cursor& at, Value& out);
/// The value that names the folder of the document that holds `at`.
Value folder_of_document(const Cursor& at);

}  // namespace seedbed
