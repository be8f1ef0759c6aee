// The steps of main().
#pragma once

namespace seedbed::cli {

/// From now on, a plugin that ends the process while it is loaded gets a message and exit code 2.
void report_plugins_that_crash();

}  // namespace seedbed::cli
