#include "sim/programs/servers/spec/service_catalogue.h"

#include <fmt/format.h>

namespace seedbed::servers {

std::string_view CatalogueService::field(std::string_view key) const {
  const std::string start = fmt::format("\n# {}: ", key);
  const std::size_t at = script.find(start);
  const std::string_view rest = at == script.npos ? "" : script.substr(at + start.size());
  return rest.substr(0, rest.find('\n'));
}

CommandLine CatalogueService::command(std::string_view function,
                                      std::span<const std::string> arguments) const {
  std::vector<std::string> words = {
      "/bin/sh", "-c",
      fmt::format("{0}command -v {1} >/dev/null ||\n"
                  "  {{ echo '{1} is not installed; install it with: {2}' >&2; exit 127; }}\n"
                  "{3} \"$@\"",
                  script, field("program"), field("installation"), function),
      std::string(name)};
  words.insert(words.end(), arguments.begin(), arguments.end());
  return keep_command(std::move(words));
}

}  // namespace seedbed::servers
