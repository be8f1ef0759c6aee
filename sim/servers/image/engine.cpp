#include "sim/servers/image/engine.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <vector>

#include "sim/servers/image/archive.h"

namespace seedbed::external {

namespace {

std::string last_line_of(const std::string& file) {
  std::ifstream in(file);
  std::string last;
  for (std::string line; std::getline(in, line);) {
    if (!line.empty()) last = line;
  }
  return last;
}

std::string file_name_for(const std::string& image) {
  std::string name;
  for (const char c : image) {
    name += c == '/' || c == ':' || c == '@' ? fmt::format("%{:02X}", int{c}) : std::string(1, c);
  }
  return name + ".tar";
}

class Fetcher {
 public:
  Fetcher(std::string name, bool may_pull, std::string archive)
      : name_(std::move(name)), may_pull_(may_pull), archive_(std::move(archive)) {}

  std::string fetch() {
    if (save_from("docker") || save_from("podman") || is_cached()) return archive_;
    if (may_pull_ && store({"skopeo", "--override-os", "linux", "--override-arch", "amd64", "copy",
                            "docker://" + name_, "docker-archive:" + partial_},
                           "")) {
      return archive_;
    }
    throw ImageError(fmt::format(
        "it is missing{}\nOn a machine with Docker, run these commands, and copy the file here:\n"
        "  {}\n  docker save -o {} {}\n"
        "To run this machine's own programs instead, give the service `image: host` or `like`.",
        failures_.empty() ? ", and no installed tool can provide it." : ":" + failures_,
        may_pull_ ? "docker pull --platform linux/amd64 " + name_ : "docker compose build",
        archive_, name_));
  }

 private:
  bool is_cached() const { return std::filesystem::exists(archive_); }

  /// Returns whether it has succeeded. A program that is not installed is no failure to report.
  bool run(std::vector<std::string> words) {
    std::vector<char*> arguments(words.size() + 1);
    std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
    const std::string log = archive_ + ".log";
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0);
    posix_spawn_file_actions_addopen(&files, 1, log.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0644);
    posix_spawn_file_actions_adddup2(&files, 1, 2);
    pid_t child = 0;
    const int error =
        posix_spawnp(&child, arguments[0], &files, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&files);
    int status = -1;
    while (error == 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
    output_ = last_line_of(log);
    std::filesystem::remove(log);
    if (error == 0 && status != 0) failures_ += fmt::format("\n  {}: {}", words[0], output_);
    return status == 0;
  }

  bool store(std::vector<std::string> command, const std::string& id) {
    std::filesystem::remove(partial_);
    if (!run(std::move(command))) return false;
    std::filesystem::rename(partial_, archive_);
    std::ofstream(archive_ + ".id") << id << '\n';
    return true;
  }

  /// The engine's id of the image shows whether it has been rebuilt since it was saved.
  bool save_from(const std::string& engine) {
    const auto inspect = [&] { return run({engine, "image", "inspect", "-f", "{{.Id}}", name_}); };
    const auto pull = [&] { return run({engine, "pull", "--platform", "linux/amd64", name_}); };
    if (!inspect() && (is_cached() || !may_pull_ || !pull() || !inspect())) return false;
    const std::string id = output_;
    if (is_cached() && last_line_of(archive_ + ".id") == id) return true;
    if (store({engine, "save", "-o", partial_, name_}, id)) return true;
    throw ImageError("it cannot be saved:" + failures_);  // An older archive must not be tested.
  }

  std::string name_;
  bool may_pull_;
  std::string archive_, partial_ = archive_ + ".partial";
  std::string output_;    // The last line of the last command.
  std::string failures_;  // One line for each command.
};

}  // namespace

std::string archive_of_image(std::string name, bool may_pull, const std::string& folder) {
  // Without a tag, `docker save` would write all versions of the image.
  if (name.find(':', name.rfind('/') + 1) == name.npos) name += ":latest";
  return Fetcher(name, may_pull, folder + "/" + file_name_for(name)).fetch();
}

}  // namespace seedbed::external
