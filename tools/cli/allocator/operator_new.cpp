// The standard `operator new`, for a program that is linked with mimalloc. The library's own
// version aborts when memory runs out. This one calls the new-handler, through which a worker
// reports that its run exceeded the memory limit (sim/host/worker.cpp). The library provides
// `operator delete`.
#include <algorithm>
#include <cstdlib>
#include <new>

namespace {

template <class Allocate>
void* allocate_or_throw(Allocate allocate) {
  while (true) {
    if (void* const memory = allocate()) return memory;
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

}  // namespace

void* operator new(std::size_t size) {
  return allocate_or_throw([=] { return std::malloc(size); });
}

void* operator new(std::size_t size, std::align_val_t alignment) {
  const std::size_t bytes = std::max(static_cast<std::size_t>(alignment), sizeof(void*));
  return allocate_or_throw([=] {
    void* memory = nullptr;
    return posix_memalign(&memory, bytes, size) == 0 ? memory : nullptr;
  });
}

void* operator new[](std::size_t size) { return ::operator new(size); }

void* operator new[](std::size_t size, std::align_val_t alignment) {
  return ::operator new(size, alignment);
}
