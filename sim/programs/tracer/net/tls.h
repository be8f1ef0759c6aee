// TLS for the connections to stubs. It ends in the caller's own network stack, so the simulated
// network carries plain text, to which all decoders and faults apply. Every random byte follows
// from a seed, and nothing reads a clock.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::tracer {

/// The server's end of one connection.
class TlsSession {
 public:
  virtual ~TlsSession() = default;
  /// Takes bytes from the client, and returns the plain text in them.
  virtual std::string decrypt(std::string_view bytes) = 0;
  /// Takes plain text, which waits for the handshake, and returns all bytes that are due.
  virtual std::string encrypt(std::string_view text, bool is_last) = 0;
  /// Whether the client has closed the session, or it has failed.
  virtual bool has_ended() const = 0;
  virtual bool is_established() const = 0;
};

/// Its key follows from its seed, so all machines of a run have the same authority.
class CertificateAuthority {
 public:
  virtual ~CertificateAuthority() = default;
  /// Returns a file of PEM certificates, or a key store of Java, with the authority added.
  virtual std::string added_to(const std::string& store, bool is_java) = 0;
  /// The server has a certificate for these host names. The authority must outlive it.
  virtual std::unique_ptr<TlsSession> accept(const std::vector<std::string>& names,
                                             std::uint64_t seed) = 0;
};

/// Returns null if this machine lacks OpenSSL 3.
std::unique_ptr<CertificateAuthority> make_authority(std::uint64_t seed);

}  // namespace seedbed::tracer
