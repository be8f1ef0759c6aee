// Obtains an image by its name, through the container tools that the user has installed.
#pragma once

#include <string>

namespace seedbed::servers {

/// Whether the environment has SEEDBED_PULL=never, which rules out all downloads.
bool is_pulling_forbidden();

/// Returns an archive in `folder` with the image that Docker or Podman now has under this name.
/// Without them, an archive from an earlier call is used. A missing image is pulled if `may_pull`.
/// Throws MissingImage, or another ImageError.
std::string archive_of_image(std::string name, bool may_pull, const std::string& folder);

}  // namespace seedbed::servers
