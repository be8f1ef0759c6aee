#include "sim/scenario/keys/runtime_keys.h"

#include "sim/scenario/keys/draft.h"

namespace seedbed::detail {

void RuntimeKeys::check_key_of_servers(const Cursor& key) const {
  key.key_error("requires `protocol: servers`");
}

const FaultInfo* RuntimeKeys::own_fault(std::string_view key) const {
  return key == faults::kRollingRestartOfModel.name ? &faults::kRollingRestartOfModel : nullptr;
}

}  // namespace seedbed::detail
