// The structure of the text that a TextWriter prints, so that no reader has to parse that text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed {

/// One value within the text.
struct TextPart {
  /// A named field, an item of a sequence, or one half of a pair.
  enum class Kind : std::uint8_t { kField, kItem, kKey, kValue };
  Kind kind = Kind::kField;
  std::string name;       // Only a field has one.
  std::size_t depth = 0;  // The number of parts that contain it.
  std::size_t begin = 0;  // The offsets of the value in the text.
  std::size_t end = 0;
};

class TextOutline {
 public:
  void open(TextPart::Kind kind, std::string_view name, std::size_t offset);
  /// Ends the innermost part that is open.
  void close(std::size_t offset);
  /// Each part comes before those that it contains.
  const std::vector<TextPart>& parts() const { return parts_; }

 private:
  std::vector<TextPart> parts_;
  std::vector<std::size_t> open_;  // Indices in `parts_`.
};

}  // namespace seedbed
