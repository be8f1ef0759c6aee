#include "sim/programs/tracer/machine/python_assertions.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "sim/base/text_encoding.h"

namespace seedbed::tracer {

namespace {

struct PythonToken {
  /// A name includes its dots. kOtherString is one whose value this reader does not know.
  enum class Kind : std::uint8_t { kName, kString, kOtherString, kSymbol };
  Kind kind = Kind::kSymbol;
  std::string text;
  int depth = 0;  // The number of brackets around it.

  bool is(std::string_view word) const {
    return (kind == Kind::kName || kind == Kind::kSymbol) && text == word;
  }
};
using PythonTokens = std::span<const PythonToken>;

bool is_in_python_name(char c) {
  return c == '_' || c == '.' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
         (c >= 'A' && c <= 'Z') || (c & 0x80) != 0;
}

/// `rest` begins with the quote, and `prefix` is what precedes that, such as "f".
PythonToken take_python_string(std::string_view& rest, std::string_view prefix) {
  const std::string triple(3, rest[0]);
  const std::string quote = rest.starts_with(triple) ? triple : triple.substr(2);
  const bool is_raw = prefix.find_first_of("rR") != prefix.npos;
  bool is_known = prefix.find_first_not_of("rRuU") == prefix.npos;
  std::string text;
  for (rest.remove_prefix(quote.size()); !rest.empty() && !rest.starts_with(quote);
       rest.remove_prefix(1)) {
    if (rest[0] == '\\' && rest.size() > 1) {
      rest.remove_prefix(1);
      if (is_raw) text += '\\';
      else is_known &= rest[0] == '\\' || rest[0] == '"' || rest[0] == '\'';
    }
    is_known &= rest[0] != '\r';
    text += rest[0];
  }
  rest.remove_prefix(std::min(quote.size(), rest.size()));
  return {is_known ? PythonToken::Kind::kString : PythonToken::Kind::kOtherString, text};
}

/// The end of each statement is a ";".
std::vector<PythonToken> python_tokens(std::string_view rest) {
  constexpr std::string_view kPrefixLetters = "rRbBuUfFtT";
  std::vector<PythonToken> tokens;
  for (int depth = 0; !rest.empty();) {
    const std::string_view name(rest.begin(), std::ranges::find_if_not(rest, is_in_python_name));
    rest.remove_prefix(name.size());
    const bool is_prefix = name.size() <= 2 && name.find_first_not_of(kPrefixLetters) == name.npos;
    if (is_prefix && (rest.starts_with('"') || rest.starts_with('\''))) {
      tokens.emplace_back(take_python_string(rest, name)).depth = depth;
    } else if (!name.empty()) {
      tokens.push_back({PythonToken::Kind::kName, std::string(name), depth});
    } else if (rest[0] == '#' || rest[0] == '\\') {
      const std::size_t end = std::min(rest.find('\n'), rest.size() - 1);
      rest.remove_prefix(rest[0] == '#' && rest[end] == '\n' ? end : end + 1);
    } else {
      const char c = rest[0] == '\n' && depth == 0 ? ';' : rest[0];
      rest.remove_prefix(1);
      if (c == ')' || c == ']' || c == '}') depth = std::max(depth - 1, 0);
      if (c > ' ') tokens.push_back({PythonToken::Kind::kSymbol, {c}, depth});
      if (c == '(' || c == '[' || c == '{') ++depth;
    }
  }
  return tokens;
}

class PythonImports {
 public:
  /// `tokens` follow the word "import". `prefix` is the module of a `from` with a dot, or "".
  void add(const std::string& prefix, PythonTokens tokens) {
    for (std::size_t i = 0; i < tokens.size() && !tokens[i].is(";") && !tokens[i].is("import");
         ++i) {
      const std::string& name = tokens[i].text;
      const bool is_renamed = i + 2 < tokens.size() && tokens[i + 1].is("as");
      if (name == "*" && prefix == kModule) {
        for (const char* function : {"always", "sometimes", "reachable"})
          names_[function] = prefix + function;
      } else if (tokens[i].kind == PythonToken::Kind::kName) {
        if (is_renamed) i += 2;
        names_[tokens[i].text] = prefix + name;
      }
    }
  }
  void forget(const std::string& name) { names_.erase(name); }

  /// Returns the function of the SDK that this name stands for, or "".
  std::string function_of(const std::string& name) const {
    const std::string first = name.substr(0, name.find('.'));
    const auto found = names_.find(first);
    const std::string whole =
        found == names_.end() ? name : found->second + name.substr(first.size());
    return whole.starts_with(kModule) ? whole.substr(kModule.size()) : "";
  }

 private:
  static constexpr std::string_view kModule = "antithesis.assertions.";
  std::map<std::string, std::string> names_;
};

/// Returns the value of adjacent string literals, or nothing for any other expression.
std::optional<std::string> literal_of(PythonTokens tokens) {
  std::string text;
  for (const PythonToken& token : tokens) {
    if (token.kind != PythonToken::Kind::kString) return std::nullopt;
    text += token.text;
  }
  return text.empty() ? std::nullopt : std::optional(text);
}

/// `call` begins with the opening parenthesis.
std::optional<std::string> message_of_call(PythonTokens call, int position) {
  constexpr std::size_t kLongestCall = 10'000;
  for (std::size_t from = 1, i = 1; i < std::min(call.size(), kLongestCall); ++i) {
    const bool is_last = call[i].depth <= call[0].depth;
    if (!is_last && (call[i].depth != call[0].depth + 1 || !call[i].is(","))) continue;
    const PythonTokens argument = call.subspan(from, i - from);
    const bool is_named = argument.size() > 2 && argument[1].is("=") && !argument[2].is("=");
    if (is_named && argument[0].is("message")) return literal_of(argument.subspan(2));
    if (!is_named && position-- == 0) return literal_of(argument);
    if (is_last) break;
    from = i + 1;
  }
  return std::nullopt;
}

/// Returns "" unless the text is in UTF-8, because the SDK would then report another message.
std::string escaped_for_json(std::string_view text) {
  std::string escaped;
  for (std::size_t size = 0; !text.empty(); text.remove_prefix(size)) {
    if ((size = utf8_size(text)) == 0) return "";
    const bool is_special = size == 1 && (text[0] < ' ' || text[0] == '"' || text[0] == '\\');
    escaped += is_special ? fmt::format("\\u{:04x}", int{text[0]}) : text.substr(0, size);
  }
  return escaped;
}

}  // namespace

std::string python_declarations(std::string_view source) {
  if (!source.contains("antithesis")) return "";
  const std::vector<PythonToken> tokens = python_tokens(source);
  PythonImports imports;
  std::string records;
  for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
    const PythonTokens rest = PythonTokens(tokens).subspan(i + 1);
    if (tokens[i].is("import"))
      imports.add(i >= 2 && tokens[i - 2].is("from") ? tokens[i - 1].text + "." : "", rest);
    if (tokens[i].is("def") && (i == 0 || tokens[i - 1].is(";"))) imports.forget(rest[0].text);
    if (tokens[i].kind != PythonToken::Kind::kName || !rest[0].is("(")) continue;
    const std::string function = imports.function_of(tokens[i].text);
    if (function != "always" && function != "sometimes" && function != "reachable") continue;
    const std::optional<std::string> message =
        message_of_call(rest, function == "reachable" ? 0 : 1);
    const std::string text = escaped_for_json(message.value_or(""));
    if (text.empty()) continue;
    records += fmt::format(R"({{"antithesis_assert":{{"assert_type":"{}","message":"{}",)"
                           R"("hit":false,"must_hit":true}}}})"
                           "\n",
                           function == "reachable" ? "reachability" : function, text);
  }
  return records;
}

}  // namespace seedbed::tracer
