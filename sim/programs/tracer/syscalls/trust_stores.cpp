#include "sim/programs/tracer/syscalls/trust_stores.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>

#include "sim/base/hash.h"
#include "sim/base/list_text.h"

namespace seedbed::tracer {

bool redirect_trust_store(Task& task, NodePath& path) {
  // Distributions use these names, and so do the libraries that bring their own store.
  constexpr std::string_view kNames =
      "ca-bundle.crt, ca-bundle.pem, ca-certificates.crt, cacert.pem, cacerts, cacerts.txt, "
      "tls-ca-bundle.pem";
  Machine& machine = task.machine();
  const TlsOptions& tls = machine.options().tls;
  if (tls.servers.empty()) return false;
  const std::string &given = path.given(), name = given.substr(given.rfind('/') + 1);
  const bool is_store =
      list_contains(kNames, name) || std::ranges::count(tls.trust_stores, given) > 0 ||
      list_contains("/etc/ssl/cert.pem, /etc/pki/tls/cert.pem, /usr/lib/ssl/cert.pem", given);
  std::error_code missing;
  if (!is_store || !std::filesystem::is_regular_file(path.target(), missing)) return false;
  CertificateAuthority* const authority = machine.network().authority();
  std::ifstream file(path.target(), std::ios::binary);
  if (authority == nullptr || !file) return false;
  const std::string store(std::istreambuf_iterator<char>(file), {});
  const std::string copy = machine.real(fmt::format("/.seedbed/trust-{:x}", hash_text(store)));
  if (!std::filesystem::exists(copy))
    std::ofstream(copy, std::ios::binary) << authority->added_to(store, name == "cacerts");
  path.redirect(copy);
  return true;
}

}  // namespace seedbed::tracer
