#include "sim/base/node_names.h"

#include <charconv>

namespace seedbed {

namespace {

bool continues_a_word(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

/// Replaces each id for which `is_wanted(id, the next character)` holds.
void replace_ids(std::string& text, const NodeNames& names, auto is_wanted) {
  bool quoted = false;
  std::size_t scanned = 0;  // Up to here, `quoted` has seen all quotes.
  for (std::size_t i = 0; (i = text.find('n', i)) != text.npos; ++i) {
    if ((i > 0 && continues_a_word(text[i - 1])) || text[i + 1] < '0' || text[i + 1] > '9')
      continue;
    for (; scanned < i; ++scanned) quoted ^= text[scanned] == '"';
    if (quoted) continue;
    const char* const begin = text.data() + i;
    NodeId node;
    const auto [end, error] = std::from_chars(begin + 1, text.c_str() + text.size(), node.value);
    if (error != std::errc{} || !node || continues_a_word(*end) || !is_wanted(node, *end)) continue;
    text.replace(i, static_cast<std::size_t>(end - begin), names(node));
  }
}

}  // namespace

std::string NodeNames::operator()(NodeId node) const {
  if (!node) return "nobody";
  if (hosts && node.value <= servers) return hosts.words().at(node.value - 1);
  return node.value <= servers ? 'n' + std::to_string(node.value - 1 + first)
                               : 'c' + std::to_string(node.value - servers);
}

std::string NodeNames::rewritten(std::string text) const {
  const bool renames_servers = first != 1 || hosts;
  replace_ids(text, *this,
              [&](NodeId node, char) { return renames_servers || node.value > servers; });
  return text;
}

std::string NodeNames::rewritten_content(std::string text) const {
  if (!of_programs) return rewritten(std::move(text));
  // The only ids that are left are those of the clients' requests, such as "n4#38".
  replace_ids(text, *this,
              [&](NodeId node, char next) { return node.value > servers && next == '#'; });
  return text;
}

}  // namespace seedbed
