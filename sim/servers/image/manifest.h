// The JSON documents of an image, in an OCI layout or in the contents of a `docker save` archive.
// All functions throw ImageError.
#pragma once

#include <string>
#include <vector>

#include "sim/servers/spec/application.h"

namespace seedbed::external {

/// The real paths of an image's parts, which all lie in its folder.
struct ImageParts {
  std::string config;
  std::vector<std::string> layers;  // From the lowest to the highest.
};
/// The folder must hold exactly one image for linux/amd64.
ImageParts parts_of_image(const std::string& folder);

struct ImageConfig {
  std::vector<std::string> entrypoint, command;
  std::vector<std::string> environment;   // Each is NAME=VALUE.
  std::vector<std::string> health_check;  // It begins with CMD, CMD-SHELL or NONE.
  std::string user, workdir, stop_signal;
  detail::HealthSchedule health_schedule = {};
  Duration health_timeout = {};
};
ImageConfig read_image_config(const std::string& file);

}  // namespace seedbed::external
