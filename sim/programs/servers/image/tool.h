// Runs the host's programs that provide and verify images.
#pragma once

#include <string>
#include <vector>

namespace seedbed::servers {

struct ToolResult {
  bool is_installed = false, has_succeeded = false;
  std::string last_line;  // Of its output and its errors.
};
ToolResult run_tool(std::vector<std::string> words);

/// Returns "sha256:" and the file's hash, or that of another algorithm. Throws ImageError.
std::string digest_of_file(const std::string& file, const std::string& algorithm = "sha256");

}  // namespace seedbed::servers
