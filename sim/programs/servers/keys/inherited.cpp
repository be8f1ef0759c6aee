#include "sim/programs/servers/keys/inherited.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>
#include <vector>

#include "sim/base/credentials.h"
#include "sim/base/hash.h"
#include "sim/base/known_secrets.h"
#include "sim/base/secrets.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/programs/servers/node/parameters.h"

namespace seedbed::servers {

std::string checksum_of_variable(std::string_view name, std::string_view value) {
  return fmt::format("{:03x}", hash_of(hash_text(name), hash_text(value)) % 4096);
}

void settle_inherited_variables(Scenario& scenario) {
  std::vector<std::string> changed;
  const TextMap inherits = bind_parameters<Parameters>(scenario.parameters).inherits;
  for (const auto& [name, checksum] : inherits.entries()) {
    const std::optional<std::string> value = compose::shell_variable(std::string(name));
    if (!value || checksum_of_variable(name, *value) != checksum)
      changed.push_back(fmt::format("{}{}", name, value ? "" : " (not set)"));
    if (!value) continue;
    if (detail::is_secret_name(name) && detail::is_distinctive(*value))
      detail::keep_secret(name, *value);
    detail::keep_credentials_in(*value);
  }
  if (changed.empty()) return;
  scenario.warnings.push_back(fmt::format(
      "a replay may differ, because these variables have changed since the test ran: {}",
      fmt::join(changed, ", ")));
}

}  // namespace seedbed::servers
