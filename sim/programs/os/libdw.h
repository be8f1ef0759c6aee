// The library without which only the stacks of Go programs can be read.
#pragma once

#include <dlfcn.h>

namespace seedbed::os {

/// Returns null if this machine lacks it, or if Seedbed was built without its headers.
inline void* libdw() {
#if __has_include(<elfutils/libdw.h>)
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
#else
  return nullptr;
#endif
}

}  // namespace seedbed::os
