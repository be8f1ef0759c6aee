// The captures and assertions of Hurl. tools/http/expression.cpp evaluates them.
#include <fmt/format.h>

#include "sim/base/credentials.h"
#include "sim/base/list_text.h"
#include "sim/scenario/yaml/errors.h"
#include "sim/servers/conversation/json_path.h"
#include "sim/servers/conversation/script.h"

namespace seedbed::conversation {

namespace {

constexpr std::string_view
    kQueries = "body, cookie, header, jsonpath, regex, status, url, xpath",
    kComparisons = "==, !=, <, <=, >, >=, contains, endsWith, includes, matches, startsWith",
    kProperties = "exists, isBoolean, isCollection, isEmpty, isInteger, isNumber, isString";

Expression words_of_expression(std::string_view line, Script& script) {
  Expression words;
  while (!(line = trimmed(line)).empty() && line[0] != '#') {
    const char quote = line[0];
    std::size_t end = std::min(line.find_first_of(" \t"), line.size());
    if (quote == '"' || quote == '/') {
      for (end = 1; end < line.size() && line[end] != quote;) end += line[end] == '\\' ? 2U : 1U;
      if (end >= line.size())
        throw Refusal(fmt::format("{} lacks its closing {}", in_quotes(line), quote));
      const std::string inner(line.substr(1, end++ - 1));
      words.push_back(kQuote + script.resolve(quote == '"' ? without_escapes(inner) : inner));
    } else {
      words.push_back(script.resolve(line.substr(0, end)));
    }
    line.remove_prefix(end);
  }
  return words;
}

bool is_literal(const std::string& word) {
  return !word.empty() &&
         (word[0] == kQuote || word[0] == kVariableStart || trimmed(word, "-.0123456789").empty() ||
          list_contains("true, false, null, {id}, {uuid}", word));
}

Expression validated(Expression words, std::string_view line, bool is_assertion) {
  std::size_t at = 0;
  const auto word = [&] { return at < words.size() ? words[at] : ""; };
  const auto expect = [&](bool is_there, std::string_view what) {
    if (!is_there) throw Refusal(fmt::format("in {}, expected {}", in_quotes(line), what));
    ++at;
  };
  do {
    const std::string name = word();
    expect(list_contains(at == 0 ? kQueries : kFilters, name), fmt::format("one of: {}", kQueries));
    if (name == "nth")
      expect(step_in_brackets(word()).value_or(PathStep{}).kind == PathStep::Kind::kIndex,
             "an index");
    if (!list_contains("cookie, header, jsonpath, regex, xpath", name)) continue;
    const std::string argument = as_written(word());
    expect(argument.starts_with(kQuote), "a text in double quotes after " + name);
    if (name == "jsonpath" && !parse_json_path(argument.substr(1)))
      expect(false, "a path with .name, ..name, [0], [*] or [?(@.name == 'text')]");
    if (name == "cookie" && argument.ends_with(']')) expect(false, "a cookie without an attribute");
  } while (list_contains(kFilters, word()));
  if (is_assertion) {
    at += word() == "not" ? 1U : 0U;
    const bool compares = list_contains(kComparisons, word());
    expect(compares || list_contains(kProperties, word()),
           fmt::format("one of: {}, {}, {}", kFilters, kComparisons, kProperties));
    if (compares) expect(is_literal(word()), "a number, or a text in double quotes");
  }
  expect(at == words.size(), is_assertion ? "nothing after the predicate"
                                          : fmt::format("one of the filters {}", kFilters));
  return words;
}

}  // namespace

Expression read_assertion(std::string_view line, Script& script) {
  return validated(words_of_expression(line, script), line, true);
}

Request::Capture read_capture(std::string_view name, std::string_view line, Stage stage,
                              Script& script) {
  Expression words = words_of_expression(line, script);
  const bool is_redacted = !words.empty() && words.back() == "redact";
  if (is_redacted) words.pop_back();
  return {std::string(name), validated(std::move(words), line, false),
          is_redacted || stage == Stage::kLogin || detail::is_secret_name(name)};
}

}  // namespace seedbed::conversation
