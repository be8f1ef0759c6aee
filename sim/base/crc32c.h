// CRC-32C (Castagnoli), the checksum of iSCSI, ext4 and etcd's log. It processes eight bytes per
// step (Kounavis and Berry 2005), whereas Boost.CRC processes one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace seedbed {

/// Entry [k][b] is the remainder of the byte b followed by k zero bytes.
inline constexpr auto kCrc32cTables = [] {
  constexpr std::uint32_t kReflectedPolynomial = 0x82F63B78;
  std::array<std::array<std::uint32_t, 256>, 8> tables{};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t crc = byte;
    for (auto& table : tables) {
      for (int bit = 0; bit < 8; ++bit) crc = crc >> 1 ^ (crc % 2 * kReflectedPolynomial);
      table[byte] = crc;
    }
  }
  return tables;
}();

inline std::uint32_t crc32c(std::string_view bytes) {
  const auto& t = kCrc32cTables;
  const auto at = [&bytes](std::size_t i) {
    return std::uint32_t{static_cast<std::uint8_t>(bytes[i])};
  };
  std::uint32_t crc = ~std::uint32_t{0};
  for (; bytes.size() >= 8; bytes.remove_prefix(8)) {
    crc ^= at(0) | at(1) << 8 | at(2) << 16 | at(3) << 24;
    crc = t[7][crc % 256] ^ t[6][(crc >> 8) % 256] ^ t[5][(crc >> 16) % 256] ^ t[4][crc >> 24] ^
          t[3][at(4)] ^ t[2][at(5)] ^ t[1][at(6)] ^ t[0][at(7)];
  }
  for (std::size_t i = 0; i < bytes.size(); ++i) crc = crc >> 8 ^ t[0][(crc ^ at(i)) % 256];
  return ~crc;
}

}  // namespace seedbed
