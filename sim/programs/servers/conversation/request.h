// The requests of the workload `http`, as the scenario reader hands them to tools/http.
#pragma once

#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/servers/conversation/text.h"

namespace seedbed::conversation {

/// In any text, a variable is kVariableStart, an Escaping, its name, and kVariableEnd. The
/// variables $0, $1 and $2 stand for those bytes, so that a body can hold any.
inline constexpr char kVariableStart = '\1', kVariableEnd = '\2';
enum class Escaping : char { kNone = '=', kUrl = '%', kJson = '\\' };

/// A query of Hurl with its filters and, in an assertion, its predicate. A word that was a string
/// or a regular expression begins with kQuote.
using Expression = std::vector<std::string>;
inline constexpr char kQuote = '"';
inline constexpr std::string_view kFilters =
    "base64Decode, base64Encode, charsetDecode, count, decode, first, jsonpath, last, location, "
    "nth, "
    "regex, replace, split, toFloat, toHex, toInt, toString, urlDecode, urlEncode, urlQueryParam, "
    "utf8Decode, utf8Encode, xpath";
/// Two queries that only the readers write: a list of a header's values, and a value as JSON.
inline constexpr const char *kEachHeader = "headers", *kConstant = "constant";

/// Returns how many words follow the name of a query or a filter.
inline std::size_t arguments_of(std::string_view name) {
  for (const std::string_view one :
       {"charsetDecode", "cookie", "decode", "header", "jsonpath", "nth", "regex", "split",
        "urlQueryParam", "variable", "xpath", kEachHeader, kConstant}) {
    if (name == one) return 1;
  }
  return name == "replace" ? 2 : 0;
}

/// A request of the stage kLoggedOut is never sent. It describes a response that ends a session:
/// one that redirects to its URL, or that meets its assertion.
enum class Stage : char {
  kSetup = 's',
  kLogin = 'l',
  kRound = 'r',
  kVerify = 'v',
  kLoggedOut = 'o',
};

/// What the scenario says about a 4xx for a request of a round.
enum class Refusable : char {
  kYes = 'y',       // The request must have had no effect, and may have cancelled its round.
  kNo = 'n',        // It may have had its effect.
  kAny = 'a',       // It may have had its effect, or have cancelled its round.
  kUnstated = 'u',  // If it has had an effect, the check is unknown.
};
/// Whether an instance may decline a request of `verify`.
enum class Standbys : char { kNone = 'n', kAllowed = 'a', kUnstated = 'u' };

struct Request {
  struct Capture {
    std::string name;
    Expression value;
    bool is_secret = false;
  };

  /// The times are in milliseconds.
  struct Options {
    int delay = 0, timeout = 0;  // With 0, the workload's timeout applies.
    int retries = 0, retry_interval = 1'000;
    int most_redirects = 50;        // With -1, there is no limit.
    bool trusts_redirects = false;  // Another host gets the credentials too.
    bool is_of_hurl = false;        // It has Hurl's own headers, and loses the dots of its path
    bool keeps_dots = false;        // unless this is set.
  };

  bool reads() const { return method == "GET" || method == "HEAD"; }
  /// All that it sends.
  std::string text() const {
    std::string all = url + "\n" + user + "\n" + body;
    for (const std::string& header : headers) all += "\n" + header;
    return all;
  }
  bool sends_identifier() const {
    const std::string all = text();
    return all.find("{id}") != all.npos || all.find("{uuid}") != all.npos;
  }

  Stage stage = Stage::kRound;
  std::string method, url, user, body;  // The user is NAME:PASSWORD.
  std::vector<std::string> headers;
  std::string status;  // The one that is expected. "" stands for 2xx, and "*" for any below 400.
  std::vector<Capture> captures;
  std::vector<Expression> assertions;
  Options options;
  bool follows_redirects = false;
  bool has_identifier = false;  // It sends that of its round, or a capture of the round.
  Refusable refusable = Refusable::kUnstated;
  Standbys standbys = Standbys::kUnstated;
  bool is_guess = false;  // It is refusable or of the stage kLoggedOut only because of guesses.h.
};

/// Replaces each variable with `value_of(name, escaping)`.
std::string with_variables(std::string_view text, const auto& value_of) {
  std::string filled;
  for (std::size_t at = 0; (at = text.find(kVariableStart)) != text.npos;) {
    const std::size_t end = text.find(kVariableEnd, at);
    if (end == text.npos) break;
    filled += text.substr(0, at);
    filled += value_of(std::string(text.substr(at + 2, end - at - 2)), Escaping{text[at + 1]});
    text.remove_prefix(end + 1);
  }
  return filled.append(text);
}

inline std::string as_written(std::string_view text) {
  return with_variables(text, [](const std::string& name, Escaping) { return "{{" + name + "}}"; });
}

inline std::string percent_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const bool is_letter = (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
    if (is_letter || std::string_view("0123456789-._~").find(c) != text.npos) encoded += c;
    else encoded += {'%', "0123456789ABCDEF"[c >> 4 & 15], "0123456789ABCDEF"[c & 15]};
  }
  return encoded;
}

/// The first character of each word says what the rest is.
inline std::vector<std::string> to_words(std::span<const Request> requests) {
  std::vector<std::string> words;
  const auto add = [&](const std::string& head, const Expression& expression) {
    words.push_back(head);
    for (const std::string& word : expression) words.push_back('w' + word);
  };
  for (const Request& r : requests) {
    const auto bit = [](bool is_set) { return is_set ? '1' : '0'; };
    words.push_back({'R', static_cast<char>(r.stage), bit(r.follows_redirects),
                     bit(r.has_identifier), static_cast<char>(r.refusable),
                     static_cast<char>(r.standbys), bit(r.is_guess)});
    words.insert(words.end(),
                 {'m' + r.method, 'u' + r.url, 'n' + r.user, 'b' + r.body, 's' + r.status});
    std::string& options = words.emplace_back("o");
    const Request::Options& o = r.options;
    for (const int number : {o.delay, o.timeout, o.retries, o.retry_interval, o.most_redirects,
                             int{o.trusts_redirects}, int{o.is_of_hurl}, int{o.keeps_dots}})
      options += " " + std::to_string(number);
    for (const std::string& header : r.headers) words.push_back('h' + header);
    for (const auto& [name, value, is_secret] : r.captures)
      add((is_secret ? 'C' : 'c') + name, value);
    for (const Expression& assertion : r.assertions) add("a", assertion);
  }
  return words;
}

inline std::vector<Request> from_words(std::span<const std::string> words) {
  std::vector<Request> requests;
  for (const std::string& word : words) {
    Request& r = word[0] == 'R' ? requests.emplace_back() : requests.back();
    std::string rest = word.substr(1);
    switch (word[0]) {
      case 'm': r.method = std::move(rest); break;
      case 'u': r.url = std::move(rest); break;
      case 'n': r.user = std::move(rest); break;
      case 'b': r.body = std::move(rest); break;
      case 's': r.status = std::move(rest); break;
      case 'h': r.headers.push_back(std::move(rest)); break;
      case 'o': {
        Request::Options& o = r.options;
        std::istringstream(rest) >> o.delay >> o.timeout >> o.retries >> o.retry_interval >>
            o.most_redirects >> o.trusts_redirects >> o.is_of_hurl >> o.keeps_dots;
        break;
      }
      case 'c':
      case 'C': r.captures.push_back({std::move(rest), {}, word[0] == 'C'}); break;
      case 'a': r.assertions.emplace_back(); break;
      case 'w':
        (r.assertions.empty() ? r.captures.back().value : r.assertions.back()).push_back(rest);
        break;
      default:
        r.stage = Stage{rest.at(0)}, r.follows_redirects = rest.at(1) == '1';
        r.has_identifier = rest.at(2) == '1', r.refusable = Refusable{rest.at(3)};
        r.standbys = Standbys{rest.at(4)}, r.is_guess = rest.at(5) == '1';
    }
  }
  return requests;
}

}  // namespace seedbed::conversation
