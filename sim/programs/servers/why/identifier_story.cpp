#include "sim/programs/servers/why/identifier_story.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "sim/programs/os/point_template.h"

namespace seedbed::servers {

namespace {

bool is_word_character(char c) {
  const char lower = static_cast<char>(c | 0x20);
  return (c >= '0' && c <= '9') || (lower >= 'a' && lower <= 'z') || c == '-' || c == '_';
}

std::vector<std::string> candidates_in(std::string_view message) {
  std::vector<std::string> words(1);
  for (const char c : message) {
    if (is_word_character(c)) words.back() += c;
    else if (!words.back().empty()) words.emplace_back();
  }
  std::erase_if(words, [](const std::string& word) {
    return word.size() < 3 || word.find_first_of("0123456789") == word.npos;
  });
  // A short number is more often a count or a status.
  std::ranges::stable_sort(words, {}, [](const std::string& word) { return word.size() < 6; });
  words.resize(std::min<std::size_t>(words.size(), 20));
  return words;
}

/// A prefix such as "order-" may be attached to it, and to a long number any word.
bool mentions(std::string_view text, std::string_view word) {
  const bool is_long_number = word.size() >= 9 && word.find_first_not_of("0123456789") == word.npos;
  const auto is_apart = [&](std::size_t at) {
    return at >= text.size() || !is_word_character(text[at]) ||
           (is_long_number && text[at] > '9') ||
           (word.size() >= 6 && (text[at] == '-' || text[at] == '_'));
  };
  for (std::size_t at = text.find(word); at != text.npos; at = text.find(word, at + 1)) {
    if (is_apart(at - 1) && is_apart(at + word.size())) return true;
  }
  return false;
}

/// Of requests and lines that repeat, such as those of a poll, the first three count.
Mentions mentions_of(const std::string& word, const traffic::Traffic& traffic,
                     const LogRecorder& logs, NodeId last_server) {
  constexpr std::size_t kMostRepeats = 3;
  Mentions found;
  std::multiset<std::tuple<NodeId, NodeId, std::string>> seen;
  const auto is_news = [&](Time at, NodeId from, NodeId to, const std::string& kind) {
    if (seen.count({from, to, kind}) == kMostRepeats) return false;
    seen.emplace(from, to, kind);
    found.first = std::min(found.first, at), found.last = std::max(found.last, at);
    return true;
  };
  for (const traffic::Exchange& exchange : traffic.exchanges()) {
    if ((mentions(exchange.request, word) || mentions(exchange.response, word)) &&
        is_news(exchange.sent_at, exchange.caller, exchange.callee,
                exchange.route + exchange.status))
      found.exchanges.push_back(&exchange);
  }
  for (std::size_t i = 0; i < logs.lines().size(); ++i) {
    const LogRecorder::Line& line = logs.lines()[i];
    if (line.node.value <= last_server.value && mentions(gist_of(line.text), word) &&
        is_news(line.at, line.node, {}, os::point_template(gist_of(line.text))))
      found.lines.push_back(i);
  }
  return found;
}

}  // namespace

Mentions follow_identifier(const std::string& message, const std::string& scenario_path,
                           const traffic::Traffic& traffic, const LogRecorder& logs,
                           NodeId last_server) {
  const std::size_t most = std::max<std::size_t>(traffic.exchanges().size() / 2, 20);
  for (const std::string& word : candidates_in(message)) {
    if (mentions(scenario_path, word)) continue;
    const auto is_in = [&](const traffic::Exchange& exchange) {
      return mentions(exchange.request, word);
    };
    const auto requests =
        static_cast<std::size_t>(std::ranges::count_if(traffic.exchanges(), is_in));
    if (requests > most || (requests == 0 && word.size() < 6)) continue;
    Mentions found = mentions_of(word, traffic, logs, last_server);
    found.identifier = word;
    if (!found.exchanges.empty() || !found.lines.empty()) return found;
  }
  return {};
}

std::string request_gist(const traffic::Exchange& exchange, const std::string& identifier) {
  constexpr std::size_t kLongest = 56, kContext = 12;
  const std::string text = traffic::masked_text(exchange.request);
  const std::size_t at = identifier.empty() ? text.npos : text.find(identifier);
  if (text.size() <= kLongest) return text;
  if (at == text.npos) return exchange.route;
  const std::size_t from = std::min(text.find(' ', at - std::min(at, kContext)) + 1, at);
  return exchange.route + " ... " + text.substr(from, at - from + identifier.size());
}

}  // namespace seedbed::servers
