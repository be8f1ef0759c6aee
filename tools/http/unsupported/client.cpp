// It replaces the folder `client` in a build that lacks its libraries.
#include <stdexcept>

#include "tools/http/commands.h"

int seedbed::http::run_client(const std::string&, Arguments) {
  throw std::runtime_error("Seedbed was built without the headers of libcurl, PCRE2 or libxml2");
}
