// The captures and assertions of Hurl. tools/http/client/expression.cpp evaluates them.
#include <fmt/format.h>

#include "sim/base/credentials.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/json_path.h"
#include "sim/programs/servers/conversation/patterns.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

constexpr std::string_view
    kQueries =
        "body, bytes, cookie, duration, header, jsonpath, redirects, regex, status, url, variable, "
        "version, xpath",
    kComparisons = "==, !=, <, <=, >, >=, contains, endsWith, includes, matches, startsWith",
    kProperties =
        "exists, isBoolean, isCollection, isEmpty, isFloat, isInteger, isIsoDate, isList, "
        "isNumber, isObject, isString, isUuid",
    kCookieAttributes = "domain, expires, httponly, max-age, path, samesite, secure, value";

bool is_bare_value(const std::string& word) {
  return word.starts_with(kVariableStart) || is_number(word) ||
         list_contains("true, false, null, {id}, {uuid}", word);
}

Expression words_of_expression(std::string_view line, Script& script) {
  Expression words;
  while (!(line = trimmed(line)).empty() && line[0] != '#') {
    const char quote = line[0];
    std::size_t end = std::min(
        line.find_first_of(" \t", line.starts_with("{{") ? line.find("}}") : 0), line.size());
    if (quote == '"' || quote == '/' || quote == '`') {
      for (end = 1; end < line.size() && line[end] != quote;) end += line[end] == '\\' ? 2U : 1U;
      if (end >= line.size())
        throw Refusal(fmt::format("{} lacks its closing {}", in_quotes(line), quote));
      const std::string inner(line.substr(1, end++ - 1));
      words.push_back(kQuote + script.resolve(quote == '/' ? inner : without_escapes(inner)));
    } else if (is_binary_literal(line)) {
      words.push_back(kQuote + bytes_of_literal(line, script)), end = line.find(';') + 1;
    } else {
      std::string word = script.resolve(line.substr(0, end));
      // The value of a constant may be any text.
      words.push_back(line.starts_with("{{") && !is_bare_value(word) ? kQuote + word : word);
    }
    line.remove_prefix(end);
  }
  return words;
}

/// A placeholder may stand for a name or for a number.
std::string sample_of(const std::string& text) {
  std::string sample = with_variables(text, [](auto&&...) { return "1"; });
  for (const std::string_view name : {"{id}", "{uuid}"}) {
    for (std::size_t at = 0; (at = sample.find(name, at)) != sample.npos;)
      sample.replace(at, name.size(), "1");
  }
  return sample;
}

class Validation {
 public:
  Validation(Expression words, std::string_view line, Script& script)
      : words_(std::move(words)), line_(line), script_(script) {}

  Expression of_value(bool is_assertion) {
    expect_one_of(kQueries, "query");
    while (list_contains(kFilters, word())) expect_one_of(kFilters, "filter");
    if (is_assertion) {
      at_ += word() == "not" ? 1U : 0U;
      const bool compares = list_contains(kComparisons, word());
      expect_one_of(fmt::format("{}, {}", kComparisons, kProperties), "filter or predicate");
      if (compares) expect_operand();
    } else if (at_ < words_.size()) {
      expect_one_of(kFilters, "filter");
    }
    expect(at_ == words_.size(), "nothing after the predicate");
    return std::move(words_);
  }

 private:
  std::string word() const { return at_ < words_.size() ? words_[at_] : ""; }
  void expect(bool is_there, std::string_view what) {
    if (!is_there) throw Refusal(fmt::format("in {}, expected {}", in_quotes(line_), what));
  }

  void expect_one_of(std::string_view names, std::string_view kind) {
    const std::string name = word();
    if (!list_contains(names, name) && is_name(name))
      throw Refusal(fmt::format("the {} {} is not supported; expected one of: {}", kind,
                                in_quotes(name), names));
    expect(list_contains(names, name), fmt::format("a {}", kind));
    ++at_;
    for (std::size_t i = 0; i < arguments_of(name); ++i, ++at_) expect_argument(name);
  }

  void expect_argument(const std::string& name) {
    if (name == "nth") {
      return expect(word().starts_with(kVariableStart) ||
                        (is_number(word()) && word().size() < 10 && !word().contains('.')),
                    "an index");
    }
    expect(word().starts_with(kQuote), "a text in double quotes after " + name);
    const std::string text = word().substr(1), sample = sample_of(text);
    expect(name != "jsonpath" || PathParser::parse(sample, /*is_filled=*/sample != text),
           "a JSONPath of RFC 9535, at most 32 levels deep");
    expect_pattern(name);
    if (const std::size_t bracket = text.find('['); name == "cookie" && text.ends_with(']')) {
      expect(
          bracket != text.npos &&
              list_contains(kCookieAttributes, in_lower_case(trimmed(text.substr(bracket), "[] "))),
          fmt::format("one of the attributes {}", kCookieAttributes));
    }
    if (name == "variable" && !script_.captured.contains(text) && script_.constants.contains(text))
      words_[0] = kConstant, words_[1] = kQuote + script_.resolve("{{" + text + "}}");
  }

  /// A variable may supply a part of the syntax, so only the run can check such a pattern.
  void expect_pattern(const std::string& name) {
    if (!word().starts_with(kQuote) || word().contains(kVariableStart)) return;
    const std::string sample = sample_of(word().substr(1));
    expect(name != "xpath" || is_xpath(sample), "an expression of XPath 1.0");
    expect((name != "regex" && name != "matches") || is_regular_expression(sample),
           "a valid regular expression");
  }

  void expect_operand() {
    constexpr std::size_t kMostDigits = 20;
    const std::string value = word();
    expect(value.starts_with(kQuote) || is_bare_value(value),
           "a number, or a text in double quotes");
    expect_pattern(words_[at_ - 1]);
    if (is_number(value) && !value.contains('.') && trimmed(value, "-").size() > kMostDigits)
      throw Refusal("an integer of more than 64 bits is not supported");
    // A constant has no type of its own.
    if (words_[0] == kConstant && value.starts_with(kQuote))
      words_.insert(words_.begin() + 2, "toString"), ++at_;
    ++at_;
  }

  Expression words_;
  std::size_t at_ = 0;
  std::string_view line_;
  Script& script_;
};

}  // namespace

Expression read_assertion(std::string_view line, Script& script) {
  return Validation(words_of_expression(line, script), line, script).of_value(true);
}

Request::Capture read_capture(std::string_view name, std::string_view line, Stage stage,
                              Script& script) {
  Expression words = words_of_expression(line, script);
  const bool is_redacted = !words.empty() && words.back() == "redact";
  if (is_redacted) words.pop_back();
  return {std::string(name), Validation(std::move(words), line, script).of_value(false),
          is_redacted || stage == Stage::kLogin || detail::is_secret_name(name)};
}

}  // namespace seedbed::conversation
