// The servers that a service can name with `like`. Each runs as one instance that trusts every
// client, on its usual port, and takes the settings that its official container image takes.
//
// Each is a script in catalogue/, which runs in the node's /data. Its opening comment has the lines
// `about`, `program`, `installation` and optionally `stop_signal`. It defines these functions:
//
//   start OPTION...   runs the server
//   check             succeeds once it works
//   prepare FILE...   is optional, and creates its data from the files of `init`
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/base/command_line.h"

namespace seedbed::servers {

struct CatalogueService {
  /// Returns a line of the opening comment, or "".
  std::string_view field(std::string_view key) const;
  bool has_data_to_prepare() const { return script.find("\nprepare()") != script.npos; }
  CommandLine command(std::string_view function, std::span<const std::string> arguments = {}) const;

  std::string_view name, script;
};

/// The build generates this from the folder.
std::span<const CatalogueService> service_catalogue();

}  // namespace seedbed::servers
