// The servers that a service can name with `like`. Each runs as one instance that trusts every
// client, on its usual port, and takes the settings that its official container image takes.
#pragma once

#include <span>
#include <string_view>

namespace seedbed::detail {

/// The scripts run in /bin/sh, in the node's /data.
struct CatalogueService {
  std::string_view name;
  std::string_view about;
  std::string_view program;       // A service's `command` may begin with it.
  std::string_view installation;  // The command that installs the program on the host.
  std::string_view prelude;       // It precedes each of the following scripts.
  std::string_view install;       // Its arguments are the files of `init`. "": none are accepted.
  std::string_view start;         // Its arguments are the options in the service's `command`.
  std::string_view health_check;
  std::string_view stop_signal = "SIGTERM";
};

std::span<const CatalogueService> service_catalogue();

}  // namespace seedbed::detail
