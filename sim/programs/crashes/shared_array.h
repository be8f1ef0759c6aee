// Memory that forked processes share. It begins as zeros, and only the pages in use cost anything.
#pragma once

#include <sys/mman.h>

#include <cstddef>
#include <new>

namespace seedbed::crashes {

template <class T>
class SharedArray {
 public:
  explicit SharedArray(std::size_t size)
      : bytes_((size + 1) * sizeof(T)),
        memory_(mmap(nullptr, bytes_, PROT_READ | PROT_WRITE,
                     MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0)) {
    if (memory_ == MAP_FAILED) throw std::bad_alloc();
  }
  SharedArray(const SharedArray&) = delete;
  SharedArray& operator=(const SharedArray&) = delete;
  ~SharedArray() { munmap(memory_, bytes_); }

  T& operator[](std::size_t index) const { return static_cast<T*>(memory_)[index]; }

 private:
  std::size_t bytes_;
  void* memory_;
};

}  // namespace seedbed::crashes
