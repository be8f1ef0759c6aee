#include "sim/programs/tracer/net/tls.h"

#if __has_include(<openssl/provider.h>)
#include <openssl/err.h>
#include <openssl/pkcs12.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <array>
#include <map>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/os/shared_library.h"

#define SEEDBED_SSL(function) SEEDBED_FROM(kOpenSsl, function)

namespace seedbed::tracer {

namespace {

constexpr os::SharedLibrary kOpenSsl = {{"libssl.so.3"}, "needs OpenSSL 3 for TLS"};

template <class T>
using SslPtr = std::unique_ptr<T, void (*)(T*)>;

/// Returns the library's context, whose next random bytes then depend only on the seed.
OSSL_LIB_CTX* seeded_library(std::uint64_t seed) {
  static OSSL_LIB_CTX* const library = [] {
    SEEDBED_SSL(OPENSSL_init_ssl)(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_NO_ATEXIT, nullptr);
    OSSL_LIB_CTX* const own = SEEDBED_SSL(OSSL_LIB_CTX_new)();
    SEEDBED_SSL(RAND_set_DRBG_type)(own, "TEST-RAND", nullptr, nullptr, nullptr);
    return own;
  }();
  std::array<std::uint64_t, 256> entropy = {};
  unsigned strength = 1'024;
  const OSSL_PARAM parameters[] = {
      OSSL_PARAM_octet_string("test_entropy", entropy.data(), sizeof entropy),
      OSSL_PARAM_uint("strength", &strength), OSSL_PARAM_END};
  for (EVP_RAND_CTX* generator :
       {SEEDBED_SSL(RAND_get0_public)(library), SEEDBED_SSL(RAND_get0_private)(library)}) {
    for (std::uint64_t& word : entropy) word = seed = hash_of(seed);
    const bool is_set =
        generator && SEEDBED_SSL(EVP_RAND_CTX_set_params)(generator, parameters) == 1;
    SEEDBED_ASSERT(is_set, "OpenSSL takes its random bytes from the seed");
  }
  return library;
}

BIO* new_buffer() { return SEEDBED_SSL(BIO_new)(SEEDBED_SSL(BIO_s_mem)()); }

std::string drained(BIO* buffer) {
  std::string bytes(SEEDBED_SSL(BIO_ctrl_pending)(buffer), '\0');
  SEEDBED_SSL(BIO_read)(buffer, bytes.data(), static_cast<int>(bytes.size()));
  return bytes;
}

// --- Certificates

/// It is valid on every date that a run can have.
struct Credential {
  using Extensions = std::map<std::string, std::string>;

  Credential(const std::string& name, Extensions extensions, const Credential* issuer,
             std::uint64_t seed)
      : key(SEEDBED_SSL(EVP_PKEY_Q_keygen)(seeded_library(seed), nullptr, "EC", "P-256"),
            SEEDBED_SSL(EVP_PKEY_free)),
        certificate(SEEDBED_SSL(X509_new_ex)(seeded_library(seed + 1), nullptr),
                    SEEDBED_SSL(X509_free)) {
    X509* const own = certificate.get();
    if (issuer == nullptr) issuer = this;
    SEEDBED_SSL(X509_set_version)(own, X509_VERSION_3);
    SEEDBED_SSL(ASN1_INTEGER_set_uint64)
    (SEEDBED_SSL(X509_get_serialNumber)(own), hash_of(seed) | 1);
    SEEDBED_SSL(ASN1_TIME_set_string)(SEEDBED_SSL(X509_getm_notBefore)(own), "700101000000Z");
    SEEDBED_SSL(ASN1_TIME_set_string)(SEEDBED_SSL(X509_getm_notAfter)(own), "99991231235959Z");
    const auto subject_of = SEEDBED_SSL(X509_get_subject_name);
    const auto add_entry = SEEDBED_SSL(X509_NAME_add_entry_by_txt);
    add_entry(subject_of(own), "CN", MBSTRING_ASC,
              reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
    SEEDBED_SSL(X509_set_issuer_name)(own, subject_of(issuer->certificate.get()));
    SEEDBED_SSL(X509_set_pubkey)(own, key.get());
    X509V3_CTX context = {};
    SEEDBED_SSL(X509V3_set_ctx)(&context, issuer->certificate.get(), own, nullptr, nullptr, 0);
    extensions["subjectKeyIdentifier"] = "hash";
    for (const auto& [kind, value] : extensions) {
      const SslPtr<X509_EXTENSION> extension(
          SEEDBED_SSL(X509V3_EXT_nconf)(nullptr, &context, kind.c_str(), value.c_str()),
          SEEDBED_SSL(X509_EXTENSION_free));
      SEEDBED_SSL(X509_add_ext)(own, extension.get(), -1);
    }
    const int size = SEEDBED_SSL(X509_sign)(own, issuer->key.get(), SEEDBED_SSL(EVP_sha256)());
    SEEDBED_ASSERT(size > 0, "a certificate can be signed");
  }

  SslPtr<EVP_PKEY> key;
  SslPtr<X509> certificate;
};

std::string encoded(const X509* certificate, int (*write)(BIO*, const X509*)) {
  const SslPtr<BIO> buffer(new_buffer(), SEEDBED_SSL(BIO_vfree));
  write(buffer.get(), certificate);
  return drained(buffer.get());
}

std::string big_endian(std::uint64_t number, int size) {
  std::string bytes;
  while (size-- > 0) bytes += static_cast<char>(number >> 8 * size);
  return bytes;
}

/// Returns a store in the format JKS, which every Java reads. The old one may also be PKCS #12.
std::string java_store_with(const std::string& old, const X509* added) {
  const std::string magic = big_endian(0xfeedfeed'00000002, 8);
  std::string entries, digest(20, '\0');
  std::uint32_t count = 0;
  const auto add = [&](const X509* certificate) {
    const auto sized = [](const std::string& text, int size) {
      return big_endian(text.size(), size) + text;
    };
    entries += big_endian(2, 4) + sized("seedbed-" + std::to_string(++count), 2) +
               big_endian(0, 8) + sized("X.509", 2) +
               sized(encoded(certificate, SEEDBED_SSL(i2d_X509_bio)), 4);
  };
  const auto* bytes = reinterpret_cast<const unsigned char*>(old.data());
  if (old.starts_with(magic) && old.size() >= 12 + digest.size()) {
    for (std::size_t i = 8; i < 12; ++i) count = count << 8 | bytes[i];
    entries = old.substr(12, old.size() - 12 - digest.size());
  } else if (const SslPtr<PKCS12> store(SEEDBED_SSL(d2i_PKCS12)(nullptr, &bytes, std::ssize(old)),
                                        SEEDBED_SSL(PKCS12_free));
             store) {
    STACK_OF(X509)* all = nullptr;
    SEEDBED_SSL(PKCS12_parse)(store.get(), nullptr, nullptr, nullptr, &all);
    const SslPtr<OPENSSL_STACK> stack(reinterpret_cast<OPENSSL_STACK*>(all),
                                      SEEDBED_SSL(OPENSSL_sk_free));
    while (void* const next = SEEDBED_SSL(OPENSSL_sk_shift)(stack.get()))
      add(SslPtr<X509>(static_cast<X509*>(next), SEEDBED_SSL(X509_free)).get());
  }
  add(added);
  const std::string store = magic + big_endian(count, 4) + entries;
  // The checksum begins with the usual password in UTF-16, and the format's fixed salt.
  const std::string checked =
      std::string("\0c\0h\0a\0n\0g\0e\0i\0t", 16) + "Mighty Aphrodite" + store;
  const auto hash = SEEDBED_SSL(EVP_Q_digest);
  hash(nullptr, "SHA1", nullptr, checked.data(), checked.size(),
       reinterpret_cast<unsigned char*>(digest.data()), nullptr);
  return store + digest;
}

// --- Sessions

class OpenSslSession final : public TlsSession {
 public:
  OpenSslSession(SSL_CTX* server, std::uint64_t seed)
      : ssl_(SEEDBED_SSL(SSL_new)(server), SEEDBED_SSL(SSL_free)), seed_(seed) {
    SEEDBED_SSL(SSL_set_bio)(ssl_.get(), input_, output_);
    SEEDBED_SSL(SSL_set_accept_state)(ssl_.get());
  }

  std::string decrypt(std::string_view bytes) override {
    std::string text;
    seeded_library(++seed_);
    SEEDBED_SSL(ERR_clear_error)();
    SEEDBED_SSL(BIO_write)(input_, bytes.data(), static_cast<int>(bytes.size()));
    for (std::array<char, 4'096> part = {}; !has_ended_;) {
      const int size = SEEDBED_SSL(SSL_read)(ssl_.get(), part.data(), part.size());
      is_established_ |= SEEDBED_SSL(SSL_is_init_finished)(ssl_.get()) == 1;
      if (size > 0) text.append(part.data(), static_cast<std::size_t>(size));
      else if (SEEDBED_SSL(SSL_get_error)(ssl_.get(), size) == SSL_ERROR_WANT_READ) break;
      else has_ended_ = true;
    }
    return text;
  }

  std::string encrypt(std::string_view text, bool is_last) override {
    waiting_ += text;
    seeded_library(++seed_);
    if (is_established_ && !waiting_.empty()) {
      SEEDBED_SSL(SSL_write)(ssl_.get(), waiting_.data(), static_cast<int>(waiting_.size()));
      waiting_.clear();
    }
    if (is_established_ && is_last) SEEDBED_SSL(SSL_shutdown)(ssl_.get());
    return drained(output_);
  }

  bool has_ended() const override { return has_ended_; }
  bool is_established() const override { return is_established_; }

 private:
  SslPtr<SSL> ssl_;
  BIO *input_ = new_buffer(), *output_ = new_buffer();  // `ssl_` owns them.
  std::uint64_t seed_;
  std::string waiting_;
  bool is_established_ = false, has_ended_ = false;
};

class OpenSslAuthority final : public CertificateAuthority {
 public:
  explicit OpenSslAuthority(std::uint64_t seed)
      : seed_(seed),
        root_("Seedbed authority",
              {{"basicConstraints", "critical,CA:TRUE"}, {"keyUsage", "critical,keyCertSign"}},
              nullptr, seed) {}

  std::string added_to(const std::string& store, bool is_java) override {
    if (is_java) return java_store_with(store, root_.certificate.get());
    return store + "\n" + encoded(root_.certificate.get(), SEEDBED_SSL(PEM_write_bio_X509));
  }

  std::unique_ptr<TlsSession> accept(const std::vector<std::string>& names,
                                     std::uint64_t seed) override {
    std::string list;
    for (const std::string& name : names) list += (list.empty() ? "DNS:" : ",DNS:") + name;
    if (!servers_.contains(list)) servers_.emplace(list, new_server(list));
    return std::make_unique<OpenSslSession>(servers_.at(list).get(), seed);
  }

 private:
  SslPtr<SSL_CTX> new_server(const std::string& names) const {
    const Credential leaf("Seedbed stub",
                          {{"authorityKeyIdentifier", "keyid"},
                           {"extendedKeyUsage", "serverAuth"},
                           {"subjectAltName", names}},
                          &root_, hash_of(seed_, hash_text(names)));
    SslPtr<SSL_CTX> server(SEEDBED_SSL(SSL_CTX_new_ex)(seeded_library(seed_ + 2), nullptr,
                                                       SEEDBED_SSL(TLS_server_method)()),
                           SEEDBED_SSL(SSL_CTX_free));
    SEEDBED_SSL(SSL_CTX_use_certificate)(server.get(), leaf.certificate.get());
    SEEDBED_SSL(SSL_CTX_use_PrivateKey)(server.get(), leaf.key.get());
    // A session that can be resumed would hold the real time.
    SEEDBED_SSL(SSL_CTX_set_options)(server.get(), SSL_OP_NO_TICKET);
    SEEDBED_SSL(SSL_CTX_set_num_tickets)(server.get(), 0);
    SEEDBED_SSL(SSL_CTX_ctrl)(server.get(), SSL_CTRL_SET_SESS_CACHE_MODE, 0, nullptr);
    return server;
  }

  std::uint64_t seed_;
  Credential root_;
  std::map<std::string, SslPtr<SSL_CTX>> servers_;
};

}  // namespace

std::unique_ptr<CertificateAuthority> make_authority(std::uint64_t seed) {
  return kOpenSsl.open() == nullptr ? nullptr : std::make_unique<OpenSslAuthority>(seed);
}

}  // namespace seedbed::tracer

#else

std::unique_ptr<seedbed::tracer::CertificateAuthority> seedbed::tracer::make_authority(
    std::uint64_t) {
  return nullptr;
}

#endif
