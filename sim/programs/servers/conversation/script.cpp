#include "sim/programs/servers/conversation/script.h"

#include <fmt/format.h>

#include <optional>

#include "sim/base/base64.h"
#include "sim/base/list_text.h"
#include "sim/base/url.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

constexpr std::size_t kLongestRequest = 127 << 10;  // Linux limits an argument to 128 KiB.
constexpr std::size_t kMostRequests = 5'000, kMostWork = 8 << 20;
constexpr std::size_t kDeepestConstant = 50;

/// Constants can double each other's length, or each other's number of references.
void spend(Script& script, std::size_t bytes) {
  if ((script.work += bytes) > kMostWork)
    throw Refusal("the requests and their variables expand to more than 8 MiB");
}

std::string within_limit(std::string text) {
  if (text.size() > kLongestRequest) throw Refusal("a request may have at most 127 KiB");
  return text;
}

/// REST Client writes NAME.response.body.$.id or NAME.response.headers.Location.
void capture_reference(const std::string& name, Script& script) {
  constexpr std::string_view kResponse = ".response.";
  const std::size_t dot = name.find(kResponse);
  const auto source = script.named_requests.find(name.substr(0, dot));
  if (dot == name.npos || source == script.named_requests.end()) return;
  const std::string part = name.substr(dot + kResponse.size()),
                    path = part.substr(part.find('.') + 1);
  std::string query = fmt::format("jsonpath \"{}{}\"", path.starts_with('$') ? "" : "$.", path);
  if (part.starts_with("headers.")) query = fmt::format("header \"{}\"", path);
  if (path == "*") query = "body";
  if (path.starts_with('/')) query = fmt::format("xpath \"string({})\"", path);
  const Stage stage = script.requests.at(source->second).stage;
  Request::Capture capture = read_capture(name, query, stage, script);
  script.requests[source->second].captures.push_back(std::move(capture));
  script.captured[name] = stage;
}

std::optional<std::string> variable_text(std::string name, Escaping escaping, Script& script) {
  if (name.starts_with('%')) name.erase(0, 1), escaping = Escaping::kUrl;
  if (list_contains("newUuid, $guid, $random.uuid", name)) name = "$uuid";
  if (name == "newDate") name = "$date";
  spend(script, name.size() + 4);
  if (!script.captured.contains(name)) capture_reference(name, script);
  if (script.captured.contains(name) || list_contains("$uuid, $timestamp, $date", name))
    return std::string{kVariableStart, static_cast<char>(escaping)} + name + kVariableEnd;
  // A constant is absent while its own value is resolved, so it cannot refer to itself.
  if (auto constant = script.constants.extract(name)) {
    script.resolving.push_back(name);
    if (script.resolving.size() > kDeepestConstant)
      throw Refusal("variables may refer to each other at most 50 levels deep");
    std::string value = script.resolve(constant.mapped(), escaping);
    script.resolving.pop_back(), spend(script, value.size());
    if (script.stage == Stage::kLogin) script.constants_of_login.insert(constant.mapped());
    script.constants.insert(std::move(constant));
    return value;
  }
  if (name == "id" || name == "uuid") return "{" + name + "}";
  return std::nullopt;
}

std::string escaped(char c, Escaping escaping) {
  constexpr std::string_view kMeant = "\"\\\n\r\t", kWritten = "\"\\nrt";
  if (escaping == Escaping::kUrl) return percent_encoded({&c, 1});
  const std::size_t special = escaping == Escaping::kJson ? kMeant.find(c) : kMeant.npos;
  return special == kMeant.npos ? as_bytes({&c, 1}) : std::string{'\\', kWritten[special]};
}

/// Consumes a variable at the beginning of the text, if there is one.
std::optional<std::string> take_variable(std::string_view& text, Escaping escaping,
                                         Script& script) {
  for (const std::string_view own : {"{id}", "{uuid}"}) {
    if (text.starts_with(own)) return text.remove_prefix(own.size()), std::string(own);
  }
  if (!text.starts_with("{{") || text.starts_with("{{{")) return std::nullopt;
  const std::size_t end = text.substr(0, 300).find("}}");
  if (end == text.npos) return std::nullopt;
  const std::string_view written = text.substr(2, end - 2);
  const std::string name(trimmed(written));
  if (script.keeps_unknown_braces && name != written && !script.captured.contains(name) &&
      !script.constants.contains(name))
    return std::nullopt;
  if (auto value = variable_text(name, escaping, script)) return text.remove_prefix(end + 2), value;
  if (script.keeps_unknown_braces &&
      !trimmed(in_lower_case(written), "abcdefghijklmnopqrstuvwxyz_-").empty())
    return std::nullopt;
  if (name.starts_with('$'))
    throw Refusal(fmt::format("the variable {} is not supported", in_quotes(name)));
  if (std::ranges::count(script.resolving, name) > 0)
    throw Refusal(fmt::format("the variable {} refers to itself", in_quotes(name)));
  throw Refusal(fmt::format("no earlier request captures {}, and `workload.variables` lacks it",
                            in_quotes(name)));
}

/// Other tools have other placeholders, which would be sent as they are.
void refuse_foreign_placeholders(const Request& request, bool is_one_line) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz_-";
  const std::string &url = request.url, text = is_one_line ? url + " " + request.body : url,
                    small = in_lower_case(text);
  bool is_foreign = url.contains("/:");
  for (std::size_t at = text.find('{', 1); at != text.npos; at = text.find('{', at + 1)) {
    const std::size_t close = small.find_first_not_of(kLetters, at + 1);
    if (close == text.npos || close == at + 1 || text[close] != '}') continue;
    const std::string name = text.substr(at, close + 1 - at);
    // In a body or a query, other words in braces may be GraphQL.
    const bool is_placeholder = at < std::min(url.find('?'), url.size()) || text[at - 1] == '"' ||
                                text[at - 1] == '=' || small.compare(close - 3, 3, "_id") == 0 ||
                                list_contains("{ID}, {Id}, {UUID}", name);
    is_foreign |= text[at - 1] == '$' || (is_placeholder && name != "{id}" && name != "{uuid}");
  }
  if (is_foreign)
    throw Refusal("the only placeholders are {id}, {uuid}, and {{NAME}} for a variable");
}

/// In GraphQL, `{id}` after the name of a field selects that field's id. This adds spaces to it.
void keep_selections(std::string& body) {
  const std::size_t key = body.find("\"query\"");
  const bool is_json = key != body.npos;
  std::size_t at = is_json ? body.find_first_not_of(": \t\r\n", key + 7) : 0;
  if (is_json ? at == body.npos || body[at++] != '"'
              : !body.starts_with("query") && !body.starts_with("mutation"))
    return;
  int braces = 0, parentheses = 0;
  bool is_in_string = false;
  for (char last = ' '; at < body.size() && !(is_json && body[at] == '"'); ++at) {
    const bool is_escaped = body[at] == '\\' && ++at < body.size();
    const char c = is_escaped && body[at] != '"' ? ' ' : body[at];
    is_in_string ^= c == '"' && (is_json || !is_escaped);
    if (is_in_string || c == ' ' || c == '\n') continue;
    const bool follows_field = last == ')' || is_name({&last, 1});
    if (braces > 0 && parentheses == 0 && follows_field && body.compare(at, 4, "{id}") == 0)
      body.replace(at, 4, "{ id }");
    braces += (c == '{') - (c == '}'), parentheses += (c == '(') - (c == ')'), last = c;
  }
}

/// The login cannot have a header with the token that it is yet to capture.
void add_common_headers(Request& request, Script& script, bool is_literal) {
  for (const auto& [name, value] : script.common_headers) {
    if (list_contains("content-length, transfer-encoding", in_lower_case(name)))
      throw Refusal(in_quotes(name) + " cannot be sent as a header");
    try {
      default_header(request, name, is_literal ? value : script.resolve(value));
    } catch (const Refusal&) {
      if (request.stage == Stage::kVerify ||
          (request.stage == Stage::kRound && request.captures.empty()))
        throw;
    }
  }
}

}  // namespace

std::string Script::resolve(std::string_view text, Escaping escaping) {
  if (escaping == Escaping::kNone && text.contains('\0')) return as_bytes(text);
  std::string resolved;
  while (!text.empty() && resolved.size() <= kLongestRequest) {
    if (const auto value = take_variable(text, escaping, *this)) resolved += *value;
    else resolved += escaped(text[0], escaping), text.remove_prefix(1);
  }
  return within_limit(std::move(resolved));
}

std::string Script::resolve_body(std::string_view text) {
  if (text.contains('\0')) return as_bytes(text);
  const bool is_json = text.starts_with('{') || text.starts_with('[');
  const bool is_form = keeps_unknown_braces && text.contains('=') &&
                       is_name(text.substr(0, text.find_first_of("=[")));
  std::string resolved;
  for (bool is_in_string = false, is_escaped = false;
       !text.empty() && resolved.size() <= kLongestRequest;) {
    const Escaping escaping = is_in_string ? Escaping::kJson
                              : is_form    ? Escaping::kUrl
                                           : Escaping::kNone;
    if (const auto value = take_variable(text, escaping, *this)) {
      resolved += *value;
      continue;
    }
    is_in_string ^= is_json && text[0] == '"' && !is_escaped;
    is_escaped = text[0] == '\\' && !is_escaped;
    resolved += as_bytes(text.substr(0, 1)), text.remove_prefix(1);
  }
  return within_limit(std::move(resolved));
}

std::string Script::common_type() const {
  for (const auto& [name, value] : common_headers) {
    if (in_lower_case(name) == "content-type") return value;
  }
  return "";
}

void Script::add(Request request, bool is_literal) {
  request.stage = stage;
  std::string& url = request.url;
  if (const std::string* host = find_header(request, "host"); host && url.starts_with('/'))
    url = host->substr(host->find(' ') + 1) + url;
  const std::size_t scheme = split_url(url).scheme.size();
  if (scheme > 0) url.replace(0, scheme, in_lower_case(url.substr(0, scheme)));
  else if (!url.starts_with(kVariableStart)) url.insert(0, "http://");
  if (scheme > 0 && !list_contains("http, https", url.substr(0, scheme)))
    throw Refusal("expected http:// or https://");
  if (!is_literal && url.contains('#'))
    throw Refusal("a fragment is never sent; write %23 for a '#'");
  if (url.find_first_of(" \n") != url.npos)
    throw Refusal("a URL ends at a space; write %20 for one");
  keep_selections(request.body);
  if (!is_literal) refuse_foreign_placeholders(request, keeps_unknown_braces);
  add_common_headers(request, *this, is_literal);
  if (!request.body.empty()) {
    const bool is_json = request.body.starts_with('{') || request.body.starts_with('[');
    default_header(request, "Content-Type", is_json ? "application/json" : kFormType);
  }
  if (request.options.is_of_hurl) default_header(request, "User-Agent", "seedbed (like hurl)");
  else default_header(request, "Connection", "close");
  const std::string text = with_variables(request.text(), [&](const std::string& name, Escaping) {
    const Stage source = captured.contains(name) ? captured[name] : Stage::kSetup;
    request.has_identifier |= source == Stage::kRound;
    return "";
  });
  spend(*this, within_limit(request.text()).size());
  if (requests.size() == kMostRequests) throw Refusal("a workload may have at most 5,000 requests");
  const std::string zero = as_bytes(std::string(1, '\0'));
  if (request.text().contains(zero) && !request.body.contains(zero))
    throw Refusal("only a body can hold binary data");
  request.has_identifier |= text.contains("{id}") || text.contains("{uuid}");
  for (const Request::Capture& capture : request.captures) captured[capture.name] = stage;
  requests.push_back(std::move(request));
}

bool is_name(std::string_view text) {
  return !text.empty() &&
         trimmed(in_lower_case(text), "abcdefghijklmnopqrstuvwxyz0123456789_-.").empty();
}

bool is_number(std::string_view text) {
  if (text.starts_with('-')) text.remove_prefix(1);
  return !text.empty() && text[0] != '.' && text.back() != '.' &&
         text.find_first_not_of("0123456789.") == text.npos && std::ranges::count(text, '.') < 2;
}

std::string as_bytes(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    if (c < 0 || c > kVariableEnd) text += c;
    else
      text += {kVariableStart, static_cast<char>(Escaping::kNone), '$', static_cast<char>('0' + c),
               kVariableEnd};
  }
  return text;
}

bool is_binary_literal(std::string_view text) {
  return text.starts_with("base64,") || text.starts_with("hex,") || text.starts_with("file,");
}

std::string bytes_of_literal(std::string_view text, Script& script) {
  const std::size_t comma = text.find(','), end = text.find(';');
  if (end == text.npos) throw Refusal(in_quotes(text) + " lacks its closing ;");
  std::string content(trimmed(text.substr(comma + 1, end - comma - 1))), bytes;
  if (text.starts_with("file"))
    return script.resolve_body(script.read_file(script.resolve(without_escapes(content))));
  std::erase_if(content, [](char c) { return c == ' ' || c == '\t'; });
  bool is_valid = true;
  if (text.starts_with("base64")) {
    const std::optional<std::string> decoded = from_base64(content);
    bytes = decoded.value_or(""), is_valid = decoded.has_value();
  }
  for (std::size_t at = 0; text.starts_with("hex") && at < content.size(); at += 2) {
    const std::optional<char32_t> byte = hexadecimal(std::string_view(content).substr(at, 2));
    bytes += static_cast<char>(byte.value_or(0)), is_valid &= byte && at + 1 < content.size();
  }
  if (!is_valid) throw Refusal(fmt::format("{} is not valid", in_quotes(text.substr(0, end + 1))));
  return within_limit(as_bytes(bytes));
}

std::string without_escapes(std::string_view text) {
  constexpr std::string_view kWritten = "\"\\/#:`; {}bfnrt", kMeant = "\"\\/#:`; {}\b\f\n\r\t";
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view escape = text.substr(i, 10);
    const std::size_t end = escape.starts_with("\\u{") ? escape.find('}') : escape.npos;
    const char32_t code =
        end == escape.npos ? 0xd800 : hexadecimal(escape.substr(3, end - 3)).value_or(0xd800);
    if (text[i] != '\\') plain += text[i];
    else if (is_character(code)) plain += in_utf8(code), i += end;
    else if (++i < text.size() && kWritten.contains(text[i]))
      plain += kMeant[kWritten.find(text[i])];
    else
      throw Refusal(fmt::format("the escape {} is not supported; write \\\\ for a backslash",
                                in_quotes(text.substr(i - 1, 2))));
  }
  return plain;
}

const std::string* find_header(const Request& request, std::string_view name) {
  const auto found = std::ranges::find(request.headers, name, [](const std::string& header) {
    return in_lower_case(header.substr(0, header.find(':')));
  });
  return found == request.headers.end() ? nullptr : &*found;
}

void add_header(Request& request, std::string_view name, std::string_view value) {
  const std::string line = fmt::format("{}: {}", name, value);
  if (line.find_first_of("\r\n") != line.npos || name.find_first_of(" :") != name.npos)
    throw Refusal(in_quotes(as_written(line)) + " cannot be sent as a header");
  // The length changes with the values of the placeholders.
  if (in_lower_case(name) != "content-length") request.headers.push_back(line);
}

void default_header(Request& request, std::string_view name, std::string_view value) {
  if (find_header(request, in_lower_case(name)) == nullptr) add_header(request, name, value);
}

void add_query(Request& request, std::string_view pair) {
  request.url.append(request.url.contains('?') ? "&" : "?").append(pair);
}

void add_part(Request& request, const std::string& name, const std::string& content,
              const std::string& file, std::string type) {
  constexpr std::string_view kBoundary = "SeedbedFormBoundary", kEnd = "--\r\n";
  static const std::map<std::string, std::string> kTypes = {{"txt", "text/plain"},
                                                            {"html", "text/html"},
                                                            {"svg", "image/svg+xml"},
                                                            {"xml", "application/xml"}};
  const auto known = kTypes.find(file.substr(file.rfind('.') + 1));
  if (type.empty() && !file.empty())
    type = known == kTypes.end() ? "application/octet-stream" : known->second;
  std::erase_if(request.headers,
                [](const auto& h) { return in_lower_case(h).starts_with("content-type:"); });
  add_header(request, "Content-Type", fmt::format("multipart/form-data; boundary={}", kBoundary));
  std::string& body = request.body;
  within_limit(body);
  if (!body.empty() && !body.ends_with(kEnd)) throw Refusal("a request can have only one body");
  body = body.empty() ? fmt::format("--{}", kBoundary) : body.substr(0, body.size() - kEnd.size());
  body += fmt::format("\r\nContent-Disposition: form-data; name=\"{}\"", name);
  if (!file.empty()) body += fmt::format("; filename=\"{}\"", file.substr(file.rfind('/') + 1));
  if (!type.empty()) body += "\r\nContent-Type: " + type;
  body += fmt::format("\r\n\r\n{}\r\n--{}{}", content, kBoundary, kEnd);
}

}  // namespace seedbed::conversation
