#include "sim/programs/servers/compose/variables.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "sim/scenario/yaml/errors.h"

namespace seedbed::compose {

namespace {

constexpr std::string_view kNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
constexpr std::size_t kLongestValue = 1 << 20;

std::string name_at(std::string_view text) {
  if (text.empty() || (text[0] >= '0' && text[0] <= '9')) return "";
  return std::string(text.substr(0, text.find_first_not_of(kNameCharacters)));
}

class Interpolator {
 public:
  Interpolator(std::string_view text, const Lookup& lookup, std::vector<std::string>& unset)
      : whole_(text), rest_(text), lookup_(lookup), unset_(unset) {}

  /// Reads up to the end, or to the brace that closes an operand at this depth. An operand that is
  /// not used has no effect, but must still be skipped.
  std::string read(int depth, bool is_used) {
    constexpr int kMostDepth = 32;
    if (depth > kMostDepth) throw SyntaxError("the variables are nested too deeply");
    std::string out;
    for (int open = 0; !rest_.empty();) {
      if (out.size() > kLongestValue) throw SyntaxError("the value is longer than 1 MiB");
      if (depth > 0 && open == 0 && take("}")) return out;
      if (take("$$")) {
        out += '$';
      } else if (take("${")) {
        out += braced(depth, is_used);
      } else if (rest_[0] == '$' && !name_at(rest_.substr(1)).empty()) {
        take("$");
        out += value_of(take_name(), is_used);
      } else {
        open += rest_[0] == '{' ? 1 : rest_[0] == '}' ? -1 : 0;
        out += rest_[0];
        rest_.remove_prefix(1);
      }
    }
    if (depth > 0) refuse();
    return out;
  }

 private:
  bool take(std::string_view prefix) {
    const bool is_there = rest_.starts_with(prefix);
    if (is_there) rest_.remove_prefix(prefix.size());
    return is_there;
  }
  std::string take_name() {
    std::string name = name_at(rest_);
    rest_.remove_prefix(name.size());
    return name;
  }
  [[noreturn]] void refuse() const {
    throw SyntaxError(
        fmt::format("invalid interpolation in {}; write $$ for a dollar sign", in_quotes(whole_)));
  }

  std::string value_of(const std::string& name, bool is_used) {
    const std::optional<std::string> value = lookup_(name);
    if (!value && is_used) unset_.push_back(name);
    return value.value_or("");
  }

  std::string braced(int depth, bool is_used) {
    const std::string name = take_name();
    if (name.empty()) refuse();
    if (take("}")) return value_of(name, is_used);
    std::optional<std::string> value = lookup_(name);
    if (take(":") && value && value->empty()) value.reset();
    if (take("-")) return value.value_or(read(depth + 1, is_used && !value));
    if (take("+")) {
      const std::string alternative = read(depth + 1, is_used && value);
      return value ? alternative : "";
    }
    if (!take("?")) refuse();
    const std::string reason = read(depth + 1, is_used && !value);
    if (value || !is_used) return value.value_or("");
    throw SyntaxError(fmt::format("the variable {} must be set{}{}", name,
                                  reason.empty() ? "" : ": ", printable(reason)));
  }

  std::string_view whole_, rest_;
  const Lookup& lookup_;
  std::vector<std::string>& unset_;
};

std::string_view without_blanks(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r";
  text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
  return text.substr(0, text.find_last_not_of(kBlanks) + 1);
}

std::string_view take_line(std::string_view& rest) {
  const std::string_view line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  return line;
}

/// `rest` begins with the quote. The result of double quotes still has to be interpolated.
std::string take_quoted(std::string_view& rest) {
  constexpr std::string_view kEscapes = "abfnrtv\\$", kEscaped = "\a\b\f\n\r\t\v\\$";
  const char quote = rest[0];
  std::string value;
  for (std::size_t i = 1; i < rest.size(); ++i) {
    if (rest[i] == quote) return rest.remove_prefix(i + 1), value;
    if (rest.substr(i).starts_with("\r\n")) continue;
    if (rest[i] != '\\' || i + 1 == rest.size()) {
      value += rest[i];
      continue;
    }
    const char next = rest[++i];
    const std::size_t escape = quote == '"' ? kEscapes.find(next) : kEscapes.npos;
    if (escape != kEscapes.npos) value.append(next == '$' ? 2 : 1, kEscaped[escape]);
    else value += next == quote ? std::string{quote} : std::string{'\\', next};
  }
  throw SyntaxError("the quote is not closed");
}

/// `rest` begins after the equals sign.
std::string take_value(std::string_view& rest, const Lookup& lookup,
                       std::vector<std::string>& unset) {
  const std::size_t first = std::min(rest.find_first_not_of(" \t"), rest.size());
  const char quote = first < rest.size() ? rest[first] : '\0';
  rest.remove_prefix(first);
  if (quote != '"' && quote != '\'') {
    const std::string_view line = take_line(rest);
    return interpolate(without_blanks(line.substr(0, line.find(" #"))), lookup, unset);
  }
  const std::string value = take_quoted(rest);
  const std::string_view after = without_blanks(take_line(rest));
  if (!after.empty() && after[0] != '#') throw SyntaxError("unexpected text after the quote");
  return quote == '"' ? interpolate(value, lookup, unset) : value;
}

void take_definition(std::string_view& rest, bool is_raw, const Lookup& lookup,
                     Variables& variables, std::vector<std::string>& unset) {
  const std::string_view start = rest, line = take_line(rest);
  const std::size_t separator = line.find_first_of(is_raw ? "=" : "=:");
  std::string name(without_blanks(line.substr(0, separator)));
  if (without_blanks(line).empty() || name.starts_with('#')) return;
  if (name.starts_with("export ")) name = without_blanks(name.substr(name.find(' ')));
  if (name.empty() || name.find_first_not_of(std::string(kNameCharacters) + ".-[]") != name.npos) {
    throw SyntaxError("expected NAME=VALUE, got " + in_quotes(without_blanks(line)));
  }
  if (separator == line.npos) {
    if (const std::optional<std::string> value = lookup(name)) variables.define(name, *value);
  } else if (is_raw) {
    const std::string_view value = line.substr(separator + 1);
    variables.define(name, std::string(value.substr(0, value.find('\r'))));
  } else {
    rest = start.substr(separator + 1);
    variables.define(name, take_value(rest, lookup, unset));
  }
}

}  // namespace

Variables::Variables(const Entries& entries) {
  for (const auto& [name, value] : entries) values_[name] = {defined_++, value};
}

void Variables::define(const std::string& name, std::string value) {
  constexpr std::size_t kMostVariables = 10'000;
  values_.try_emplace(name, Value{defined_++, ""}).first->second.text = std::move(value);
  if (values_.size() > kMostVariables) throw SyntaxError("there are more than 10,000 variables");
}

void Variables::remove(const std::string& name) { values_.erase(name); }

std::optional<std::string> Variables::value_of(const std::string& name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? std::nullopt : std::optional(found->second.text);
}

Variables::Entries Variables::entries() const {
  Entries all;
  for (const auto& [name, value] : values_) all.emplace_back(name, value.text);
  std::ranges::sort(all, {}, [this](const auto& entry) { return values_.at(entry.first).rank; });
  return all;
}

TextMap Variables::text_map() const {
  std::vector<std::string> words;
  for (const auto& [name, value] : entries()) words.insert(words.end(), {name, value});
  return {words.empty() ? 0 : keep_command(std::move(words)).number};
}

std::string with_line_feeds(std::string_view text) {
  std::string lines(text);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i] == '\r' && lines[i + 1] != '\n') lines[i] = '\n';
  }
  return lines;
}

std::optional<std::string> shell_variable(const std::string& name) {
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view line = *each;
    if (line.starts_with(name + "=")) return std::string(line.substr(name.size() + 1));
  }
  return std::nullopt;
}

std::string interpolate(std::string_view text, const Lookup& lookup,
                        std::vector<std::string>& unset) {
  return Interpolator(text, lookup, unset).read(0, true);
}

void read_env_file(std::string_view text, bool is_raw, const Lookup& lookup, Variables& variables,
                   std::vector<std::string>& unset) {
  const Lookup with_earlier = [&](const std::string& name) {
    const std::optional<std::string> value = lookup(name);
    return value ? value : variables.value_of(name);
  };
  const std::string lines = with_line_feeds(text);
  for (std::string_view rest = lines; !rest.empty();) {
    const std::string_view before(lines.data(), lines.size() - rest.size());
    try {
      take_definition(rest, is_raw, with_earlier, variables, unset);
    } catch (SyntaxError& error) {
      error.line = static_cast<int>(std::ranges::count(before, '\n')) + 1;
      throw;
    }
  }
}

}  // namespace seedbed::compose
