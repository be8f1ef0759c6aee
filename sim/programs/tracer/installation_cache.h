// Keeps installations in the user's cache, so that later commands need not repeat them. An entry
// counts only for the same Seedbed program, user and PATH, and while every file of the host that
// the installation has looked for is unchanged. A cache that cannot be used is no error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/programs/os/examined_files.h"

namespace seedbed::tracer {

std::optional<std::string> cached_installation(std::uint64_t key);
void cache_installation(std::uint64_t key, const os::ExaminedFiles& files, std::string_view bytes);

}  // namespace seedbed::tracer
