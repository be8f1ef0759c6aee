#include "sim/programs/tracer/syscalls/buffers.h"

#include <algorithm>
#include <climits>

namespace seedbed::tracer {

Buffers::Buffers(Task& task, UserPtr<char> bytes, std::size_t size) : task_(&task) {
  add({bytes.raw(), size});
}

Buffers::Buffers(Task& task, UserPtr<iovec> pieces, std::size_t count) : task_(&task) {
  if (count > IOV_MAX) throw Errno{EINVAL};
  for (const iovec& piece : task.read(pieces, count)) {
    if (piece.iov_len > SSIZE_MAX) throw Errno{EINVAL};
    add(piece);
  }
}

void Buffers::add(const iovec& piece) {
  constexpr std::size_t kLongestTransfer = 0x7ffff000;
  pieces_.push_back({piece.iov_base, std::min(piece.iov_len, kLongestTransfer - size_)});
  size_ += pieces_.back().iov_len;
}

std::vector<iovec> Buffers::slice(std::size_t offset, std::size_t most) const {
  std::vector<iovec> part;
  for (const iovec& piece : pieces_) {
    const std::size_t skipped = std::min(offset, piece.iov_len);
    const std::size_t size = std::min(most, piece.iov_len - skipped);
    if (size != 0) part.push_back({(UserPtr<char>::of(piece.iov_base) + skipped).raw(), size});
    offset -= skipped;
    most -= size;
  }
  return part;
}

std::string Buffers::gather(std::size_t offset, std::size_t most) const {
  std::string bytes;
  for (const iovec& piece : slice(offset, most)) {
    bytes.resize(bytes.size() + piece.iov_len);
    task_->copy_from(UserPtr<char>::of(piece.iov_base).address,
                     &bytes[bytes.size() - piece.iov_len], piece.iov_len);
  }
  return bytes;
}

std::size_t Buffers::scatter(std::size_t offset, std::string_view bytes) const {
  std::size_t done = 0;
  for (const iovec& piece : slice(offset, bytes.size())) {
    task_->copy_to(UserPtr<char>::of(piece.iov_base).address, &bytes[done], piece.iov_len);
    done += piece.iov_len;
  }
  return done;
}

std::size_t Buffers::fill_with_random() const {
  constexpr std::size_t kMostBytes = 32 << 20;
  std::string bytes(std::min(size_, kMostBytes), '\0');
  task_->kernel.fill_with_random(task_->process, bytes.data(), bytes.size());
  return scatter(0, bytes);
}

}  // namespace seedbed::tracer
