#include "sim/programs/servers/conversation/shell_words.h"

#include <fmt/format.h>

#include "sim/base/text_encoding.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

/// Returns the value of `\xHH` or `\uHHHH` at the beginning.
std::optional<char32_t> code_at(std::string_view text, std::string_view mark, std::size_t digits) {
  if (!text.starts_with(mark) || text.size() < mark.size() + digits) return std::nullopt;
  return hexadecimal(text.substr(mark.size(), digits));
}

/// Appends the escape with which the text begins within bash's $'...', and returns its length.
std::size_t add_escape(std::string_view text, std::string& word) {
  std::string bytes;
  while (const auto byte =
             bytes.size() < 4 ? code_at(text.substr(4 * bytes.size()), "\\x", 2) : std::nullopt)
    bytes += static_cast<char>(*byte);
  if (!bytes.empty()) {
    // Safari writes a character below 256 as one byte, which by itself is no UTF-8.
    const std::size_t size = utf8_size(bytes);
    word += size > 0 ? bytes.substr(0, size) : in_utf8(bytes[0] & 0xff);
    return 4 * std::max<std::size_t>(size, 1);
  }
  if (const auto code = code_at(text, "\\u", 4)) {
    const char32_t whole =
        is_character(*code) ? *code : joined(*code, code_at(text.substr(6), "\\u", 4).value_or(0));
    if (!is_character(whole)) throw Refusal(in_quotes(text.substr(0, 6)) + " is no character");
    return word += in_utf8(whole), whole == *code ? 6 : 12;
  }
  if (text.size() >= 4 && trimmed(text.substr(1, 3), "01234567").empty())
    return word += static_cast<char>(std::stoi(std::string(text.substr(1, 3)), nullptr, 8)), 4;
  return word += text.starts_with("\\'") ? "'" : without_escapes(text.substr(0, 2)), 2;
}

/// The quote is 0 or a quotation mark.
std::string after_backslash(char c, char quote) {
  if (c == '\n') return "";
  const bool stays = quote == '"' && !std::string_view("\"\\$`").contains(c);
  return stays ? std::string{'\\', c} : std::string(1, c);
}

std::deque<std::string> words_of_bash(std::string_view text) {
  std::deque<std::string> words;
  char quote = 0;
  bool is_in_word = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i], next = i + 1 < text.size() ? text[i + 1] : ' ';
    const auto is_among = [c](std::string_view all) { return all.contains(c); };
    // YAML may have folded the line break after a backslash into a space.
    if (quote == 0 &&
        (is_among(" \t\n") || (c == '\\' && !is_in_word && next >= 0 && next <= ' '))) {
      is_in_word = false;
      continue;
    }
    if (quote == 0 && !is_in_word && c == '#') {
      i = std::min(text.find('\n', i), text.size());
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    const bool expands =
        c == '`' || (c == '$' && (is_name({&next, 1}) || next == '(' || next == '{'));
    if (quote != 0 && c == (quote == '$' ? '\'' : quote)) quote = 0;
    else if (c == '\\' && quote == '$') i += add_escape(text.substr(i), words.back()) - 1;
    else if (c == '\\' && quote != '\'') words.back() += after_backslash(next, quote), ++i;
    else if (quote == 0 && c == '$' && next == '\'') quote = c, ++i;
    else if (quote == 0 && is_among("'\"")) quote = c;
    else if ((expands && (quote == 0 || quote == '"')) || (quote == 0 && is_among("|&;<>^")))
      throw Refusal(
          fmt::format("no shell runs the command, so its {} is not supported; write {{{{NAME}}}} "
                      "for a variable",
                      in_quotes(text.substr(i, 12))));
    else words.back() += c;
  }
  if (quote != 0) throw Refusal("the command lacks a closing quotation mark");
  return words;
}

/// Browsers put a caret before each special character, and a backslash before a quotation mark or
/// a backslash within a word.
std::deque<std::string> words_of_windows(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escaped = text[i] == '^' && ++i < text.size();
    if (i < text.size() && !(is_escaped && text[i] == '\n')) plain += text[i];
  }
  std::deque<std::string> words;
  bool is_quoted = false, is_in_word = false;
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const std::string_view two = std::string_view(plain).substr(i, 2);
    if (!is_quoted && trimmed(two.substr(0, 1)).empty()) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    if (two == "\\\"" || two == "\\\\" || (is_quoted && two == "\"\"")) words.back() += plain[++i];
    else if (plain[i] == '"') is_quoted = !is_quoted;
    else words.back() += plain[i];
  }
  if (is_quoted) throw Refusal("the command lacks a closing quotation mark");
  return words;
}

}  // namespace

std::deque<std::string> shell_words(std::string_view text) {
  const std::size_t caret = std::min(text.find(" ^\""), text.find(" ^\n"));
  return caret < text.find('\'') ? words_of_windows(text) : words_of_bash(text);
}

}  // namespace seedbed::conversation
