#include "sim/base/secrets.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cstdint>

#include "sim/base/credentials.h"

namespace seedbed::detail {

namespace {

bool is_letter_or_digit(char c) {
  return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/// Replaces each character that `escape` returns a text for.
std::string respelled(std::string_view text, const auto& escape) {
  std::string spelling;
  for (const char c : text) {
    const std::string other = is_letter_or_digit(c) ? "" : escape(c);
    spelling += other.empty() ? std::string(1, c) : other;
  }
  return spelling;
}

std::string with_backslashes(std::string_view text, std::string_view special) {
  return respelled(text, [&](char c) -> std::string {
    if (c == '\n') return "\\n";
    return special.find(c) == special.npos ? "" : std::string{'\\', c};
  });
}

/// Many encoders of JSON write all characters beyond ASCII as escapes of UTF-16.
std::string with_unicode_escapes(std::string_view text) {
  std::uint32_t code = 0;
  int bytes_left = 0;
  std::string spelling;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const int ones = std::countl_one(byte);
    code = (ones == 1 ? code << 6 : 0) | (byte & (0x7fU >> ones));
    bytes_left = (ones == 1 ? bytes_left : ones) - 1;
    if (ones == 0) spelling += c;
    if (bytes_left != 0) continue;
    if (code > 0xffff) spelling += fmt::format("\\u{:04x}", 0xd7c0 + (code >> 10));
    spelling += fmt::format("\\u{:04x}", code > 0xffff ? 0xdc00 + (code & 0x3ff) : code);
  }
  return spelling;
}

}  // namespace

void Secrets::add(std::string_view value) {
  if (value.size() < kShortest) return;
  const std::string in_json = with_backslashes(value, "\"\\");
  spellings_.insert({std::string(value), in_json, with_unicode_escapes(in_json),
                     with_backslashes(value, "\"\\/"), with_backslashes(value, "#\\"),
                     with_backslashes(value, "'\\")});
  spellings_.insert(respelled(value, [](char c) { return c == '\'' ? "''" : ""; }));
  for (const std::string& json : {in_json, with_unicode_escapes(in_json)})
    spellings_.insert(with_backslashes(json, "\"\\"));
  for (const char* special : {"\\", "'\\"}) {
    spellings_.insert(respelled(with_backslashes(value, special), [](char c) {
      return (c & 0x80) != 0 ? fmt::format("\\x{:02x}", c & 0xff) : "";
    }));
  }
  for (const std::string_view kept : {"-._~", "-._~/", "-._*", "-._~!*'()"}) {
    for (const char* space : {"%20", "+"}) {
      spellings_.insert(respelled(value, [&](char c) -> std::string {
        if (c == ' ') return space;
        return kept.find(c) != kept.npos ? "" : fmt::format("%{:02X}", c & 0xff);
      }));
    }
  }
  for (const char* apostrophe : {"", "&#39;", "&#x27;"}) {
    spellings_.insert(respelled(value, [&](char c) {
      if (c == '\'' || c == '"') return c == '"' ? "&quot;" : apostrophe;
      return c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : "";
    }));
  }
}

/// Returns the length of the secret with which the text begins, or 0.
std::size_t Secrets::secret_bytes_at(std::string_view text, bool begins_word) const {
  constexpr std::size_t kUnmistakable = 8;
  const auto common_with = [&](const std::string& secret) {
    return static_cast<std::size_t>(std::ranges::mismatch(secret, text).in1 - secret.begin());
  };
  const auto ends_word = [&](std::size_t size) {
    return size == text.size() || !is_letter_or_digit(text[size]);
  };
  // No spelling has more in common with the text than one of its neighbours in the order.
  const auto next = spellings_.lower_bound(text);
  const std::size_t common =
      std::max(next == spellings_.end() ? 0 : common_with(*next),
               next == spellings_.begin() ? 0 : common_with(*std::prev(next)));
  if (common >= kUnmistakable && ends_word(common)) return common;
  for (std::size_t size = common; size >= kShortest; --size) {
    const bool counts = size >= kUnmistakable || (begins_word && ends_word(size));
    if (counts && spellings_.contains(text.substr(0, size))) return size;
  }
  return 0;
}

std::string Secrets::masked(std::string_view text) const {
  if (spellings_.empty()) return std::string(text);
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const bool follows_escape =
        (at >= 2 && text[at - 2] == '\\') || (at >= 3 && text[at - 3] == '%');
    const bool begins_word = at == 0 || !is_letter_or_digit(text[at - 1]) || follows_escape;
    const std::size_t size = secret_bytes_at(text.substr(at), begins_word);
    result += size > 0 ? kMask : text.substr(at, 1);
    at += std::max<std::size_t>(size, 1);
  }
  return result;
}

}  // namespace seedbed::detail
