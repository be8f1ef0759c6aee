// The part of a TCP socket that speaks TLS on behalf of a stub. See tls.h.
#include <strings.h>

#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

/// A client begins TLS with its first bytes, or after the command STARTTLS.
std::string TcpSocket::plain_text_of(std::string_view bytes) {
  constexpr char kHandshake = 0x16;
  constexpr std::string_view kStartTls = "STARTTLS\r\n";
  if (!tls_ && bytes.starts_with(kHandshake) &&
      (last_sent_.empty() || strcasecmp(last_sent_.c_str(), kStartTls.data()) == 0))
    tls_ = network_.accept_tls(peer.address);
  if (!tls_) {
    last_sent_ += bytes;
    last_sent_.erase(0, last_sent_.size() - std::min(last_sent_.size(), kStartTls.size()));
    return std::string(bytes);
  }
  std::string text = tls_->decrypt(bytes);
  received_ += tls_->encrypt("", false);
  if (unread() > 0) wake_readers();
  if (tls_->has_ended() && !tls_->is_established())
    network_.failures.handshakes.insert(peer.address);
  return text;
}

}  // namespace seedbed::tracer
