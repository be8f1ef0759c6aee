// A container image, unpacked in the user's cache folder. All processes share that folder, and each
// version of an image is unpacked once.
#pragma once

#include <string>

#include "sim/programs/servers/image/archive.h"
#include "sim/programs/servers/image/manifest.h"

namespace seedbed::servers {

struct Image {
  std::string root;  // The real folder of its files.
  ImageConfig config;
  std::string id = {};  // The digest of its configuration, as in Docker.
};

/// `name` is the absolute path of an OCI layout or an archive, with an optional #NAME, or a name
/// such as redis:7. This may start processes, so call it before any program is traced. Throws
/// ImageError.
const Image& open_image(const std::string& name, bool may_pull);
/// Removes the images that were used longest ago, until the cache is within its limit.
void tidy_image_cache();

}  // namespace seedbed::servers
