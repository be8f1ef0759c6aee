// Reads the fields of a packet of MySQL, which may have been cut. Missing ones are 0 or empty.
#pragma once

#include <fmt/format.h>

#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

namespace seedbed::traffic {

class MysqlFields {
 public:
  explicit MysqlFields(std::string_view payload) : rest_(payload) {}

  std::string_view rest() const { return rest_; }
  std::string_view bytes(std::uint64_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::uint64_t number(std::size_t size) {
    std::uint64_t value = 0;
    for (int shift = 0; const char c : bytes(size))
      value |= std::uint64_t{static_cast<unsigned char>(c)} << shift, shift += 8;
    return value;
  }
  /// Reads a length-encoded integer.
  std::uint64_t count() {
    const std::uint64_t first = number(1);
    return first < 0xfc ? first : number(first == 0xfc ? 2 : first == 0xfd ? 3 : 8);
  }
  std::string_view text() {
    return rest_.starts_with('\xfb') ? (bytes(1), "NULL") : bytes(count());
  }

  /// Reads a value of the binary protocol. The type's high bit marks an unsigned integer.
  std::string value(std::uint64_t type) {
    const auto integer = [&](unsigned size) {
      const std::uint64_t bits = number(size), unused = 64 - 8 * size;
      if ((type & kUnsigned) != 0) return std::to_string(bits);
      return std::to_string(static_cast<std::int64_t>(bits << unused) >> unused);
    };
    switch (type & 0xff) {
      case kTiny: return integer(1);
      case kShort:
      case kYear: return integer(2);
      case kLong:
      case kInt24: return integer(4);
      case kLongLong: return integer(8);
      case kFloat:
        return fmt::to_string(std::bit_cast<float>(static_cast<std::uint32_t>(number(4))));
      case kDouble: return fmt::to_string(std::bit_cast<double>(number(8)));
      case kNull: return "NULL";
      case kTimestamp:
      case kDate:
      case kDateTime: return MysqlFields(text()).date();
      case kTime: return MysqlFields(text()).duration();
      default: return std::string(text());
    }
  }

  static constexpr std::uint64_t kUnsigned = 0x8000;

 private:
  enum Type : std::uint8_t {
    kTiny = 1,
    kShort,
    kLong,
    kFloat,
    kDouble,
    kNull,
    kTimestamp,
    kLongLong,
    kInt24,
    kDate,
    kTime,
    kDateTime,
    kYear
  };

  std::string time_after(std::uint64_t days) {
    const std::uint64_t hours = 24 * days + number(1), minutes = number(1);
    return fmt::format("{:02}:{:02}:{:02}", hours, minutes, number(1));
  }
  std::string date() {
    const std::uint64_t year = number(2), month = number(1), day = number(1);
    return fmt::format("{}-{:02}-{:02}T{}", year, month, day, time_after(0));
  }
  std::string duration() {
    const std::string sign = number(1) == 0 ? "" : "-";
    return sign + time_after(number(4));
  }

  std::string_view rest_;
};

}  // namespace seedbed::traffic
