// A message of raw bytes, for libraries that encode their own messages, and a way to carry
// Seedbed's structs through a library that accepts only bytes.
//
//   void print_packet(std::string_view bytes, TextWriter& d) { d("term", decode(bytes).term); }
//   ctx.send(to, Bytes<print_packet>{std::string(buffer, size)});
//   const kv::Request request = from_bytes<kv::Request>(to_bytes(original));
#pragma once

#include <fmt/format.h>

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include "sim/base/assert.h"
#include "sim/base/describe.h"
#include "sim/base/text.h"

namespace seedbed {

namespace detail {

inline void print_hex(std::string_view bytes, TextWriter& d) {
  constexpr std::size_t kMostShown = 32;
  std::string hex;
  for (const char c : bytes.substr(0, kMostShown)) hex += fmt::format("{:02x}", c & 0xff);
  d("size", bytes.size())("hex", bytes.size() > kMostShown ? hex + "..." : hex);
}

/// Writes fields in the order of `describe`: numbers as 8 bytes, and containers after their size.
class Encoder {
 public:
  Encoder& operator()(std::string_view, const auto& value) { return walk(*this, value), *this; }
  void enter(const auto& value) { visit_fields(value, *this); }
  void word(std::uint64_t value, std::size_t) {
    for (int i = 0; i < 8; ++i) bytes += static_cast<char>(value >> (8 * i));
  }
  void text(std::string_view text) { word(text.size(), 0), bytes += text; }

  std::string bytes;
};

class Decoder {
 public:
  explicit Decoder(std::string_view bytes) : rest_(bytes) {}
  /// `describe` is const, but its object was made to be filled in.
  template <class T>
  Decoder& operator()(std::string_view, const T& field) {
    return read(const_cast<T&>(field)), *this;
  }
  bool is_at_end() const { return rest_.empty(); }

 private:
  template <class T>
  void read(T& value) {
    if constexpr (std::integral<T> || std::is_enum_v<T>) {
      value = static_cast<T>(word());
    } else if constexpr (std::same_as<T, Duration> || std::same_as<T, Time>) {
      value = T(static_cast<std::int64_t>(word()));
    } else if constexpr (std::same_as<T, NodeId>) {
      read(value.value);
    } else if constexpr (std::same_as<T, std::string>) {
      value = take(word());
    } else if constexpr (Describable<T>) {
      visit_fields(value, *this);
    } else if constexpr (requires { value.has_value(); }) {
      if (word() != 0) read(value.emplace());
    } else {
      static_assert(
          requires { value.emplace_back(); }, "from_bytes cannot read this type of field");
      for (std::uint64_t left = word(); left > 0; --left) read(value.emplace_back());
    }
  }
  std::uint64_t word() {
    std::uint64_t value = 0;
    for (const char c : take(8)) value = value >> 8 | std::uint64_t(c & 0xff) << 56;
    return value;
  }
  std::string_view take(std::uint64_t size) {
    SEEDBED_ASSERT(size <= rest_.size(), "from_bytes has received too few bytes");
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return taken;
  }

  std::string_view rest_;
};

}  // namespace detail

/// `Print` lists the fields that traces and `why` show for the bytes.
template <void (*Print)(std::string_view bytes, TextWriter& d) = detail::print_hex>
struct Bytes {
  static constexpr auto kName = "Bytes";
  std::string data;

  template <class Visitor>
  constexpr void describe(Visitor& d) const {
    if constexpr (std::same_as<Visitor, TextWriter>) {
      Print(data, d);
    } else {
      d("data", data);
    }
  }
};

/// Unlike a copy of the struct's memory, the result has no padding and is the same on any machine.
template <Described T>
std::string to_bytes(const T& value) {
  detail::Encoder encoder;
  visit_fields(value, encoder);
  return std::move(encoder.bytes);
}

/// Fails the check `assert` unless `bytes` came from `to_bytes` of a T.
template <Described T>
T from_bytes(std::string_view bytes) {
  T value{};
  detail::Decoder decoder(bytes);
  visit_fields(value, decoder);
  SEEDBED_ASSERT(decoder.is_at_end(), "from_bytes has received too many bytes");
  return value;
}

}  // namespace seedbed
