#include "sim/programs/os/file_digest.h"

#include <fmt/ranges.h>

#include <array>
#include <fstream>
#include <memory>
#include <span>

#include "sim/base/os/shared_library.h"

#if __has_include(<openssl/provider.h>)
#include <openssl/evp.h>

#define SEEDBED_CRYPTO(function) SEEDBED_FROM(kCrypto, function)

namespace seedbed::os {

constexpr SharedLibrary kCrypto = {{"libcrypto.so.3"}, "needs OpenSSL 3 to hash files"};

std::string file_digest(const std::string& file, const std::string& algorithm) {
  const std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> context(SEEDBED_CRYPTO(EVP_MD_CTX_new)(),
                                                                   SEEDBED_CRYPTO(EVP_MD_CTX_free));
  const EVP_MD* const kind = SEEDBED_CRYPTO(EVP_get_digestbyname)(algorithm.c_str());
  if (kind == nullptr || SEEDBED_CRYPTO(EVP_DigestInit)(context.get(), kind) != 1) return "";
  std::ifstream in(file, std::ios::binary);
  for (std::array<char, 65'536> block = {}; in;) {
    const auto size = static_cast<std::size_t>(in.read(block.data(), block.size()).gcount());
    SEEDBED_CRYPTO(EVP_DigestUpdate)(context.get(), block.data(), size);
  }
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest = {};
  unsigned size = 0;
  SEEDBED_CRYPTO(EVP_DigestFinal)(context.get(), digest.data(), &size);
  return in.eof() ? fmt::format("{:02x}", fmt::join(std::span(digest).first(size), "")) : "";
}

}  // namespace seedbed::os
#else
std::string seedbed::os::file_digest(const std::string&, const std::string&) {
  throw NotSimulated("needs a build with libssl-dev to hash files");
}
#endif
