// Reads Hurl, as https://hurl.dev/docs/grammar.html defines it.
#include <fmt/format.h>

#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/request_lines.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

/// The query may be followed by a line that begins with `variables`.
std::string graphql_body(Line text, Script& script) {
  const std::size_t variables = text.find("\nvariables {");
  std::string body =
      "{\"query\":\"" + script.resolve(trimmed(text.substr(0, variables)), Escaping::kJson) + "\"";
  if (variables == text.npos) return body + "}";
  body += ",\"variables\":";
  const std::string json = script.resolve_body(text.substr(text.find('{', variables)));
  for (Line rest = json; !(rest = trimmed(rest)).empty();) {
    const std::size_t size = rest[0] == '"' ? first_unescaped(rest.substr(1), "\"") + 2 : 1;
    body += rest.substr(0, size), rest.remove_prefix(std::min(size, rest.size()));
  }
  return body + "}";
}

class HurlFile final : public RequestLines {
 public:
  HurlFile(std::string_view text, Script& script) : RequestLines(text, Format::kHurl, script) {}

 private:
  struct Body {
    std::string bytes;
    const char* type = nullptr;  // With "", none is sent. Otherwise the default applies.
  };

  int read_entry() override {
    times_ = 1, length_.reset();
    define_variables();
    if (read_request_line()) read_headers(), read_sections();
    read_response();
    return times_;
  }

  bool is_past_body() const override {
    return is_at_end() || is_request_line(line()) || is_status_line(line()) || is_section(line()) ||
           line().starts_with('#');
  }

  void skip_comments() {
    while (!is_at_end() && (line().empty() || line().starts_with('#'))) ++at_;
  }

  /// Whether the line is `NAME: VALUE`, and not the beginning of a body.
  bool is_at_pair() const {
    const Line text = line();
    return (text.find_first_of("{[<`\"") != 0 || text.starts_with("{{")) &&
           first_unescaped(text, ":") < text.size() && !is_past_body() && !is_binary_literal(text);
  }

  /// A value ends at a comment.
  static std::string value_in(Line text) {
    return without_escapes(trimmed(text.substr(0, first_unescaped(text, "#"))));
  }
  std::pair<std::string, Line> take_pair() {
    const Line text = take();
    const std::size_t colon = first_unescaped(text, ":");
    return {without_escapes(trimmed(text.substr(0, colon))), trimmed(text.substr(colon + 1))};
  }

  /// The option `variable` applies to its whole entry, and to all later ones.
  void define_variables() {
    const std::size_t start = at_;
    bool is_in_options = false;
    for (++at_; skip_comments(), is_at_pair() || is_section(line());) {
      if (is_section(line())) {
        is_in_options = take().starts_with("[Options]");
      } else if (const auto [option, text] = take_pair(); is_in_options && option == "variable") {
        const std::string definition = value_in(text);
        const auto [name, value] = split_at(definition, "=");
        script_.captured.erase(std::string(name));
        script_.constants[std::string(name)] = trimmed(value, "\"");
      }
    }
    at_ = start;
  }

  // --- Requests

  void read_headers() {
    for (skip_comments(); is_at_header(); skip_comments()) {
      script_.has_header_lines = true;
      const auto [name, value] = take_pair();
      const std::string text = script_.resolve(value_in(value));
      add_header(request_, script_.resolve(name), text);
      if (in_lower_case(name) == "content-length" && text.size() < 10 &&
          trimmed(text, "0123456789").empty())
        length_ = std::stoul("0" + text);
    }
  }
  bool is_at_header() const {
    return is_at_pair() && (is_header_line(line()) || line().starts_with("{{"));
  }

  void read_sections() {
    while (is_section(line()) && !is_of_response(line())) {
      const Line section = split_at(take(), "#").first;
      if (!list_contains(kSections, section))
        throw Refusal(fmt::format("expected one of: {}", kSections));
      for (skip_comments(); is_at_pair(); skip_comments()) {
        const auto [name, value] = take_pair();
        add_entry(section, name, value_in(value));
      }
    }
    if (is_past_body()) return;
    if (!request_.body.empty()) throw Refusal("a request can have only one body");
    const auto [bytes, type] = read_body();
    // Content-Length cuts a body short, unless placeholders make its length vary.
    const bool varies = bytes.contains(kVariableStart) || bytes.contains("id}");
    request_.body = bytes.substr(0, varies ? bytes.npos : length_.value_or(bytes.npos));
    if (type == nullptr || find_header(request_, "content-type")) return;
    if (*type != '\0') add_header(request_, "Content-Type", type);
    else if (script_.common_type().empty()) request_.headers.emplace_back("Content-Type:");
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
      const std::string path = script_.resolve(file);
      return add_part(request_, script_.resolve(name), script_.resolve(script_.read_file(path)),
                      path, std::string(type));
    }
    if (name != "variable") apply_hurl_option(name, script_.resolve(value), request_, times_);
  }

  // --- Bodies

  Body read_body() {
    const Line first = take();
    if (first.starts_with("```")) return read_multiline(first.substr(3));
    if (first.starts_with('`')) {
      const std::size_t size = first_unescaped(first.substr(1), "`");
      return {script_.resolve_body(without_escapes(first.substr(1, size))), ""};
    }
    if (is_binary_literal(first)) {
      std::string literal(first);
      while (!is_at_end() && !literal.contains(';')) literal += take();
      return {bytes_of_literal(literal, script_), ""};
    }
    if (first.find_first_of("{[\"") == 0) {
      const Line rest(first.data(), lines_.back().data() + lines_.back().size());
      const std::size_t size = length_of_json(rest);
      if (size == 0) throw Refusal("the body of JSON lacks its end");
      const Line after = split_at(rest.substr(size), "#\n").first;
      while (after.empty() && !is_at_end() && lines_[at_].data() < rest.data() + size) ++at_;
      // Lines of JSON follow each other.
      if (after.empty() && (is_past_body() || line().empty()))
        return {script_.resolve_body(rest.substr(0, size)), first[0] == '"' ? kJsonType : nullptr};
    }
    const std::string text(trimmed(text_from(first)));
    const bool is_scalar = list_contains("true, false, null", text) || is_number(text);
    return {script_.resolve_body(text), first[0] == '<' ? "application/xml"
                                        : is_scalar     ? kJsonType
                                                        : nullptr};
  }

  Body read_multiline(Line language) {
    if (!language.empty() && !list_contains("graphql, json, raw, xml", language))
      throw Refusal(
          fmt::format("a body that begins with ```{} is not supported", printable(language)));
    std::string text;
    for (; !is_at_end() && !lines_[at_].contains("```"); ++at_) text += lines_[at_];
    if (is_at_end()) throw Refusal("the body lacks its closing ```");
    if (!line().starts_with("```")) text += lines_[at_].substr(0, lines_[at_].find("```"));
    ++at_;
    if (language == "graphql") return {graphql_body(text, script_), kJsonType};
    if (language == "raw") return {as_bytes(text), ""};
    return {script_.resolve_body(text), language == "xml"    ? "application/xml"
                                        : language == "json" ? kJsonType
                                                             : ""};
  }

  // --- Responses

  static bool is_of_response(Line text) {
    return text.starts_with("[Captures]") || text.starts_with("[Asserts]");
  }

  void read_response() {
    if (skip_comments(); is_status_line(line())) {
      const std::string& status = request_.status = value_in(split_at(take(), " \t").second);
      if (status != "*" && (status.size() != 3 || !trimmed(status, "0123456789").empty()))
        throw Refusal("expected a status, as in HTTP 201");
    }
    // The request's assertions can use its captures, but its headers cannot.
    std::vector<std::string> own;
    Line section;
    for (skip_comments(); !is_at_end() && !is_request_line(line()); skip_comments()) {
      if (is_of_response(line())) {
        section = take();
      } else if (is_section(line()) || is_status_line(line())) {
        throw Refusal("expected [Captures], [Asserts] or the next request, got " +
                      in_quotes(take()));
      } else if (is_at_expected_body()) {
        const bool is_binary = is_binary_literal(line());
        request_.assertions.push_back(
            {is_binary ? "bytes" : "body", "==", kQuote + read_body().bytes});
      } else if (section.starts_with("[Asserts]")) {
        read_assertion_lines();
      } else if (!is_at_header()) {
        throw Refusal("expected a header, [Captures], [Asserts], a body or the next request, got " +
                      in_quotes(take()));
      } else if (const auto [written, value] = take_pair(); section.empty()) {
        request_.assertions.push_back({kEachHeader, kQuote + script_.resolve(written), "includes",
                                       kQuote + script_.resolve(value_in(value))});
      } else {
        const std::string name = script_.resolve(written);
        request_.captures.push_back(read_capture(name, value, script_.stage, script_));
        if (script_.captured.emplace(name, script_.stage).second) own.push_back(name);
      }
    }
    for (const std::string& name : own) script_.captured.erase(name);
  }

  bool is_at_expected_body() const {
    const Line text = line();
    return (text.find_first_of("{[<`\"") == 0 && !is_at_header()) || is_binary_literal(text) ||
           is_number(text) || list_contains("true, false, null", text);
  }

  /// The value of a predicate may be a text of several lines.
  void read_assertion_lines() {
    const Line text = take();
    const std::size_t fence = text.rfind(" ```");
    if (fence == text.npos || text.find_first_of("\"/", fence) != text.npos)
      return request_.assertions.push_back(read_assertion(text, script_));
    request_.assertions.push_back(
        read_assertion(std::string(text.substr(0, fence)) + " \"\"", script_));
    request_.assertions.back().back() += read_multiline(text.substr(fence + 4)).bytes;
  }

  static constexpr const char* kJsonType = "application/json";
  int times_ = 1;
  std::optional<std::size_t> length_;
};

}  // namespace

void read_hurl(std::string_view text, Script& script) {
  if (text.contains("# @cookie_storage_")) throw Refusal("@cookie_storage is not supported");
  HurlFile(text, script).read();
}

}  // namespace seedbed::conversation
