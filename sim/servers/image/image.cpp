#include "sim/servers/image/image.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>

#include "sim/base/hash.h"
#include "sim/external/base/cache_folder.h"
#include "sim/external/base/descriptor.h"
#include "sim/external/machine/host_paths.h"
#include "sim/servers/image/engine.h"
#include "sim/servers/image/layer.h"

namespace seedbed::external {

namespace {

namespace fs = std::filesystem;

/// Only its owner may enter it, since an image can hold secrets and world-writable folders.
std::string image_cache() {
  const std::string folder = cache_folder() + "/images";
  fs::create_directories(folder);
  fs::permissions(folder, fs::perms::owner_all);
  return fs::canonical(folder);
}

/// The digests in an image are its own claims, so the key is the identity of the file instead.
std::uint64_t version_of(const std::string& source) {
  const std::string file = fs::is_directory(source) ? source + "/index.json" : source;
  struct stat status = {};
  if (stat(file.c_str(), &status) != 0) {
    throw ImageError("expected an archive, or an OCI layout with index.json");
  }
  return hash_text(fmt::format("{} {} {} {} {}", source, status.st_ino, status.st_size,
                               status.st_ctim.tv_sec, status.st_ctim.tv_nsec));
}

void unpack_image(std::string source, const std::string& folder) {
  if (!fs::is_directory(source)) {
    UnpackBudget budget;
    apply_layer(source, folder + "/archive", budget);
    source = folder + "/archive";
  }
  const ImageParts parts = parts_of_image(source);
  read_image_config(parts.config);  // This refuses another platform before the long part.
  fs::copy_file(parts.config, folder + "/config.json");
  fs::create_directory(folder + "/root");
  UnpackBudget budget;
  for (const std::string& layer : parts.layers) apply_layer(layer, folder + "/root", budget);
  remove_tree(folder + "/archive");
}

Image load_image(const std::string& name, bool may_pull) {
  const std::string cache = image_cache(), partial = cache + "/partial";
  const Descriptor lock(open(cache.c_str(), O_RDONLY | O_CLOEXEC));
  while (flock(*lock, LOCK_EX) != 0 && errno == EINTR) continue;
  const std::string source = name.starts_with('/') ? name : archive_of_image(name, may_pull, cache);
  const std::string folder = fmt::format("{}/{:016x}", cache, version_of(source));
  if (!fs::exists(folder)) {
    remove_tree(partial);
    fs::create_directory(partial);
    try {
      unpack_image(source, partial);
    } catch (...) {
      remove_tree(partial);
      throw;
    }
    fs::rename(partial, folder);
  }
  return {folder + "/root", read_image_config(folder + "/config.json")};
}

}  // namespace

const Image& open_image(const std::string& name, bool may_pull) {
  static std::mutex mutex;
  static std::map<std::string, Image> known;
  const std::lock_guard lock(mutex);
  if (const auto found = known.find(name); found != known.end()) return found->second;
  try {
    return known[name] = load_image(name, may_pull);
  } catch (const std::runtime_error& error) {  // Those of the file system end up here, too.
    throw ImageError(fmt::format("the image {} cannot be used: {}", name, error.what()));
  }
}

}  // namespace seedbed::external
