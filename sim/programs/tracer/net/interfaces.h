// A machine's network interfaces. They follow from its address: one in 127.0.0.0/8 is a second
// address of `lo`, and any other one belongs to `eth0`, which also has the default route.
#pragma once

#include <net/if.h>
#include <net/if_arp.h>

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/programs/tracer/net/address.h"

namespace seedbed::tracer {

constexpr int kLoopbackIndex = 1, kEthernetIndex = 2;

struct Interface {
  bool is_loopback() const { return index == kLoopbackIndex; }
  std::uint32_t netmask() const { return ~std::uint32_t{0} << (32 - prefix); }
  std::uint32_t network() const { return address & netmask(); }
  std::uint32_t broadcast() const { return is_loopback() ? kAnyIp : address | ~netmask(); }
  /// The next hop of the default route. No machine has this address.
  std::uint32_t gateway() const { return network() + 1; }
  int mtu() const { return is_loopback() ? 65536 : 1500; }
  std::uint16_t hardware_type() const { return is_loopback() ? ARPHRD_LOOPBACK : ARPHRD_ETHER; }
  std::uint16_t flags() const {
    return IFF_UP | IFF_RUNNING | (is_loopback() ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST);
  }
  /// That of `eth0` is 02:42 followed by the IP address, as in a container.
  std::array<std::uint8_t, 6> hardware_address() const {
    if (is_loopback()) return {};
    const auto byte = [&](int shift) { return static_cast<std::uint8_t>(address >> shift); };
    return {0x02, 0x42, byte(24), byte(16), byte(8), byte(0)};
  }

  std::string_view name;
  int index = 0;
  std::uint32_t address = 0;
  std::uint8_t prefix = 0;  // The bits of the netmask.
};

inline std::vector<Interface> interfaces_of(std::uint32_t ip) {
  std::vector<Interface> all = {{"lo", kLoopbackIndex, kLocalhost, 8}};
  if (!is_loopback(ip)) all.push_back({"eth0", kEthernetIndex, ip, 16});
  return all;
}

}  // namespace seedbed::tracer
