// Reads JSONPath, as RFC 9535 defines it. The scenario reader uses this to refuse a wrong path, and
// tools/http/client/json_query.cpp evaluates the result.
//
// Two spellings of other dialects are accepted too, because neither has another meaning: a name
// with further characters, as in $.order-id, and a dot before a bracket, as in $.items.[0].
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/servers/conversation/text.h"

namespace seedbed::conversation {

struct PathNode {
  enum class Kind : char {
    kRoot,         // $, followed by the segments in `children`.
    kCurrent,      // @, likewise.
    kChildren,     // A segment, with its selectors in `children`.
    kDescendants,  // Likewise.
    kName,
    kIndex,
    kSlice,
    kWildcard,
    kFilter,
    kOr,
    kAnd,
    kNot,
    kComparison,  // `text` is its operator.
    kFunction,    // `text` is its name.
    kString,
    kScalar,  // `text` is a number, true, false or null.
  };

  bool is_query() const { return kind <= Kind::kCurrent; }
  /// Whether it is a query that selects at most one node.
  bool is_singular() const {
    return is_query() && std::ranges::all_of(children, [](const PathNode& segment) {
             return segment.kind == Kind::kChildren && segment.children.size() == 1 &&
                    segment.children[0].kind <= Kind::kIndex;
           });
  }

  Kind kind = Kind::kRoot;
  std::string text = {};
  std::vector<PathNode> children = {};
  std::array<std::optional<std::int64_t>, 3> numbers = {};  // An index, or start, end and step.
};

class PathParser {
 public:
  static constexpr int kDeepest = 32;

  /// A placeholder may have turned the first name into a number, if `is_filled`.
  static std::optional<PathNode> parse(std::string_view path, bool is_filled = false) {
    PathParser parser(path, is_filled);
    PathNode root = parser.query();
    const bool is_valid = parser.is_valid_ && parser.rest_.empty() && path.starts_with('$');
    return is_valid ? std::optional(std::move(root)) : std::nullopt;
  }

 private:
  using enum PathNode::Kind;
  static constexpr std::string_view kBlanks = " \t\r\n", kDigits = "0123456789";

  PathParser(std::string_view path, bool is_filled) : rest_(path), is_filled_(is_filled) {}

  /// After an error, no text is left, so every loop ends.
  void require(bool condition) {
    if (!condition) is_valid_ = false, rest_ = {};
  }
  bool take(std::string_view token) {
    return rest_.starts_with(token) && (rest_.remove_prefix(token.size()), true);
  }
  std::string_view take_until(std::size_t end) {
    const std::string_view taken = rest_.substr(0, end);
    return rest_.remove_prefix(taken.size()), taken;
  }
  void skip_blanks() { take_until(rest_.find_first_not_of(kBlanks)); }
  /// It consumes the blanks around the token only if that is there.
  bool take_spaced(std::string_view token) {
    const std::string_view before = rest_;
    if (skip_blanks(); take(token)) return skip_blanks(), true;
    return rest_ = before, false;
  }
  bool is_at(std::string_view characters) const {
    return !rest_.empty() && characters.find(rest_[0]) != characters.npos;
  }

  PathNode query() {
    PathNode node = {is_at("@") ? kCurrent : kRoot};
    require(take("$") || take("@"));
    for (std::string_view before = rest_;; before = rest_) {
      if (skip_blanks(); !is_at(".[")) return rest_ = before, node;
      PathNode segment = {take("..") ? kDescendants : kChildren};
      if (segment.kind == kChildren) take(".");
      if (take("[")) {
        do segment.children.push_back(selector());
        while (take_spaced(","));
        skip_blanks(), require(take("]"));
      } else {
        segment.children.push_back(take("*") ? PathNode{kWildcard} : name(node.children.empty()));
      }
      node.children.push_back(std::move(segment));
    }
  }

  PathNode name(bool is_first) {
    const std::string text(take_until(rest_.find_first_of(" \t\r\n.[]()=!<>&|,'\"*?")));
    require(!text.empty() && (is_filled_ || !is_first || !trimmed(text, kDigits).empty()));
    return {kName, text};
  }

  PathNode selector() {
    skip_blanks();
    if (is_at("'\"")) return {kName, string()};
    if (take("*")) return {kWildcard};
    if (take("?")) return skip_blanks(), PathNode{kFilter, "", {test(disjunction())}};
    PathNode node = {kIndex};
    node.numbers[0] = integer();
    for (std::size_t i = 1; i < 3 && take_spaced(":"); ++i)
      node.kind = kSlice, node.numbers[i] = integer();
    require(node.kind == kSlice || node.numbers[0]);
    return node;
  }

  /// Digits without a leading zero, and with an optional sign.
  std::string_view whole_number() {
    const std::size_t sign = is_at("-") ? 1 : 0;
    const std::string_view text = take_until(rest_.find_first_not_of(kDigits, sign));
    require(text.size() == sign + 1 || (text.size() > sign && text[sign] != '0'));
    return text;
  }

  std::optional<std::int64_t> integer() {
    constexpr std::int64_t kLargest = (std::int64_t{1} << 53) - 1;
    if (!is_at("-") && !is_at(kDigits)) return std::nullopt;
    const std::string_view text = whole_number();
    std::int64_t value = INT64_MAX;
    std::from_chars(text.data(), text.data() + text.size(), value);
    require(text != "-0" && value >= -kLargest && value <= kLargest);
    return value;
  }

  std::string number() {
    std::string text(whole_number());
    const auto add_digits = [&] {
      require(is_at(kDigits));
      text += take_until(rest_.find_first_not_of(kDigits));
    };
    if (take(".")) text += '.', add_digits();
    if (take("e") || take("E")) text += take("-") ? "e-" : (take("+"), "e"), add_digits();
    return text;
  }

  char32_t code_unit() {
    const std::optional<char32_t> code = hexadecimal(rest_.substr(0, 4));
    require(code && take_until(4).size() == 4);
    return code.value_or(0);
  }

  std::string string() {
    constexpr std::string_view kWritten = "bfnrt/\\", kMeant = "\b\f\n\r\t/\\";
    const std::string quote(take_until(1));
    std::string text;
    while (is_valid_ && !take(quote)) {
      if (take("\\u")) {
        char32_t code = code_unit();
        if (code >> 10 == 0xd800 >> 10) require(take("\\u")), code = joined(code, code_unit());
        require(is_character(code));
        text += in_utf8(code);
      } else if (take("\\")) {
        require(is_at(kWritten) || is_at(quote));
        text += is_at(kWritten) ? kMeant.substr(kWritten.find(rest_[0]), 1) : quote;
        take_until(1);
      } else {
        require(!rest_.empty() && (rest_[0] & 0xe0) != 0);
        text += take_until(1);
      }
    }
    return text;
  }

  static bool is_test_function(const PathNode& node) {
    return node.kind == kFunction && (node.text == "match" || node.text == "search");
  }
  PathNode test(PathNode node) {
    require(node.is_query() || is_test_function(node) ||
            (node.kind >= kOr && node.kind < kFunction));
    return node;
  }
  PathNode value(PathNode node) {
    require(node.is_singular() || (node.kind >= kFunction && !is_test_function(node)));
    return node;
  }

  PathNode chain(PathNode::Kind kind, std::string_view token, PathNode (PathParser::*part)()) {
    PathNode node = {kind};
    do node.children.push_back((this->*part)());
    while (take_spaced(token));
    if (node.children.size() == 1) return std::move(node.children[0]);
    for (PathNode& child : node.children) child = test(std::move(child));
    return node;
  }
  PathNode disjunction() {
    require(++depth_ <= kDeepest);
    PathNode node = is_valid_ ? chain(kOr, "||", &PathParser::conjunction) : PathNode{};
    return --depth_, node;
  }
  PathNode conjunction() { return chain(kAnd, "&&", &PathParser::comparison); }

  PathNode comparison() {
    if (take("!")) return skip_blanks(), PathNode{kNot, "", {test(operand())}};
    PathNode left = operand();
    for (const char* const token : {"==", "!=", "<=", ">=", "<", ">"}) {
      if (take_spaced(token))
        return {kComparison, token, {value(std::move(left)), value(operand())}};
    }
    return left;
  }

  PathNode operand() {
    if (is_at("$@")) return query();
    if (is_at("'\"")) return {kString, string()};
    if (is_at("-") || is_at(kDigits)) return {kScalar, number()};
    if (take("(")) {
      PathNode group = {kOr, "", {(skip_blanks(), test(disjunction()))}};
      return skip_blanks(), require(take(")")), group;
    }
    PathNode node = {
        kScalar, std::string(take_until(rest_.find_first_not_of("abcdefghijklmnopqrstuvwxyz")))};
    if (node.text == "true" || node.text == "false" || node.text == "null") return node;
    node.kind = kFunction;
    const bool takes_nodes = node.text == "count" || node.text == "value";
    require((takes_nodes || node.text == "length" || is_test_function(node)) && take("("));
    for (int i = 0; i < (is_test_function(node) ? 2 : 1) && is_valid_; ++i) {
      skip_blanks(), require(i == 0 || take_spaced(","));
      node.children.push_back(takes_nodes ? disjunction() : value(disjunction()));
      require(!takes_nodes || node.children.back().is_query());
    }
    return skip_blanks(), require(take(")")), node;
  }

  std::string_view rest_;
  bool is_filled_, is_valid_ = true;
  int depth_ = 0;
};

}  // namespace seedbed::conversation
