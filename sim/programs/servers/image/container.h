// Services that run an image: what they take from it.
#pragma once

#include <memory>

#include "sim/programs/servers/spec/application.h"

namespace seedbed::servers {

/// Obtains and unpacks the images, and fills in what the services leave to them. Throws CannotRun.
std::shared_ptr<const Application> with_images(std::shared_ptr<const Application> application);
/// Returns the real folder of the files of an image other than `host`. Throws CannotRun.
std::string files_of_image(const Container& container);

}  // namespace seedbed::servers
