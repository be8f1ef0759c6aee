#include "tools/http/arrivals.h"

#include <algorithm>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "tools/http/fields.h"
#include "tools/http/idempotency.h"

namespace seedbed::http {

namespace {

using NamedFields = conversation::Fields;

/// A word with one digit, such as `3ds`, is more likely to name another endpoint.
bool names_a_resource(std::string_view segment) {
  constexpr std::size_t kLongestWord = 8;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  return traffic::is_identifier(segment) &&
         (std::ranges::count_if(segment, is_digit) != 1 || is_digit(segment.back()) ||
          segment.size() > kLongestWord);
}

/// Without a route, all calls count that may change something. A path may omit a last identifier,
/// and one that ends with a slash stands for all below it.
bool has_route(const Call& call, std::string_view route) {
  if (route.empty()) return call.method != "GET" && call.method != "HEAD";
  if (call.method == kMail) return call.target.contains(route);
  if (route.ends_with(kEndOfPath)) route.remove_suffix(1);
  const std::string request = call.method + " " + call.target;
  if (route == call.method || (route.contains('?') && request.starts_with(route))) return true;
  std::string path = call.method + " " + std::string(traffic::path_in(call.target));
  if (route.ends_with('/')) {
    while (std::ranges::count(path, '/') > std::ranges::count(route, '/'))
      path.erase(path.rfind('/'));
    return traffic::fits_pattern(route, path.erase(path.rfind('/') + 1));
  }
  if (path.ends_with('/')) path.pop_back();
  const std::size_t last = path.rfind('/');
  return traffic::fits_pattern(route, path) || (names_a_resource(path.substr(last + 1)) &&
                                                traffic::fits_pattern(route, path.substr(0, last)));
}

/// A plain path may be meant as the start of longer ones, unless the route marks its end.
bool is_below_route(const Call& call, const std::string& route) {
  return call.method != kMail && route.contains('/') &&
         (call.method + " " + call.target).starts_with(route + "/");
}

std::string line_of(const Call& call) {
  return call.method + " " +
         (call.method == kMail ? call.target : std::string(traffic::path_in(call.target)));
}

NamedFields fields_of(const Call& call) {
  NamedFields fields = named_fields(call.target, call.body);
  fields.emplace_back("path", traffic::path_in(call.target));
  fields.insert(fields.end(), call.headers.begin(), call.headers.end());
  return fields;
}

/// Returns the values of the fields with these names as a list of JSON, or "" if there is none.
std::string values_of(const NamedFields& fields, std::span<const std::string> names) {
  nlohmann::json values;
  for (const auto& [name, value] : fields) {
    if (!value.empty() && std::ranges::count(names, in_lower_case(name), in_lower_case) > 0)
      values.push_back(value);
  }
  return values.is_null() ? "" : json_text(values);
}

class Attribution {
 public:
  Attribution(Arrivals& found, const Identifiers& sent, const CallRules& rules)
      : found_(found), sent_(sent), rules_(rules) {}

  void add(const Call& call, const std::string& route) {
    const NamedFields fields = fields_of(call);
    const std::string key =
        values_of(fields, rules_.key_fields.empty() ? guessed_key_ : rules_.key_fields);
    const bool is_wanted = has_route(call, route);
    if (is_repetition(call, key, is_wanted)) return;
    const Mentions anywhere = mentions_in(call.target, key, call.body, sent_);
    const Mentions traced =
        mentions_in(with_identifiers(call.target), key, with_identifiers(call.body), sent_);
    if (!call.issued.empty() && !traced.empty()) issued_[call.issued] = traced.begin()->first;
    const bool is_stated = !rules_.identifier_fields.empty() && call.method != kMail;
    const Mentions mentions =
        is_stated
            ? mentions_in("", "", with_identifiers(values_of(fields, rules_.identifier_fields)),
                          sent_)
            : anywhere;
    for (const auto& [identifier, count] : traced) {
      Arrival& round = found_.rounds[identifier];
      if (is_wanted && is_stated && mentions.contains(identifier)) continue;
      if (!is_wanted || is_stated) {
        round.other_call =
            line_of(call) + (is_wanted ? ", but in `" + field_with(identifier, fields) + "`" : "");
        round.is_below_route |= !is_wanted && is_below_route(call, route);
        if (!is_wanted && is_below_route(call, route)) round.longer_path = line_of(call);
        continue;
      }
      if (call.method != kMail) note_place(call, fields, identifier, anywhere.contains(identifier));
    }
    if (!is_wanted) return;
    if (!mentions.empty()) deliver(call, fields, mentions);
    const std::string pattern = traffic::with_wildcards(line_of(call), traffic::is_identifier);
    if (!traced.empty() || !mentions.empty() || (!is_stated && note_headers(call, fields))) {
      readable_routes_.insert(pattern);
    } else if (!is_stated) {
      note_anonymous(call, pattern);
    } else if (!values_of(fields, rules_.identifier_fields).empty()) {
      anonymous_.try_emplace(pattern);
    }
  }

  /// A call without a readable identifier may hold one in an unknown encoding. That is ruled out
  /// only if others are readable, and if it is the same each time and has a route of its own, as a
  /// request for a token does. With `identifier_field`, one readable call shows the encoding.
  void weigh_anonymous_calls() {
    for (const auto& [pattern, text] : anonymous_) {
      if (readable_routes_.empty() || (!text.empty() && readable_routes_.contains(pattern)))
        found_.unreadable = pattern;
    }
  }

  /// A duplicate is certain only if it is one whatever the unstated keys would say.
  void weigh_duplicates() {
    for (auto& [identifier, round] : found_.rounds) {
      if (round.calls.size() < 2 || round.is_batched) continue;
      round.possible_key = key_search_.shared_by(round.calls, round.own_field);
      round.is_doubtful =
          !round.possible_key.empty() ||
          std::ranges::any_of(round.by_field, [](const auto& entry) { return entry.second < 2; });
    }
  }

 private:
  void note_anonymous(const Call& call, const std::string& pattern) {
    const std::string text = call.target + call.body;
    if (anonymous_.try_emplace(pattern, text).first->second == text) return;
    found_.unreadable = pattern;
    if (call.method != kMail) found_.varying = pattern;
  }

  /// Like a payment provider, the stub lets such a call take effect once.
  bool is_repetition(const Call& call, const std::string& key, bool is_wanted) {
    if (key.empty() && call.method != "PUT" && call.method != "DELETE") return false;
    const auto [first, is_new] = bodies_.try_emplace(
        call.method + " " + call.target + " " + (key.empty() ? "\t" + call.body : key), call.body);
    if (is_new || !is_wanted) return !is_new;
    found_.has_used_key |= !key.empty();
    if (!have_equal_fields(first->second, call.body))
      found_.conflict = line_of(call) + " with " + key.substr(1, key.size() - 2);
    return true;
  }

  static bool have_equal_fields(const std::string& one, const std::string& other) {
    return std::ranges::is_permutation(named_fields("", one), named_fields("", other));
  }

  /// Replaces the numbers that the stub has issued with the identifiers of their rounds.
  std::string with_identifiers(std::string text) const {
    constexpr std::size_t kDigits = 10;
    for (std::size_t at = 0; !issued_.empty() && (at = text.find('1', at)) != text.npos; ++at) {
      const auto found = issued_.find(text.substr(at, kDigits));
      if (found != issued_.end()) text.replace(at, kDigits, found->second);
    }
    return text;
  }

  /// Returns whether a header holds an identifier. That may only serve for tracing.
  bool note_headers(const Call& call, const NamedFields& fields) {
    std::string values;
    for (const auto& [name, value] : call.headers) values += value + " ";
    const Mentions mentions = mentions_in("", values, "", sent_);
    for (const auto& [identifier, count] : mentions) note_place(call, fields, identifier, true);
    return !mentions.empty();
  }

  /// The shortest such value is likeliest to be meant as the identifier.
  std::string field_with(const std::string& identifier, const NamedFields& fields) const {
    std::string name;
    std::size_t length = SIZE_MAX;
    for (const auto& [field, value] : fields) {
      if (!field.empty() && value.size() < length &&
          with_identifiers(readable(value)).contains(identifier))
        name = field, length = value.size();
    }
    return name;
  }

  /// Without `identifier_field`, only the identifier itself proves that a call is about its round,
  /// and only outside the idempotency key.
  void note_place(const Call& call, const NamedFields& fields, const std::string& identifier,
                  bool is_plain) {
    Arrival& round = found_.rounds[identifier];
    const std::string name = field_with(identifier, fields);
    if (mentions_in(call.target, "", call.body, sent_).contains(identifier)) {
      if (!std::exchange(round.is_direct, true)) round.own_field = name;
      if (found_.usual_field.empty()) found_.usual_field = name;
    } else {
      round.indirect_call = line_of(call), round.indirect_field = name;
      round.first_field = fields[0].first;
      round.has_issued_number |= !is_plain;
    }
    round.is_indirect = !round.is_direct || (round.has_issued_number && rules_.must_be_single);
  }

  void deliver(const Call& call, const NamedFields& fields, const Mentions& mentions) {
    const bool may_hide_key = rules_.key_fields.empty() && call.method != kMail &&
                              values_of(fields, guessed_key_).empty();
    NamedFields candidates;
    std::ranges::copy_if(fields, std::back_inserter(candidates), [&](const auto& field) {
      return may_hide_key && values_of({field}, rules_.identifier_fields).empty();
    });
    const std::size_t number = key_search_.add(candidates, mentions);
    const std::map<std::string, int> fresh = item_keys_.new_items(call, rules_.key_fields, sent_);
    if (!item_keys_.conflict.empty())
      found_.conflict = line_of(call) + " with " + std::exchange(item_keys_.conflict, "");
    for (auto [identifier, count] : mentions) {
      if (rules_.batches == "never" || call.method == kMail) count = {1, 1};
      if (rules_.batches == "always")
        count.least = count.most = std::max(count.most, count.repeats);
      if (const auto items = fresh.find(identifier); items != fresh.end())
        count = {std::min(count.least, items->second), std::min(count.most, items->second)};
      if (count.most == 0) continue;
      Arrival& round = found_.rounds[identifier];
      round.calls.push_back(number);
      if (rules_.identifier_fields.empty() && call.method != kMail)
        round.by_field[field_with(identifier, fields)] += count.least;
      round.is_batched |= count.least > 1;
      round.least += count.least, round.most += count.most;
    }
  }

  Arrivals& found_;
  const Identifiers& sent_;
  const CallRules& rules_;
  const std::vector<std::string> guessed_key_ = {conversation::kGuessedKey};
  ItemKeys item_keys_;
  KeySearch key_search_;
  std::map<std::string, std::string> bodies_;  // Of the calls that take effect once.
  std::map<std::string, std::string> issued_;  // The identifier for each number of the stub.
  /// The first call of each route that belongs to no round. It is "" with `identifier_field`.
  std::map<std::string, std::string> anonymous_;
  std::set<std::string> readable_routes_;
};

}  // namespace

Arrivals::Arrivals(std::span<const Call> calls, const std::string& route, const Identifiers& sent,
                   const CallRules& rules) {
  Attribution attribution(*this, sent, rules);
  for (const Call& call : calls) attribution.add(call, route);
  attribution.weigh_duplicates();
  attribution.weigh_anonymous_calls();
}

}  // namespace seedbed::http
