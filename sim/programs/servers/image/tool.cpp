#include "sim/programs/servers/image/tool.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "sim/base/os/descriptor.h"
#include "sim/programs/os/file_digest.h"
#include "sim/programs/servers/image/archive.h"

namespace seedbed::servers {

ToolResult run_tool(std::vector<std::string> words) {
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  const os::Descriptor output(memfd_create("output", MFD_CLOEXEC));
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0);
  for (const int stream : {1, 2}) posix_spawn_file_actions_adddup2(&files, *output, stream);
  pid_t child = 0;
  const int error = posix_spawnp(&child, arguments[0], &files, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  int status = -1;
  while (error == 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  ToolResult result = {error == 0, status == 0, ""};
  std::ifstream lines("/proc/self/fd/" + std::to_string(*output));
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) result.last_line = line;
  }
  return result;
}

std::string digest_of_file(const std::string& file, const std::string& algorithm) {
  if (algorithm != "sha256" && algorithm != "sha512")
    throw ImageError("it has a digest of the unknown kind " + algorithm);
  const std::string digest = os::file_digest(file, algorithm);
  if (digest.empty()) throw ImageError("cannot read " + file);
  return algorithm + ":" + digest;
}

}  // namespace seedbed::servers
