#include "sim/programs/servers/image/engine.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <vector>

#include "sim/programs/os/progress.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/programs/servers/image/archive.h"
#include "sim/programs/servers/image/tool.h"

namespace seedbed::servers {

namespace {

/// skopeo refuses a name with both a tag and a digest.
std::string without_needless_tag(std::string name) {
  const std::size_t digest = name.find('@'), tag = name.find(':', name.rfind('/', digest) + 1);
  return digest != name.npos && tag < digest ? name.erase(tag, digest - tag) : name;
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
    if (save_from("docker") || save_from("podman")) return archive_;
    // Only the engine can tell whether an archive that it has written is up to date.
    if (is_cached() && (failures_.empty() || saved_id().empty())) return archive_;
    if (is_cached()) throw ImageError("the container engine has failed:" + failures_);
    if (may_pull_ &&
        store({"skopeo", "--override-os", "linux", "--override-arch", "amd64", "copy",
               "docker://" + without_needless_tag(name_), "docker-archive:" + partial_},
              "")) {
      return archive_;
    }
    throw MissingImage(failures_, name_, may_pull_);
  }

 private:
  bool is_cached() const { return std::filesystem::exists(archive_); }
  std::string saved_id() const {
    std::string id;
    std::ifstream(archive_ + ".id") >> id;
    return id;
  }

  /// Returns whether it has succeeded. A program that is not installed is no failure to report.
  bool run(const std::vector<std::string>& words) {
    last_ = run_tool(words);
    if (last_.is_installed && !last_.has_succeeded)
      failures_ += fmt::format("\n  {}: {}", words[0], last_.last_line);
    return last_.has_succeeded;
  }

  bool store(const std::vector<std::string>& command, const std::string& id) {
    std::filesystem::remove(partial_);
    if (id.empty() && !run_tool({command[0], "--version"}).is_installed) return false;
    os::report_progress(fmt::format("getting the image {} with {}", name_, command[0]));
    if (!run(command)) return false;
    std::filesystem::rename(partial_, archive_);
    std::ofstream(archive_ + ".id") << id << '\n';
    return true;
  }

  /// The engine's id of the image shows whether it has been rebuilt since it was saved.
  bool save_from(const std::string& engine) {
    const auto inspect = [&] { return run({engine, "image", "inspect", "-f", "{{.Id}}", name_}); };
    if (!inspect()) {
      if (!last_.is_installed || !may_pull_ || (is_cached() && saved_id().empty())) return false;
      os::report_progress(fmt::format("pulling the image {} with {}", name_, engine));
      if (!run({engine, "pull", "--platform", "linux/amd64", name_}) || !inspect()) return false;
    }
    const std::string id = last_.last_line;
    if (is_cached() && saved_id() == id) return true;
    if (store({engine, "save", "-o", partial_, name_}, id)) return true;
    throw ImageError("it cannot be saved:" + failures_);  // An older archive must not be tested.
  }

  std::string name_;
  bool may_pull_;
  std::string archive_, partial_ = archive_ + ".partial";
  ToolResult last_;
  std::string failures_;  // One line for each command.
};

}  // namespace

bool is_pulling_forbidden() { return compose::shell_variable("SEEDBED_PULL") == "never"; }

std::string archive_of_image(std::string name, bool may_pull, const std::string& folder) {
  may_pull &= !is_pulling_forbidden();
  // Without a tag, `docker save` would write all versions of the image.
  if (name.find(':', name.rfind('/') + 1) == name.npos) name += ":latest";
  // A boot that fails is tried with other seeds, and a download may take long to fail.
  thread_local std::map<std::pair<std::string, bool>, MissingImage> missing;
  const std::pair key(folder + "/" + file_name_for(name), may_pull);
  if (const auto known = missing.find(key); known != missing.end()) throw known->second;
  try {
    return Fetcher(name, may_pull, key.first).fetch();
  } catch (const MissingImage& error) {
    missing.emplace(key, error);
    throw;
  }
}

}  // namespace seedbed::servers
