#include "sim/programs/servers/image/layer.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <set>

#include "sim/base/os/descriptor.h"
#include "sim/programs/os/rooted_path.h"
#include "sim/programs/servers/image/archive.h"

namespace seedbed::servers {

namespace {

constexpr std::string_view kWhiteout = ".wh.", kOpaqueWhiteout = ".wh..wh..opq";

/// Every real path that it uses has only folders below the root as its parents.
class LayerWriter {
 public:
  LayerWriter(const std::string& archive, std::string root, UnpackBudget& budget)
      : reader_(archive), root_(std::move(root)), budget_(budget) {}

  void apply() {
    while (const std::optional<TarReader::Entry> entry = reader_.next()) {
      spend(budget_.entries, 1);
      std::string path = std::filesystem::path("/" + entry->path).lexically_normal();
      if (path.ends_with('/')) path.pop_back();
      if (path.empty()) continue;
      const std::string name = path.substr(path.rfind('/') + 1);
      const std::string folder = create_folders(path.substr(0, path.rfind('/')));
      if (name == kOpaqueWhiteout) remove_older_in(folder);
      else if (name.starts_with(kWhiteout)) white_out(folder, name.substr(kWhiteout.size()));
      else add(fmt::format("{}/{}", folder, name), *entry);
    }
  }

 private:
  static void spend(std::uint64_t& left, std::uint64_t amount) {
    if (amount > left) {
      throw ImageError(fmt::format("it exceeds the limit of {} GiB or {} files",
                                   UnpackBudget::kMostBytes >> 30, UnpackBudget::kMostEntries));
    }
    left -= amount;
  }

  void check(bool has_succeeded, const std::string& real) const {
    if (has_succeeded) return;
    throw ImageError(fmt::format("cannot create {}: {}", real.substr(root_.size()),
                                 std::generic_category().message(errno)));
  }

  /// Returns the real path of a folder, which links may lead to.
  std::string create_folders(const std::string& path) {
    const auto found = os::resolve_rooted(path, true, [&](const std::string& step) {
      const std::string real = root_ + step;
      if (mkdir(real.c_str(), 0755) == 0) spend(budget_.entries, 1), chmod(real.c_str(), 0755);
      added_.insert(real);
      return os::entry_of_real(real);
    });
    if (found && os::entry_of_real(root_ + found->path).is_folder) return root_ + found->path;
    throw ImageError(fmt::format("it has files in {}, which is not a folder", path));
  }

  /// A whiteout hides only what lower layers have added, wherever it stands in its own layer.
  void remove_older(const std::string& real) {
    if (!added_.contains(real)) std::filesystem::remove_all(real);
    else if (os::entry_of_real(real).is_folder) remove_older_in(real);
  }
  void remove_older_in(const std::string& folder) {
    const std::set<std::filesystem::path> entries(std::filesystem::directory_iterator(folder), {});
    for (const std::filesystem::path& entry : entries) remove_older(entry);
  }
  void white_out(const std::string& folder, const std::string& name) {
    if (name.empty() || name == "." || name == "..") throw ImageError("it has an invalid whiteout");
    remove_older(folder + "/" + name);
  }

  /// The owner keeps all rights, because programs that run as root would have them.
  void add(const std::string& real, const TarReader::Entry& entry) {
    added_.insert(real);
    const bool is_folder = S_ISDIR(entry.mode) && entry.same_as.empty();
    if (!is_folder || !os::entry_of_real(real).is_folder) std::filesystem::remove_all(real);
    if (is_folder) {
      check(mkdir(real.c_str(), S_IRWXU) == 0 || errno == EEXIST, real);
      chmod(real.c_str(), (entry.mode & (ACCESSPERMS | S_ISVTX)) | S_IRWXU);
    } else if (!entry.same_as.empty()) {
      const std::optional<std::string> first = os::find_rooted(root_, entry.same_as, false);
      if (!first) throw ImageError("it has a hard link to the missing file " + entry.same_as);
      check(linkat(AT_FDCWD, first->c_str(), AT_FDCWD, real.c_str(), 0) == 0, real);
    } else if (S_ISLNK(entry.mode)) {
      check(symlink(entry.link.c_str(), real.c_str()) == 0, real);
    } else if (S_ISREG(entry.mode)) {
      add_file(real, entry);
    }
  }

  void add_file(const std::string& real, const TarReader::Entry& entry) {
    const os::Descriptor file(open(real.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    check(static_cast<bool>(file), real);
    std::uint64_t size = 0;
    for (std::string_view bytes; !(bytes = reader_.read()).empty(); size += bytes.size()) {
      spend(budget_.bytes, bytes.size());
      os::write_at(*file, size, bytes);
    }
    const timespec times[2] = {{entry.time, 0}, {entry.time, 0}};
    futimens(*file, times);
    fchmod(*file, (entry.mode & ACCESSPERMS) | S_IRUSR | S_IWUSR);
  }

  TarReader reader_;
  std::string root_;
  UnpackBudget& budget_;
  std::set<std::string> added_;  // The real paths of this layer.
};

}  // namespace

void apply_layer(const std::string& archive, const std::string& root, UnpackBudget& budget) {
  std::filesystem::create_directories(root);
  LayerWriter(archive, root, budget).apply();
}

}  // namespace seedbed::servers
