#include "sim/programs/servers/conversation/secret_values.h"

#include <sstream>

#include "sim/base/base64.h"
#include "sim/base/credentials.h"
#include "sim/base/known_secrets.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/forms.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::conversation {

namespace {

/// It stands for a placeholder in a request's text, and is valid anywhere in JSON.
constexpr std::string_view kHole = "700000007";

std::string with_holes(const std::string& text) {
  std::string filled = with_variables(text, [](auto&&...) { return kHole; });
  for (const std::string_view own : {"{id}", "{uuid}"}) {
    for (std::size_t at = 0; (at = filled.find(own, at)) != filled.npos;)
      filled.replace(at, own.size(), kHole);
  }
  return filled;
}

/// All that lies within a credential has its name.
void add_leaves(const YamlNode& node, const std::string& name, Fields& fields) {
  if (node.is_scalar()) fields.emplace_back(name, node.text);
  for (const YamlNode& child : node.children)
    add_leaves(child, node.is_list() || detail::is_secret_name(name) ? name : child.key, fields);
}

Fields fields_of_body(const std::string& body) {
  Fields fields;
  if (body.starts_with('{') || body.starts_with('[')) {
    Errors errors({"the body"});
    if (const auto json = parse_yaml(body, 0, "", errors))
      return add_leaves(*json, "", fields), fields;
  }
  if (body.starts_with("--")) return fields_of_multipart(body);
  if (!body.starts_with('<')) return body.contains('=') ? fields_of_form(body) : Fields{{"", body}};
  std::istringstream xml(body);
  for (std::string name, text; std::getline(xml, name, '>') && std::getline(xml, text, '<');)
    fields.emplace_back(name, text);
  return fields;
}

Fields fields_of_request(const Request& request) {
  constexpr std::string_view kPublic =
      "accept, accept-encoding, accept-language, connection, content-type, host, user-agent";
  Fields fields = fields_of_body(with_holes(request.body));
  if (const std::size_t query = request.url.find('?'); query != std::string::npos) {
    for (auto& field : fields_of_form(with_holes(request.url.substr(query + 1))))
      fields.push_back(std::move(field));
  }
  for (const std::string& header : request.headers) {
    const std::string name = header.substr(0, header.find(':'));
    if (list_contains(kPublic, in_lower_case(name))) continue;
    const std::string value = with_holes(header.substr(name.size() + 1));
    const bool has_scheme = in_lower_case(name).ends_with("authorization");
    fields.emplace_back(name, value.substr(has_scheme ? value.find(' ', 1) + 1 : 0));
  }
  return fields;
}

class SecretValues {
 public:
  explicit SecretValues(const Script& script) {
    for (const Request& request : script.requests) {
      std::string path = request.url.substr(0, request.url.find('?'));
      public_.insert(path.substr(std::min(path.find('/', path.find("//") + 2), path.size())));
      for (const auto& [name, value] : fields_of_request(request)) public_.insert(name);
      if (request.stage != Stage::kLogin) continue;  // A later path may hold the credential.
      std::ranges::replace(path, ':', '/');
      std::istringstream segments(path);
      for (std::string segment; std::getline(segments, segment, '/');) public_.insert(segment);
    }
    for (const Request& request : script.requests) add_request(request);
    for (const std::string& value : script.constants_of_login) add_unless_public(with_holes(value));
    for (const auto& [name, value] : script.constants) {
      if (detail::is_secret_name(name)) add(with_holes(value));
    }
  }

  detail::Secrets secrets;

 private:
  /// The parts around a placeholder count only if they are too long to be ordinary words.
  void add(std::string_view value) {
    value = trimmed(value);
    if (value == kUnfilled) return;
    const std::size_t shortest = value.contains(kHole) ? 8 : 0;
    for (std::size_t at = 0, end = 0; end != value.npos; at = end + kHole.size()) {
      end = value.find(kHole, at);
      if (const auto part = value.substr(at, end - at); part.size() >= shortest) secrets.add(part);
    }
  }

  /// A login also sends addresses, and words such as those of `do=login&remember=true`.
  void add_unless_public(const std::string& text) {
    const std::string value(trimmed(text));
    if (!public_.contains(value) && !value.contains("://")) add(value);
  }

  void add_request(const Request& request) {
    for (const auto& [name, value] : fields_of_request(request)) {
      if (detail::is_secret_name(name) && !list_contains("true, false, null", value)) add(value);
      else if (request.stage == Stage::kLogin) add_unless_public(value);
      for (const std::string_view inner : detail::credentials_in(value)) add(inner);
    }
    const std::string url = with_holes(request.url), user = with_holes(request.user);
    for (const std::string_view part : detail::credentials_in(url)) add(form_decoded(part));
    if (user.empty()) return;
    // Some APIs take their key as the name, with an empty password.
    add(user.ends_with(':') ? user.substr(0, user.size() - 1) : user.substr(user.find(':') + 1));
    add(to_base64(user));
    // A short password is not recognised within Base64 by itself.
    if (detail::holds_secret(user)) detail::keep_derived_secret(to_base64(user));
  }

  std::set<std::string> public_ = {"true", "false", "null", "login"};
};

}  // namespace

detail::Secrets secrets_sent_by(const Script& script) { return SecretValues(script).secrets; }

}  // namespace seedbed::conversation
