#include "sim/programs/servers/image/image.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>

#include "sim/base/hash.h"
#include "sim/base/os/cache_folder.h"
#include "sim/base/os/descriptor.h"
#include "sim/programs/os/progress.h"
#include "sim/programs/servers/image/engine.h"
#include "sim/programs/servers/image/layer.h"
#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::servers {

namespace {

namespace fs = std::filesystem;

/// Only its owner may enter it, since an image can hold secrets and world-writable folders.
std::string image_cache() {
  const std::string folder = os::cache_folder() + "/images";
  fs::create_directories(folder);
  fs::permissions(folder, fs::perms::owner_all);
  return fs::canonical(folder);
}

/// It spares reading an archive again that has not changed.
std::uint64_t version_of(const std::string& source) {
  const std::string file = fs::is_directory(source) ? source + "/index.json" : source;
  struct stat status = {};
  if (stat(file.c_str(), &status) != 0) {
    throw ImageError("expected an archive, or an OCI layout with index.json");
  }
  return hash_text(fmt::format("{} {} {} {} {}", source, status.st_ino, status.st_size,
                               status.st_ctim.tv_sec, status.st_ctim.tv_nsec));
}

os::Descriptor locked_folder(const std::string& folder, int how) {
  os::Descriptor lock(open(folder.c_str(), O_RDONLY | O_CLOEXEC));
  while (flock(*lock, how) != 0) {
    if (errno != EINTR) return {};
  }
  return lock;
}

std::string word_in(const std::string& file) {
  std::string word;
  std::ifstream(file) >> word;
  return word;
}

/// Returns the folder with the archive's files. It stays for the archive's other images.
std::string extracted(const std::string& source, const std::string& cache) {
  if (fs::is_directory(source)) return source;
  const std::string folder = cache + "/archive", version = std::to_string(version_of(source));
  if (word_in(folder + "/version") != version) {
    os::remove_tree(folder);
    UnpackBudget budget;
    apply_layer(source, folder + "/files", budget);
    std::ofstream(folder + "/version") << version;
  }
  return folder + "/files";
}

/// Returns the name of the image's folder, which follows from the digests of all of its parts.
std::string unpack_image(const ImageParts& parts, const std::string& cache) {
  read_image_config(parts.config.file);  // This refuses another platform before the long part.
  const std::string id = verified_digest(parts.config), partial = cache + "/partial";
  std::string layers;
  for (const Blob& layer : parts.layers) layers += verified_digest(layer);
  std::string name = fmt::format("{}-{:016x}", id.substr(id.find(':') + 1), hash_text(layers));
  if (fs::exists(cache + "/" + name)) return name;
  os::remove_tree(partial);
  fs::create_directories(partial + "/root");
  fs::copy_file(parts.config.file, partial + "/config.json");
  UnpackBudget budget;
  for (const Blob& layer : parts.layers) apply_layer(layer.file, partial + "/root", budget);
  std::ofstream(partial + "/id") << id;
  std::ofstream(partial + "/size") << UnpackBudget::kMostBytes - budget.bytes;
  fs::rename(partial, cache + "/" + name);
  return name;
}

/// A process holds a shared lock on each image that it has opened.
struct OpenImages {
  std::mutex mutex;
  std::map<std::string, std::pair<Image, os::Descriptor>> by_name;
  bool has_unpacked = false;
};

OpenImages& open_images() {
  static OpenImages images;
  return images;
}

std::pair<Image, os::Descriptor> load_image(const std::string& name, bool may_pull) {
  const std::string cache = image_cache();
  const os::Descriptor lock = locked_folder(cache, LOCK_EX);
  const std::size_t mark = std::min(name.rfind('#'), name.size());
  const std::string source =
      name.starts_with('/') ? name.substr(0, mark) : archive_of_image(name, may_pull, cache);
  const std::string wanted = name.substr(std::min(mark + 1, name.size()));
  const std::string link =
      fmt::format("{}/known/{:016x}", cache, hash_of(version_of(source), hash_text(wanted)));
  if (!fs::exists(link)) {
    open_images().has_unpacked = true;
    os::report_progress("verifying and unpacking the image " +
                        name.substr(name.starts_with('/') ? name.rfind('/', mark) + 1 : 0));
    const std::string made = unpack_image(parts_of_image(extracted(source, cache), wanted), cache);
    fs::create_directories(cache + "/known");
    fs::remove(link);
    fs::create_directory_symlink("../" + made, link);
  }
  const std::string folder = fs::canonical(link);
  utimensat(AT_FDCWD, folder.c_str(), nullptr, 0);
  return {
      Image{folder + "/root", read_image_config(folder + "/config.json"), word_in(folder + "/id")},
      locked_folder(folder, LOCK_SH)};
}

}  // namespace

const Image& open_image(const std::string& name, bool may_pull) {
  auto& [mutex, known, has_unpacked] = open_images();
  const std::lock_guard lock(mutex);
  if (const auto found = known.find(name); found != known.end()) return found->second.first;
  try {
    return known.emplace(name, load_image(name, may_pull)).first->second.first;
  } catch (const MissingImage&) {
    throw;
  } catch (const std::runtime_error& error) {  // Those of the file system end up here, too.
    throw ImageError(fmt::format("the image {} cannot be used: {}", name, error.what()));
  }
}

/// An archive that the user has put there cannot be obtained again, and stays.
void tidy_image_cache() {
  const std::lock_guard guard(open_images().mutex);
  if (!std::exchange(open_images().has_unpacked, false)) return;
  const std::string cache = image_cache(),
                    setting = tracer::callers_variable("SEEDBED_IMAGE_CACHE_MIB");
  const std::uint64_t limit =
      (setting.empty() ? 20 << 10 : std::strtoull(setting.c_str(), nullptr, 10)) << 20;
  const os::Descriptor lock = locked_folder(cache, LOCK_EX);
  for (const char* temporary : {"/archive", "/partial"}) os::remove_tree(cache + temporary);
  std::multimap<fs::file_time_type, std::pair<std::string, std::uint64_t>> by_age;
  std::uint64_t total = 0;
  for (const fs::directory_entry& entry : fs::directory_iterator(cache)) {
    const std::string path = entry.path();
    if (path == cache + "/known" || (!entry.is_directory() && !fs::exists(path + ".id"))) continue;
    const std::uint64_t size = entry.is_directory()
                                   ? std::strtoull(word_in(path + "/size").c_str(), nullptr, 10)
                                   : entry.file_size();
    by_age.insert({entry.last_write_time(), {path, size}});
    total += size;
  }
  for (const auto& [time, entry] : by_age) {
    if (total <= limit || !locked_folder(entry.first, LOCK_EX | LOCK_NB)) continue;
    for (const char* suffix : {"", ".id"}) os::remove_tree(entry.first + suffix);
    total -= entry.second;
  }
}

}  // namespace seedbed::servers
