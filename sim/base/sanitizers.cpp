#include "sim/base/sanitizers.h"

#include <dlfcn.h>

namespace seedbed::detail {

bool has_address_sanitizer() {
  return kAddressSanitizer || dlsym(RTLD_DEFAULT, "__asan_init") != nullptr;
}

}  // namespace seedbed::detail
