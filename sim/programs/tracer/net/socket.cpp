#include "sim/programs/tracer/net/socket.h"

#include <cerrno>

#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

Socket::Socket(Network& network, int domain, int kind)
    : family(domain), type(kind), number(network.next_socket_number()), network_(network) {
  local.address = wildcard();
}

std::uint32_t Socket::wildcard() const {
  return family != AF_INET6 ? kAnyIp : options.v6_only != 0 ? kAnyIp6 : kAnyIpBoth;
}

int Socket::bind(Endpoint address) {
  if (!is_wildcard(address.address) && !network_.is_own(address.address)) return EADDRNOTAVAIL;
  if (is_bound_ || has_peer()) return EINVAL;
  if (const int error = network_.ports().bind(*this, address)) return error;
  is_bound_ = true;
  has_chosen_ip_ = !is_wildcard(address.address);
  has_chosen_port_ = address.port != 0;
  return 0;
}

int Socket::bind_any_port() {
  if (is_bound_) return 0;
  const int error = network_.ports().bind(*this, {has_chosen_ip_ ? local.address : wildcard(), 0});
  is_bound_ = error == 0;
  return error;
}

Endpoint Socket::source_for(Endpoint to) const {
  if (!is_wildcard(local.address)) return local;
  if (to.address == kLocalhost6) return {kLocalhost6, local.port};
  const bool is_to_localhost = network_.is_own(to.address) && to.address != network_.ip();
  return {is_to_localhost ? kLocalhost : network_.ip(), local.port};
}

void Socket::unbind_automatic() {
  if (has_chosen_port_ || !is_bound_) return;
  network_.ports().unbind(*this);
  is_bound_ = false;
}

void Socket::note_shutdown(int how) {
  shut_for_reading_ |= how != SHUT_WR;
  shut_for_writing_ |= how != SHUT_RD;
  wake_all();
}

}  // namespace seedbed::tracer
