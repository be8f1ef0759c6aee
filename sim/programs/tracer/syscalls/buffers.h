// The memory that a call reads into or writes from.
#pragma once

#include <sys/uio.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

class Buffers {
 public:
  Buffers(Task& task, UserPtr<char> bytes, std::size_t size);
  Buffers(Task& task, UserPtr<iovec> pieces, std::size_t count);

  /// Linux transfers a little less than 2 GiB in one call.
  std::size_t size() const { return size_; }
  /// Returns the pieces that hold at most `most` bytes from `offset` on.
  std::vector<iovec> slice(std::size_t offset, std::size_t most) const;
  std::string gather(std::size_t offset, std::size_t most) const;
  /// Copies as many of the bytes as fit, and returns their number.
  std::size_t scatter(std::size_t offset, std::string_view bytes) const;
  std::size_t fill_with_random() const;

 private:
  void add(const iovec& piece);

  Task* task_;
  std::vector<iovec> pieces_;
  std::size_t size_ = 0;
};

}  // namespace seedbed::tracer
