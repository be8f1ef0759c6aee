#include "sim/host/errors.h"

#include <fmt/format.h>

#include <cerrno>
#include <fstream>
#include <optional>
#include <system_error>

#include "sim/base/os/replacement.h"
#include "sim/host/format.h"

namespace seedbed::host {

std::string not_written(std::string_view where) {
  return fmt::format("{}: write failed: {}", shown(where), std::generic_category().message(errno));
}

void fail_to_write(std::string_view where) {
  const bool lost = errno == ENOSPC || errno == EDQUOT || errno == EFBIG || errno == EIO;
  if (lost) throw LostResult(not_written(where));
  throw BadInput(not_written(where));
}

void write_file(const std::string& path, std::string_view content, std::ios::openmode mode) {
  std::optional<os::Replacement> replacement;
  if (!(mode & std::ios::app)) replacement.emplace(path);
  std::ofstream out(replacement ? replacement->draft() : path, std::ios::binary | mode);
  out.write(content.data(), static_cast<std::streamsize>(content.size()));
  out.close();
  if (!out || (replacement && !replacement->commit())) fail_to_write(path);
}

}  // namespace seedbed::host
