#include "sim/programs/tracer/kernel/standard_streams.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace seedbed::tracer {

namespace {

/// Returns the pipe's inode.
std::uint64_t open_pipe(os::Descriptor& reader, os::Descriptor& writer) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) os::fail("pipe");
  reader = os::Descriptor(ends[0]);
  writer = os::Descriptor(ends[1]);
  struct stat status = {};
  fstat(*reader, &status);
  return status.st_ino;
}

}  // namespace

StandardStreams::StandardStreams() {
  open_pipe(program_input_, input_);
  output_inode_ = open_pipe(output_, program_output_);
  fcntl(*output_, F_SETPIPE_SZ, 1 << 20);
  fcntl(*input_, F_SETFL, O_NONBLOCK);
  fcntl(*output_, F_SETFL, O_NONBLOCK);
}

bool StandardStreams::refill_input() {
  if (pending_input_.empty()) return false;
  const ssize_t n = write(*input_, pending_input_.data(), pending_input_.size());
  if (n > 0) pending_input_.erase(0, static_cast<std::size_t>(n));
  return n > 0;
}

std::size_t StandardStreams::drain_output() {
  const std::size_t before = output_text_.size();
  char bytes[65536];
  for (ssize_t n; (n = read(*output_, bytes, sizeof bytes)) > 0;) {
    output_text_.append(bytes, static_cast<std::size_t>(n));
    if (n < static_cast<ssize_t>(sizeof bytes)) break;
  }
  return output_text_.size() - before;
}

}  // namespace seedbed::tracer
