// The formats that consist of lines: Hurl, .http files, and METHOD URL BODY.
#include <fmt/format.h>

#include <optional>
#include <sstream>

#include "sim/base/list_text.h"
#include "sim/scenario/yaml/errors.h"
#include "sim/servers/conversation/json_path.h"
#include "sim/servers/conversation/script.h"

namespace seedbed::conversation {

namespace {

using Line = std::string_view;

constexpr Line kSections =
    "[Query], [QueryStringParams], [Form], [FormParams], [Multipart], [MultipartFormData], "
    "[BasicAuth], [Cookies], [Options], [Captures], [Asserts]";

/// Returns the trimmed texts before and after the first of the separators.
std::pair<Line, Line> split_at(Line line, Line separators) {
  const std::size_t at = line.find_first_of(separators);
  return {trimmed(line.substr(0, at)), at == line.npos ? "" : trimmed(line.substr(at + 1))};
}

bool is_comment(Line line) { return line.starts_with('#') || line.starts_with("//"); }
bool is_header_line(Line line) {
  return line.find(':') != line.npos && is_name(split_at(line, ":").first);
}

bool is_section(Line line) {
  line = split_at(line, "#").first;
  return line.size() > 2 && line[0] == '[' && line[1] >= 'A' && line[1] <= 'Z' &&
         line.ends_with(']') && is_name(trimmed(line, "[]"));
}

bool is_status_line(Line line) {
  const auto [version, status] = split_at(line, " \t");
  return (version == "HTTP" || version.starts_with("HTTP/")) && !status.empty();
}

bool is_request_line(Line line) {
  const auto [method, url] = split_at(line, " \t");
  if (method == "curl") return true;
  if (list_contains("GET, HEAD, POST, PUT, PATCH, DELETE", method))
    return url.find_first_of("/{") < url.find(' ');
  return !method.empty() && trimmed(method, "ABCDEFGHIJKLMNOPQRSTUVWXYZ").empty() &&
         (url.starts_with("http") || url.starts_with("{{"));
}

/// Looks for an expected status, a script, a section or a further request.
Mark mark_in(Line line) {
  const auto [word, rest] = split_at(split_at(line, "#").first, " \t");
  const bool is_status =
      is_status_line(line) && rest.size() <= 3 && trimmed(rest, "0123456789*").empty();
  if (is_status || line.starts_with("> {%") || list_contains("[Captures], [Asserts]", word))
    return Mark::kStrong;
  const bool is_request = is_request_line(line) && !rest.starts_with('/');
  return is_request || (is_section(line) && list_contains(kSections, word)) ? Mark::kWeak
                                                                            : Mark::kNone;
}

class RequestText {
 public:
  RequestText(std::string_view text, Format format, Script& script)
      : format_(format), script_(script) {
    for (std::size_t at = 0; at < text.size(); at += lines_.back().size())
      lines_.push_back(text.substr(at, std::min(text.find('\n', at), text.size()) + 1 - at));
    if (format_ == Format::kUnknown) format_ = likely_format();
  }

  void read() try {
    while (read_preamble()) {
      read_request();
      read_response();
      script_.add(std::exchange(request_, {}));
      if (!name_.empty())
        script_.named_requests[std::exchange(name_, "")] = script_.requests.size() - 1;
    }
    if (script_.requests.size() == earlier_requests_)
      throw Refusal("expected a request such as POST http://api:8080/orders/{id}");
  } catch (const Refusal& refusal) {
    if (lines_.size() <= 1) throw;
    throw Refusal(fmt::format("line {}: {}", last_read_, refusal.what()));
  }

 private:
  bool is_at_end() const { return at_ == lines_.size(); }
  Line line() const { return is_at_end() ? "" : trimmed(lines_[at_]); }
  Line take() { return last_read_ = at_ + 1, trimmed(lines_.at(at_++)); }
  bool is_hurl() const { return format_ == Format::kHurl; }

  Format likely_format() const {
    bool is_http_file = false, has_request = false, has_separator = false;
    for (Line text : lines_) {
      text = trimmed(text);
      if (is_status_line(text) || (is_section(text) && list_contains(kSections, text)))
        return Format::kHurl;
      has_separator |= text.starts_with("###");
      is_http_file |= text.starts_with("> {%") ||
                      (text.starts_with(">> ") && text.ends_with(".json")) ||
                      (!has_request && text.substr(0, 4).find('@') != text.npos) ||
                      (is_request_line(text) && (has_separator || text.ends_with(" HTTP/1.1")));
      has_request |= is_request_line(text);
    }
    return is_http_file ? Format::kHttpFile : Format::kUnknown;
  }

  bool is_past_body() const {
    if (is_at_end()) return true;
    if (format_ == Format::kHttpFile)
      return line().starts_with("###") || line().starts_with("> ") || line().starts_with(">>") ||
             line().starts_with("<> ");
    return is_request_line(line()) ||
           (is_hurl() && (is_status_line(line()) || is_section(line()) || line().starts_with('#')));
  }

  void skip_comments() {
    while (!is_at_end() && (line().empty() || line().starts_with('#'))) ++at_;
  }

  /// In Hurl, a value ends at a comment, and has escapes.
  std::string value_in(Line text) const {
    if (!is_hurl()) return std::string(text);
    std::size_t end = 0;
    while (end < text.size() && text[end] != '#') end += text[end] == '\\' ? 2U : 1U;
    return without_escapes(trimmed(text.substr(0, end)));
  }

  /// Reads up to the next request, and returns whether there is one.
  bool read_preamble() {
    request_.follows_redirects = format_ == Format::kHttpFile;
    script_.keeps_unknown_braces = false;
    while (!is_at_end() && (line().empty() || is_comment(line()) || line().starts_with('@'))) {
      const Line text = take();
      if (text.starts_with('@')) {
        const auto [name, value] = split_at(text.substr(1), "=");
        if (!script_.fixed_constants.contains(std::string(name)))
          script_.constants[std::string(name)] = value;
        continue;
      }
      const auto [tag, value] = split_at(trimmed(text, "#/ "), " =");
      if (tag == "@name") name_ = trimmed(value, "= ");
      else if (tag == "@no-redirect") request_.follows_redirects = false;
      else if (tag.starts_with('@') && !is_hurl() && !list_contains("@note, @no-log", tag))
        throw Refusal(in_quotes(tag) + " is not supported");
    }
    return !is_at_end();
  }

  // --- Requests

  void read_request() {
    const Line first = take();
    auto [method, target] = split_at(first, " \t");
    if (method == "curl") {
      std::string command = text_from(first);
      std::erase(command, '\r');
      request_ = read_curl_command(command, script_);
      return;
    }
    if (first.starts_with("http") || first.starts_with("{{")) method = "GET", target = first;
    if (!is_name(method) || target.empty())
      throw Refusal("expected a request such as POST http://api:8080/orders/{id}, got " +
                    in_quotes(first));
    for (const char c : method) request_.method += c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c;
    std::size_t end = 0;
    while (end < target.size() && target[end] != ' ' && target[end] != '\t')
      end = target.substr(end).starts_with("{{") ? std::min(target.find("}}", end), target.size())
                                                 : end + 1;
    request_.url = script_.resolve(target.substr(0, end));
    const Line rest = trimmed(target.substr(end));
    if (rest.starts_with("HTTP/") && rest != "HTTP/1.1")
      throw Refusal("the workload sends only HTTP/1.1");
    if (!rest.empty() && rest != "HTTP/1.1" && !(is_hurl() && rest[0] == '#'))
      return read_short_body(rest);
    while (line().starts_with('?') || line().starts_with('&'))
      request_.url += script_.resolve(take());
    read_headers();
    if (is_hurl()) return read_sections();
    while (!is_at_end() && line().empty()) ++at_;
    if (is_past_body()) return;
    format_ == Format::kUnknown&& request_.headers.empty() ? read_short_body(take())
                                                           : read_raw_body();
  }

  /// Returns the text from this place in the last line up to the end of the body.
  std::string text_from(Line start) {
    while (!is_past_body()) ++at_;
    return {start.data(), lines_[at_ - 1].data() + lines_[at_ - 1].size()};
  }

  void read_short_body(Line start) {
    std::string body = text_from(start);
    if (!is_at_end() || script_.requests.size() > earlier_requests_) body = trimmed(body);
    const Line word = split_at(start, " ").first;
    if (body.size() > 1 && body.starts_with('\'') && body.ends_with('\''))
      throw Refusal("expected the body without a shell's quotes");
    if (word.starts_with('-') && !word.ends_with('-') && is_name(word) && word != start &&
        word.back() > '9')
      throw Refusal("expected the body; the options of curl need a command that begins with curl");
    const std::string lower = in_lower_case(word);
    if (word.ends_with(':') && is_header_line(word) &&
        (script_.common_type().empty() || lower.starts_with("content-") ||
         lower == "authorization:"))
      throw Refusal("expected the body; headers belong under the line with the URL");
    if (request_.method == "GET" && body.find_first_of("{[=") == body.npos &&
        script_.common_type().empty())
      throw Refusal("a URL ends at a space; write %20 for one");
    if (is_hurl() && trimmed(body) != start && is_header_line(trimmed(lines_[last_read_])))
      throw Refusal("with headers, the body must follow them on a line of its own");
    script_.keeps_unknown_braces = true;
    request_.body = script_.resolve_body(body);
  }

  void read_headers() {
    const std::string type = script_.common_type();  // A body of these types can look like headers.
    if (format_ == Format::kUnknown && (type.starts_with("text/") || type.ends_with("yaml")))
      return;
    while (true) {
      if (is_hurl()) skip_comments();
      while (format_ == Format::kHttpFile && is_comment(line()) && !is_past_body()) ++at_;
      if (!is_header_line(line())) return;
      script_.has_header_lines = true;
      const auto [name, written] = split_at(take(), ":");
      const std::string value = script_.resolve(value_in(written)), lower = in_lower_case(name);
      // An .http file may have the user and the password in plain text.
      const auto [scheme, credentials] = split_at(value, " ");
      const auto [user, password] = split_at(credentials, ": ");
      const bool is_plain = !is_hurl() && lower == "authorization" && !password.empty();
      if (is_plain && scheme == "Basic") request_.user = fmt::format("{}:{}", user, password);
      else if ((is_plain && list_contains("Digest, AWS, COGNITO", scheme)) ||
               lower == "x-request-type")
        throw Refusal(in_quotes(scheme) + " is not supported");
      else add_header(request_, name, value);
    }
  }

  /// The tools for .http files join the lines of a form, and end those of a multipart body in CRLF.
  void read_raw_body() {
    const std::string* const header = find_header(request_, "content-type");
    const auto has_type = [&](Line type) { return header && header->find(type) != header->npos; };
    const Line ending = has_type("multipart/") ? "\r\n" : has_type(kFormType) ? "" : "\n";
    std::string body;
    std::size_t size = 0;  // Without the empty lines at the end.
    while (!is_past_body()) {
      const Line whole = lines_[at_], text = take();
      if (format_ == Format::kHttpFile && is_comment(text)) continue;
      if (text.starts_with("< ") || text.starts_with("<@ "))
        body += script_.read_file(std::string(trimmed(text.substr(2))));
      else body += ending.empty() ? text : trimmed(whole, "\r\n");
      if (!text.empty()) size = body.size();
      body += ending;
    }
    if (has_type(kFormType) && body.find(" = ") != body.npos)
      throw Refusal("expected a form without spaces around its = and &");
    request_.body = script_.resolve_body(
        body.substr(0, has_type("multipart/") || has_type("ndjson") ? size + ending.size() : size));
  }

  void read_sections() {
    for (skip_comments(); is_section(line()) && !is_of_response(line());) {
      const Line section = split_at(take(), "#").first;
      if (!list_contains(kSections, section))
        throw Refusal(fmt::format("expected one of: {}", kSections));
      for (skip_comments(); !is_past_body() && !begins_body(); skip_comments()) {
        const auto [name, value] = split_at(take(), ":");
        add_entry(section, name, value_in(value));
      }
    }
    if (is_past_body()) return;
    if (!request_.body.empty()) throw Refusal("a request can have only one body");
    read_hurl_body();
  }

  bool begins_body() const {
    return (line().find_first_of("{[<`\"") == 0 && !line().starts_with("{{")) ||
           line().find(':') == Line::npos;
  }

  void add_entry(Line section, Line name, const std::string& value) {
    const auto pair = [&](const char* separator, Escaping escaping) {
      return script_.resolve(name, escaping) + separator + script_.resolve(value, escaping);
    };
    if (section.starts_with("[Query")) return add_query(request_, pair("=", Escaping::kUrl));
    if (section == "[Cookies]") return add_header(request_, "Cookie", pair("=", Escaping::kNone));
    if (section == "[BasicAuth]") return void(request_.user = pair(":", Escaping::kNone));
    if (section.starts_with("[Form")) {
      request_.body += (request_.body.empty() ? "" : "&") + pair("=", Escaping::kUrl);
      return default_header(request_, "Content-Type", kFormType);
    }
    if (section.starts_with("[Multipart")) {
      if (!value.starts_with("file,"))
        return add_part(request_, script_.resolve(name), script_.resolve(value));
      const auto [file, type] = split_at(Line(value).substr(5), ";");
      return add_part(request_, script_.resolve(name),
                      script_.resolve(script_.read_file(std::string(file))), std::string(file),
                      std::string(type));
    }
    const auto [variable, text] = split_at(value, "=");
    if (name == "location") request_.follows_redirects = value == "true";
    else if (name == "user") request_.user = script_.resolve(value);
    else if (name == "variable") script_.constants[std::string(variable)] = trimmed(text, "\"");
    else if (name == "compressed" && value == "true")
      default_header(request_, "Accept-Encoding", "deflate, gzip");
    else if (!list_contains("insecure, verbose, very-verbose", name))
      throw Refusal(fmt::format(
          "the option {} is not supported; expected location, user, variable or compressed",
          in_quotes(name)));
  }

  void read_hurl_body() {
    const Line first = take();
    std::string body;
    if (list_contains("```, ```json, ```xml", first)) {
      for (; !is_at_end() && line() != "```"; ++at_) body += lines_[at_];
      if (is_at_end()) throw Refusal("the body lacks its closing ```");
      ++at_;
    } else if (first.starts_with("```") || first.starts_with("base64,") ||
               first.starts_with("hex,")) {
      throw Refusal(fmt::format("a body that begins with {} is not supported", in_quotes(first)));
    } else if (first.starts_with('`')) {
      body = without_escapes(first.substr(1, first.rfind('`') - 1));
    } else if (first.starts_with("file,")) {
      body = script_.read_file(std::string(split_at(first.substr(5), ";").first));
    } else {
      body = trimmed(text_from(first));
    }
    request_.body = script_.resolve_body(body);
    if (first.starts_with('<') || first == "```xml")
      default_header(request_, "Content-Type", "application/xml");
    else if (first.starts_with('"') || first == "```json")
      default_header(request_, "Content-Type", "application/json");
    else if ((first[0] == '`' || first.starts_with("file,")) &&
             !find_header(request_, "content-type") && script_.common_type().empty())
      request_.headers.emplace_back("Content-Type:");  // Hurl sends none.
  }

  // --- Responses

  static bool is_of_response(Line text) {
    return text.starts_with("[Captures]") || text.starts_with("[Asserts]");
  }

  void read_response() {
    if (line().starts_with("> ")) read_handler();
    while (line().starts_with("<> ") || line().starts_with(">>"))
      ++at_;  // It names a stored response.
    if (!is_hurl()) return;
    if (skip_comments(); is_status_line(line())) {
      const std::string& status = request_.status = value_in(split_at(take(), " \t").second);
      if (status != "*" && (status.size() != 3 || !trimmed(status, "0123456789").empty()))
        throw Refusal("expected a status, as in HTTP 201");
    }
    std::vector<std::string>
        own;  // The request's assertions can use its captures, but its headers cannot.
    Line section;
    for (skip_comments(); !is_at_end() && !is_request_line(line()); skip_comments()) {
      const Line text = take();
      const auto [name, value] = split_at(text, ":");
      if (is_of_response(text)) section = text;
      else if (section.starts_with("[Asserts]"))
        request_.assertions.push_back(read_assertion(text, script_));
      else if (!is_header_line(text))
        throw Refusal("expected a header, [Captures], [Asserts] or the next request, got " +
                      in_quotes(text));
      else if (section.empty())
        request_.assertions.push_back({"header", kQuote + std::string(name),
                                       "==", kQuote + script_.resolve(value_in(value))});
      else if (capture(name, value); script_.captured.emplace(name, script_.stage).second)
        own.emplace_back(name);
    }
    for (const std::string& name : own) script_.captured.erase(name);
  }

  void capture(Line name, Line expression) {
    request_.captures.push_back(read_capture(name, expression, script_.stage, script_));
  }

  /// A script of JetBrains' client may only store values of the response.
  void read_handler() {
    constexpr Line kSet = "client.global.set(", kBody = "response.body",
                   kHeader = "response.headers.valueOf(";
    std::string code;
    while (!is_at_end() && !code.ends_with("%};")) code.append(take()).append(";");
    std::istringstream statements(std::string(trimmed(code, ">{%}; ")));
    for (std::string text; std::getline(statements, text, ';');) {
      const auto [call, value] = split_at(trimmed(text, " )"), ",");
      if (call.empty() || is_comment(call)) continue;
      if (!call.starts_with(kSet) || !(value.starts_with(kBody) || value.starts_with(kHeader)))
        throw Refusal(
            "a script may only call client.global.set with a value of the response, got " +
            in_quotes(text));
      capture(trimmed(call.substr(kSet.size()), "'\""),
              value == kBody ? "body"
              : value.starts_with(kBody)
                  ? fmt::format("jsonpath \"${}\"", value.substr(kBody.size()))
                  : fmt::format("header \"{}\"", trimmed(value.substr(kHeader.size()), "'\"")));
    }
  }

  std::vector<Line> lines_;  // With their line ends.
  std::size_t at_ = 0, last_read_ = 1;
  Format format_;
  Script& script_;
  std::size_t earlier_requests_ = script_.requests.size();
  Request request_;
  std::string name_;
};

}  // namespace

Mark mark_of_format(std::string_view text, const Script& script) {
  std::istringstream lines{std::string(trimmed(text))};
  std::string first;
  std::getline(lines, first);
  const auto [method, target] = split_at(first, " \t");
  const Line after_url = split_at(target, " \t").second;
  if (!is_name(method) || method == "curl" || target.empty() || after_url.starts_with("HTTP/") ||
      text.find("{{$") != text.npos || text.find("{{newUuid}}") != text.npos)
    return Mark::kStrong;
  // A body that begins with these headers, such as a mail, needs a type of its own.
  constexpr Line kHeaders = "accept, authorization, content-type, cookie, idempotency-key";
  bool may_be_header = after_url.empty() && script.common_type().empty();
  Mark mark = Mark::kNone;
  for (std::string line; std::getline(lines, line);) {
    may_be_header &= is_header_line(line);
    const Line name = split_at(line, ":").first;
    const bool is_header = name.starts_with("X-") || list_contains(kHeaders, in_lower_case(name));
    mark = std::max(mark, may_be_header && is_header ? Mark::kWeak : mark_in(trimmed(line)));
  }
  return mark;
}

void read_requests(std::string_view text, Format format, Script& script) {
  RequestText(text, format, script).read();
}

}  // namespace seedbed::conversation
