// The servers for which a machine's network stack provides TLS. See tls.h.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace seedbed::tracer {

/// A node's file with the certificate of the run's authority.
inline constexpr const char* kAuthorityFile = "/.seedbed/authority.pem";

struct TlsOptions {
  std::uint64_t authority = 0;                                     // Its seed.
  std::map<std::uint32_t, std::vector<std::string>> servers = {};  // The names of each address.
  std::vector<std::string> trust_stores = {};  // In addition to those with well-known names.
};

}  // namespace seedbed::tracer
