// A library that is loaded at its first use, so that only its headers are needed for a build.
//
//   constexpr SharedLibrary kZlib = {{"libz.so.1"}, "compression needs zlib"};
//   SEEDBED_FROM(kZlib, inflate)(&stream, 0);
#pragma once

#include <dlfcn.h>

#include <array>

#include "sim/base/os/errors.h"

namespace seedbed::os {

struct SharedLibrary {
  /// Returns null if this machine has none of the files.
  void* open() const {
    for (const char* file : files) {
      if (void* const handle = file ? dlopen(file, RTLD_LAZY | RTLD_LOCAL) : nullptr) return handle;
    }
    return nullptr;
  }
  /// Throws NotSimulated if the library or the function is missing.
  void* find(const char* function) const {
    void* const handle = open();
    if (void* const address = handle ? dlsym(handle, function) : nullptr) return address;
    throw NotSimulated(complaint);
  }

  std::array<const char*, 2> files;
  const char* complaint;
};

}  // namespace seedbed::os

#define SEEDBED_FROM(library, function)                     \
  ([] {                                                     \
    static void* const loaded = (library).find(#function);  \
    return reinterpret_cast<decltype(&(function))>(loaded); \
  }())
