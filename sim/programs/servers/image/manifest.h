// The JSON documents of an image, in an OCI layout or in the contents of a `docker save` archive.
// All functions throw ImageError.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/servers/spec/application.h"

namespace seedbed::servers {

/// A file in an image's folder.
struct Blob {
  std::string file;
  std::string digest;  // What the image claims of it, or "".
};
struct ImageParts {
  Blob config;
  std::vector<Blob> layers;  // From the lowest to the highest.
};
/// Returns the image for linux/amd64 with this name. Without a name, there must be only one.
ImageParts parts_of_image(const std::string& folder, const std::string& name = "");
/// Returns the blob's digest, which must be the one that is claimed.
std::string verified_digest(const Blob& blob);

struct ImageConfig {
  std::vector<std::string> entrypoint, command;
  std::vector<std::string> environment;   // Each is NAME=VALUE.
  std::vector<std::string> health_check;  // It begins with CMD, CMD-SHELL or NONE.
  std::string user, workdir, stop_signal;
  HealthSchedule health_schedule = {};
  Duration health_timeout = {};
  std::vector<std::string> volumes = {};
};
ImageConfig read_image_config(const std::string& file);

}  // namespace seedbed::servers
