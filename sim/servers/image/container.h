// Services that run an image: what they take from it.
#pragma once

#include <memory>

#include "sim/servers/spec/application.h"

namespace seedbed::servers {

/// Obtains and unpacks the images, and fills in what the services leave to them. Throws CannotRun.
std::shared_ptr<const detail::Application> with_images(
    std::shared_ptr<const detail::Application> application);

}  // namespace seedbed::servers
