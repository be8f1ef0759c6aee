// Finds the test commands in a folder, or in its subfolders. Each of its files is a command, a
// helper, an error, or named as ignored.
#pragma once

#include <string>

#include "sim/programs/servers/spec/commands.h"

namespace seedbed::servers {

/// Reports its errors at `at`, which is the key that names the folder.
TestSuite read_test_folder(const Cursor& at, const std::string& folder, bool needs_driver);

}  // namespace seedbed::servers
