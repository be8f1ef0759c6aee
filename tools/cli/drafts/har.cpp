// Turns a recording into a conversation. A value that an earlier response has supplied becomes a
// capture. A text that the user has typed, and that a later page shows, gets the identifier.
#include <fmt/format.h>

#include <sstream>

#include "sim/base/ascii.h"
#include "sim/base/base64.h"
#include "sim/base/credentials.h"
#include "sim/base/list_text.h"
#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/forms.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/traffic/paths.h"
#include "tools/cli/drafts/draft.h"
#include "tools/cli/drafts/recorded_secrets.h"
#include "tools/cli/drafts/recorded_values.h"

namespace seedbed::cli::drafts {

namespace {

using conversation::fields_of_form;
using conversation::fields_of_multipart;

bool has_text(std::string_view text, std::string_view part) { return text.contains(part); }

std::string origin_of(const Json& entry) {
  const std::string url = text_in(member(entry, "request"), "url");
  return url.substr(0, url.find_first_of("/?", url.find("//") + 2));
}

/// A page may have escaped the other characters of a text.
std::string longest_plain_part(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c < ' ' || c > '~' || has_text("&<>'\"\\/+", {&c, 1}); }, '\n');
  std::istringstream parts(text);
  std::string longest;
  for (std::string part; std::getline(parts, part);) {
    if (part.size() > longest.size()) longest = part;
  }
  return longest;
}

bool shows_text(const std::string& body, const std::string& text) {
  const std::string part = longest_plain_part(text);
  const std::string quoted = Json(text).dump(-1, ' ', false, Json::error_handler_t::replace);
  return has_text(body, text) || has_text(body, quoted.substr(1, quoted.size() - 2)) ||
         (part.size() >= 4 && has_text(body, part));
}

std::string body_of(const Json& response) {
  std::string body = text_in(member(response, "content"), "text");
  if (text_in(member(response, "content"), "encoding") == "base64")
    return from_base64(body).value_or("");
  return body;
}

/// A request with its response.
struct Visit {
  explicit Visit(const Json& recorded)
      : response(member(recorded, "response")), body(body_of(response)) {
    const Json& request = member(recorded, "request");
    std::string url = text_in(request, "url").substr(origin_of(recorded).size());
    url = url.substr(0, url.find('#'));
    entry = {text_in(request, "method"), url.substr(0, url.find('?'))};
    if (has_text(url, "?")) entry.query = fields_of_form(url.substr(url.find('?') + 1));
    entry.status = text_in(response, "status") == "304" ? "200" : text_in(response, "status");
    for (const Json& header : member(request, "headers")) {
      const std::string name = text_in(header, "name"), lower = in_lower_case(name),
                        value = text_in(header, "value");
      if (lower.starts_with("x-") || lower.starts_with("hx-") || detail::is_secret_name(name) ||
          (lower == "accept" && has_text(value, "json"))) {
        if (lower != "cookie") entry.headers.emplace_back(name, value);
      }
      if (lower == "origin") entry.headers.emplace_back(name, "{{base}}");
      if (lower == "idempotency-key") entry.headers.emplace_back(name, "{{newUuid}}");
    }
    read_body(member(request, "postData"));
    supplied = values_supplied_by(response, body, writes());
    // JSON may have escapes for any character.
    if (const Json json = parse_json(body); json.is_structured()) body = text_of(json);
  }

  void read_body(const Json& data) {
    const std::string type = text_in(data, "mimeType"), text = text_in(data, "text");
    entry.is_multipart = has_text(type, "form-data");
    if (text.empty()) {
      for (const Json& field : member(data, "params"))
        entry.form.emplace_back(text_in(field, "name"), text_in(field, "value"));
    } else if (entry.is_multipart || has_text(type, "urlencoded")) {
      entry.form = entry.is_multipart ? fields_of_multipart(text) : fields_of_form(text);
    } else {
      entry.headers.emplace_back("Content-Type", type);
      if (!(entry.json = parse_json(text)).is_structured()) entry.json = {}, entry.raw_body = text;
    }
  }

  bool writes() const { return entry.method != "GET"; }

  const Json& response;
  std::string body;
  std::map<std::string, std::string> supplied;  // The query that finds each of its values.
  Entry entry;
  bool logs_in = false;
  std::vector<std::string> typed;  // The texts that have received the identifier.
};

std::string redirect_of(const Visit& visit) {
  for (const Json& header : member(visit.response, "headers")) {
    if (in_lower_case(text_in(header, "name")) == "location")
      return std::string(traffic::path_in(text_in(header, "value")));
  }
  return "";
}

using Rewrite = std::function<std::string(const std::string& name, const std::string& value)>;

class Recording {
 public:
  explicit Recording(const Json& entries) {
    constexpr std::size_t kMostVisits = 2'000;
    std::map<std::string, int>
        weights;  // Beacons for analytics are posted too, but nothing reads them.
    for (const Json& entry : entries) {
      if (is_relevant(entry))
        weights[origin_of(entry)] |= entry["request"]["method"] == "GET" ? 1 : 2;
    }
    for (const Json& entry : entries) {
      if (weights[origin_of(entry)] > weights[draft_.url]) draft_.url = origin_of(entry);
    }
    if (weights[draft_.url] < 2)
      throw host::BadInput("it has no successful request that changes something");
    for (const Json& entry : entries) {
      password_fields_.merge(password_fields_in(body_of(member(entry, "response"))));
      if (is_relevant(entry) && origin_of(entry) == draft_.url) visits_.emplace_back(entry);
      if (visits_.size() > kMostVisits)
        throw host::BadInput("it has more than 2,000 pages and calls; record one short task");
    }
    for (const auto& [origin, weight] : weights) {
      if (weight >= 2 && origin != draft_.url)
        draft_.notes.push_back("The requests to " + origin + " are omitted.");
    }
  }

  Draft draft() {
    for (now_ = 0; now_ < visits_.size(); ++now_) {
      generalize(visits_[now_]);
      for (const auto& [value, query] : visits_[now_].supplied) suppliers_[value].push_back(now_);
    }
    for (Visit& visit : visits_) hide_other_occurrences(visit.entry);
    distribute();
    if (draft_.requests.empty())
      throw host::BadInput("it has no request that changes something after the login");
    if (draft_.verify.empty())
      draft_.notes.emplace_back(
          "No recorded response shows a text that was entered, so nothing is read back. Save the "
          "recording with its contents, or add `verify` yourself.");
    if (draft_.setup.empty() && !draft_.login.empty())
      draft_.notes.emplace_back(
          "The account must exist: create it with `setup`, or with the service's `install`.");
    draft_.notes.push_back(copied_values_of(draft_));
    return std::move(draft_);
  }

 private:
  static bool is_relevant(const Json& entry) {
    const Json& response = member(entry, "response");
    const std::string method = text_in(member(entry, "request"), "method"),
                      status = text_in(response, "status"),
                      type = text_in(member(response, "content"), "mimeType");
    if (status < "200" || status >= "400" ||
        !list_contains("GET, POST, PUT, PATCH, DELETE", method))
      return false;
    return method != "GET" || status > "200" || has_text(type, "html") || has_text(type, "json") ||
           has_text(type, "text/plain");
  }

  /// Returns the value as a variable, if it is known to be one.
  std::string known(const std::string& name, const std::string& value) {
    if (replacements_.contains(value)) return replacements_[value];
    if (value.empty() || value.starts_with("{{") || sent_.contains(value) ||
        (value.size() < 16 && !traffic::is_identifier(value)))
      return value;
    const std::vector<std::size_t>& suppliers = suppliers_[value];
    for (auto supplier = suppliers.rbegin(); supplier != suppliers.rend(); ++supplier) {
      const std::size_t i = *supplier;
      const std::string& query = visits_[i].supplied.at(value);
      // A page may only repeat the key that the creating request has received.
      if (!visits_[i].writes() && query.starts_with("json") && i != suppliers.front()) continue;
      std::string& variable = variables_[{i, query}];
      if (variable.empty()) {
        variable = variable_name(name) + "_" + std::to_string(variables_.size());
        visits_[i].entry.captures[variable] = query;
        visits_[i].entry.guesses.push_back(
            fmt::format("A later request takes {} from this response.", variable));
      }
      return "{{" + variable + "}}";
    }
    return value;
  }

  bool is_password(const std::string& name) const {
    return password_fields_.contains(name) || name == "pwd" ||
           has_text(in_lower_case(name), "pass");
  }

  /// All that lies within a password has its name.
  void rewrite_json(Json& value, const std::string& name, const Rewrite& rewrite) const {
    if (value.is_structured()) {
      const bool keeps_name =
          value.is_array() || (is_password(name) && detail::is_secret_name(name));
      for (const auto& item : value.items())
        rewrite_json(item.value(), keeps_name ? name : item.key(), rewrite);
    } else if (value.is_string()) {
      value = rewrite(name, value);
    } else if (value.is_number() &&
               (in_lower_case(name).ends_with("id") || password_fields_.contains(name) ||
                detail::is_secret_name(name))) {
      if (const std::string text = rewrite(name, text_of(value)); text != text_of(value))
        value = std::string(kBare) + text;
    }
  }

  void rewrite_body(Entry& entry, const Rewrite& rewrite) const {
    for (auto& [name, value] : entry.form) value = rewrite(name, value);
    rewrite_json(entry.json, "", rewrite);
    if (!entry.raw_body.empty()) entry.raw_body = rewrite("the body", entry.raw_body);
  }

  /// Returns a variable that the user must fill in, unless a response supplies the value.
  std::string secret(const std::string& name, const std::string& value) {
    if (std::string text = known(name, value); text.starts_with("{{") || value.empty()) return text;
    const Entry& entry = visits_[now_].entry;
    // Reports mask the value of a variable with such a name.
    std::string variable = variable_name(name) + (detail::is_secret_name(name) ? "" : "_secret");
    if (draft_.unfilled.contains(variable)) variable += std::to_string(draft_.unfilled.size());
    draft_.unfilled[variable] = fmt::format("the value of `{}` for {} {}", name, entry.method,
                                            entry.target.substr(0, entry.target.find(';')));
    return secrets_[value] = replacements_[value] = "{{" + variable + "}}";
  }

  /// A text such as XML or GraphQL may have credentials within it.
  std::string known_or_secret(const std::string& name, const std::string& value) {
    if (detail::is_secret_name(name) || is_password(name)) return secret(name, value);
    std::string text = known(name, value);
    if (text != value) return text;
    const std::vector<std::string_view> parts = detail::credentials_in(value);
    for (auto part = parts.rbegin(); part != parts.rend(); ++part) {
      if (part->starts_with('$') || part->starts_with("String")) continue;  // GraphQL's variables.
      text.replace(static_cast<std::size_t>(part->data() - value.data()), part->size(),
                   secret(*part == value ? name : "secret", std::string(*part)));
    }
    return text;
  }

  /// A token that no recorded response has supplied was in the browser before, like a session.
  std::string from_browser(const std::string& name, const std::string& value) {
    return is_opaque(value) && !replacements_.contains(value) ? secret(name, value)
                                                              : known_or_secret(name, value);
  }

  /// A segment may have parameters, as in `cart;jsessionid=1`.
  std::string segment_of_path(const std::string& before, const std::string& segment) {
    const std::size_t name = segment.rfind(';') + 1, value = segment.find('=', name) + 1;
    if (name == 0 || value == 0) return known(before, segment);
    return segment_of_path(before, segment.substr(0, name - 1)) +
           segment.substr(name - 1, value - name + 1) +
           from_browser(segment.substr(name, value - 1 - name), segment.substr(value));
  }

  /// A secret may also occur under another name, in an earlier request, or within a longer text.
  void hide_other_occurrences(Entry& entry) const {
    constexpr std::size_t kShortestPart = 6, kMostSecrets = 200;
    if (secrets_.size() > kMostSecrets)
      throw host::BadInput("it has more than 200 different credentials; record one short task");
    const Rewrite hide = [&](const std::string&, std::string text) {
      for (const auto& [value, variable] : secrets_) {
        if (value.size() < kShortestPart && text != value) continue;
        for (const std::string& spelling : {value, conversation::percent_encoded(value)}) {
          for (std::size_t at = 0; (at = text.find(spelling, at)) != text.npos; ++at) {
            const bool is_in_variable =
                text.find("}}", at) < text.find("{{", at) && text.rfind("{{", at) != text.npos;
            if (is_in_variable) continue;
            text.replace(at, spelling.size(),
                         spelling == value ? variable : "{{%" + variable.substr(2));
          }
        }
      }
      return text;
    };
    entry.target = hide("", entry.target);
    for (Fields* fields : {&entry.query, &entry.headers}) {
      for (auto& [name, value] : *fields) value = hide(name, value);
    }
    rewrite_body(entry, hide);
  }

  bool is_shown_by(const Visit& visit, const std::string& text) const {
    constexpr std::size_t kMostSearched = 2'000'000'000;
    if ((searched_ += 100 + visit.body.size() + 20 * text.size()) > kMostSearched)
      throw host::BadInput(
          "its entered texts and its pages need more than 2 GB of comparisons; record one short "
          "task");
    return !visit.writes() && shows_text(visit.body, text);
  }

  bool is_typed(const std::string& value) const {
    const auto shows = [&](const Visit& visit) { return is_shown_by(visit, value); };
    return value.size() >= 3 && value.find_first_not_of("0123456789-:.,TZ+/ ") != value.npos &&
           std::ranges::none_of(std::span(visits_).first(now_), shows) &&
           std::ranges::any_of(std::span(visits_).subspan(now_), shows);
  }

  void generalize(Visit& visit) {
    Entry& entry = visit.entry;
    std::string path, before;
    for (const std::string_view segment : traffic::segments_of(entry.target))
      path += segment_of_path(std::exchange(before, segment), std::string(segment)) + "/";
    entry.target = path.substr(0, path.size() - 1);
    for (auto& [name, value] : entry.query) value = from_browser(name, value);
    for (auto& [name, value] : entry.headers) {
      const bool has_scheme =
          value.starts_with("Bearer ") || in_lower_case(name).ends_with("authorization");
      const std::size_t token = has_scheme ? value.find(' ') + 1 : 0;
      value = value.substr(0, token) + from_browser(name, value.substr(token));
    }
    rewrite_body(entry, [&](const std::string& name, const std::string& value) {
      const bool holds_password = is_password(value) && !detail::credentials_in(value).empty();
      return visit.logs_in |= holds_password || (is_password(name) && !value.empty()), value;
    });
    rewrite_body(entry, [&](const std::string& name, const std::string& value) {
      if (std::string text = known_or_secret(name, value); text != value) return text;
      if (visit.logs_in) sent_.insert(value);
      if (sent_.contains(value) || !visit.typed.empty() || !is_typed(value)) return value;
      visit.typed.push_back(value);
      entry.guesses.push_back(
          fmt::format("This creates something, and {} can hold the identifier.", name));
      return replacements_[value] =
                 std::string(value).insert(std::min(value.find('@'), value.size()), "{id}");
    });
  }

  /// In a wiki, the page with the form, the write and the result have one name in their queries.
  /// Each round needs a name of its own, or it would overwrite the others.
  void rename_page(std::size_t first, std::size_t writer) {
    const auto has = [](const Visit& v, const auto& field) {
      return std::ranges::count(v.entry.query, field) > 0;
    };
    const std::span<Visit> earlier = std::span(visits_).subspan(first, writer - first),
                           later = std::span(visits_).subspan(writer + 1);
    const auto result = std::ranges::find_if(
        later, [&](const Visit& v) { return is_shown_by(v, visits_[writer].typed[0]); });
    if (earlier.empty() || earlier.back().writes() || result == later.end()) return;
    const Entry &form = earlier.back().entry, &shown = result->entry;
    const auto name = std::ranges::find_if(shown.query, [&](const auto& field) {
      return has(earlier.back(), field) && has(visits_[writer], field) &&
             !has_text(field.second, "{") &&
             field.second.find_first_not_of("0123456789") != std::string::npos;
    });
    if (name == shown.query.end() || (form.target == shown.target && form.query == shown.query))
      return;
    visits_[writer].entry.guesses.push_back(
        fmt::format("{} names a page, so each round has its own.", name->first));
    const Fields::value_type field = {name->first, name->second};  // The loop changes `name`.
    for (Visit& visit : std::span(visits_).subspan(writer - 1)) {
      for (Fields* fields : {&visit.entry.query, &visit.entry.form})
        std::ranges::replace(*fields, field,
                             Fields::value_type{field.first, field.second + "{id}"});
    }
  }

  bool is_deleted_later(std::size_t reader) const {
    return std::ranges::any_of(std::span(visits_).subspan(reader), [&](const Visit& later) {
      const std::string &own = visits_[reader].entry.target, &path = later.entry.target;
      return later.entry.method == "DELETE" ? path == own
                                            : later.writes() && path == own + "/delete";
    });
  }

  /// The page of one item is better than a list. It gets no assertion, so that `read-back` compares
  /// all that the round has sent, as the round's last write has left it.
  void add_read_back(std::size_t writer, const std::string& text) {
    std::optional<std::size_t> best;
    const auto depth = [this](std::size_t i) {
      const std::string& target = visits_[i].entry.target;
      return std::pair(has_text(target, "{") && target.find_last_not_of('/') == target.rfind('}'),
                       has_text(target, "{"));
    };
    for (std::size_t i = writer; i < visits_.size(); ++i) {
      if (is_shown_by(visits_[i], text) && (!best || depth(i) > depth(*best))) best = i;
    }
    if (!best) return;
    Entry entry = visits_[*best].entry;
    entry.captures.clear();
    entry.guesses = {fmt::format("This shows what {} {} has written.", visits_[writer].entry.method,
                                 visits_[writer].entry.target)};
    if (is_deleted_later(*best))
      entry.status = "404", entry.guesses.emplace_back("The round deletes it again.");
    if (std::ranges::none_of(draft_.verify, [&](const Entry& other) {
          return other.target == entry.target && other.query == entry.query;
        }))
      draft_.verify.push_back(std::move(entry));
  }

  /// The last request with a password is the login, unless it signs up. All earlier writes set up.
  void distribute() {
    std::size_t login = 0, round = 0;
    for (std::size_t i = 0, after_write = 0; i < visits_.size() && visits_[i].typed.empty(); ++i) {
      if (visits_[i].logs_in) login = after_write, round = i + 1;
      if (visits_[i].writes()) after_write = i + 1;
    }
    for (const char* word : {"register", "signup", "sign_up", "sign-up"}) {
      if (round > 0 && has_text(visits_[round - 1].entry.target, word)) login = round;
    }
    for (std::size_t i = round; i < visits_.size(); ++i) {
      if (!visits_[i].typed.empty()) rename_page(round, i);
    }
    for (std::size_t i = 0; i < visits_.size(); ++i) {
      Visit& visit = visits_[i];
      if (visit.writes() && i + 1 >= round) draft_.redirects.insert(redirect_of(visit));
      const std::string& path = visit.entry.target;
      const bool logs_out =
          has_text(path, "logout") || has_text(path, "sign_out") || has_text(path, "signout");
      if (logs_out || (!visit.writes() && visit.entry.captures.empty())) continue;
      if (visit.logs_in && i < round)
        visit.entry.guesses.emplace_back(i < login ? "This creates the account." : "This logs in.");
      (i < login   ? draft_.setup
       : i < round ? draft_.login
                   : draft_.requests)
          .push_back(visit.entry);
      for (const std::string& text : visit.typed) add_read_back(i, text);
    }
  }

  Draft draft_;
  std::vector<Visit> visits_;
  std::size_t now_ = 0;
  std::map<std::string, std::vector<std::size_t>>
      suppliers_;                          // The earlier visits, by their values.
  mutable std::size_t searched_ = 0;       // In bytes.
  std::set<std::string> sent_;             // The values of the login, such as the user's name.
  std::set<std::string> password_fields_;  // Those of the recorded pages.
  std::map<std::string, std::string> replacements_;
  std::map<std::string, std::string, std::greater<>>
      secrets_;  // A value precedes its own beginning.
  std::map<std::pair<std::size_t, std::string>, std::string> variables_;  // By visit and query.
};

}  // namespace

Draft draft_from_har(const Json& entries) { return Recording(entries).draft(); }

}  // namespace seedbed::cli::drafts
