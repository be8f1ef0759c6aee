#include "sim/scenario/yaml/simple_flow.h"

#include <array>
#include <cstddef>
#include <utility>

namespace seedbed {

namespace {

constexpr bool is_flow_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
constexpr bool starts_flow_word(char c) { return is_flow_letter(c) || (c >= '0' && c <= '9'); }

constexpr std::array<bool, 256> kContinuesFlowWord = [] {
  std::array<bool, 256> table{};
  for (char c = ' '; c <= 'z'; ++c) {
    const bool is_allowed_sign = std::string_view(" _.%/()+-").find(c) != std::string_view::npos;
    table[static_cast<unsigned char>(c)] = starts_flow_word(c) || is_allowed_sign;
  }
  return table;
}();

/// Each function returns false if the text is outside the simple subset.
class SimpleFlowParser {
 public:
  SimpleFlowParser(std::string_view text, int source) : text_(text), source_(source) {}

  bool read_document(YamlNode& root) {
    return text_.size() <= kMaxLength && read_value(root, 0) && at_ == text_.size();
  }

 private:
  static constexpr std::size_t kMaxLength = 8192;
  static constexpr std::size_t kMaxKeyLength = 64;
  static constexpr int kMaxDepth = 8;

  char peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  Place place() const { return {1, static_cast<int>(at_) + 1, source_}; }
  /// Consumes `c` and the spaces after it.
  bool eat(char c) {
    if (peek() != c) return false;
    ++at_;
    while (peek() == ' ') ++at_;
    return true;
  }

  bool read_value(YamlNode& node, int depth) {
    node.place = place();
    if (peek() != '[' && peek() != '{') {
      node.kind = YamlNode::Kind::kScalar;
      return read_word(node.text);
    }
    const bool is_map = peek() == '{';
    node.kind = is_map ? YamlNode::Kind::kMap : YamlNode::Kind::kSequence;
    if (depth == kMaxDepth || !eat(peek())) return false;
    do {
      YamlNode child;
      if (is_map && (!read_key(child) || node.find(child.key) != nullptr)) return false;
      if (!read_value(child, depth + 1)) return false;
      node.children.push_back(std::move(child));
    } while (eat(','));
    return eat(is_map ? '}' : ']');
  }

  bool read_key(YamlNode& entry) {
    entry.key_place = place();
    return is_flow_letter(peek()) && read_word(entry.key) && entry.key.size() <= kMaxKeyLength &&
           text_[at_ - 1] != ' ' && text_.substr(at_).starts_with(": ") && eat(':');
  }

  /// A word may contain spaces, as in "becomes leader".
  bool read_word(std::string& out) {
    if (!starts_flow_word(peek())) return false;
    const std::size_t begin = at_;
    while (kContinuesFlowWord[static_cast<unsigned char>(peek())]) ++at_;
    std::string_view word = text_.substr(begin, at_ - begin);
    while (word.back() == ' ') word.remove_suffix(1);
    out = word;
    return word != "null" && word != "Null" && word != "NULL";
  }

  std::string_view text_;
  int source_;
  std::size_t at_ = 0;
};

}  // namespace

std::optional<YamlNode> parse_simple_flow(std::string_view text, int source) {
  YamlNode root;
  if (!SimpleFlowParser(text, source).read_document(root)) return std::nullopt;
  return root;
}

}  // namespace seedbed
