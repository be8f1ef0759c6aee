// The .http files of REST Client and JetBrains, and requests with headers that have no other mark.
#include <fmt/format.h>

#include <sstream>

#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/request_lines.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

class HttpFile final : public RequestLines {
 public:
  using RequestLines::RequestLines;

 private:
  int read_entry() override {
    if (read_request_line()) read_headers(), read_body();
    if (line().starts_with("> ")) read_handler();
    // Such a line names a stored response.
    while (line().starts_with("<> ") || line().starts_with(">>")) ++at_;
    return 1;
  }

  bool is_past_body() const override {
    if (is_at_end()) return true;
    if (format_ == Format::kUnknown) return is_request_line(line());
    return line().starts_with("###") || line().starts_with("> ") || line().starts_with(">>") ||
           line().starts_with("<> ");
  }

  void read_headers() {
    const std::string type = script_.common_type();  // A body of these types can look like headers.
    if (format_ == Format::kUnknown && (type.starts_with("text/") || type.ends_with("yaml")))
      return;
    while (true) {
      while (format_ == Format::kHttpFile && is_comment(line()) && !is_past_body()) ++at_;
      if (!is_header_line(line())) return;
      script_.has_header_lines = true;
      const auto [name, written] = split_at(take(), ":");
      const std::string value = script_.resolve(written), lower = in_lower_case(name);
      // An .http file may have the user and the password in plain text.
      const auto [scheme, credentials] = split_at(value, " ");
      const auto [user, password] = split_at(credentials, ": ");
      const bool is_plain = lower == "authorization" && !password.empty();
      if (is_plain && scheme == "Basic") request_.user = fmt::format("{}:{}", user, password);
      else if ((is_plain && list_contains("Digest, AWS, COGNITO", scheme)) ||
               lower == "x-request-type")
        throw Refusal(in_quotes(scheme) + " is not supported");
      else add_header(request_, name, value);
    }
  }

  void read_body() {
    while (!is_at_end() && line().empty()) ++at_;
    if (is_past_body()) return;
    if (format_ == Format::kUnknown && request_.headers.empty()) read_short_body(take());
    else read_raw_body();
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
    if (has_type(kFormType) && body.contains(" = "))
      throw Refusal("expected a form without spaces around its = and &");
    request_.body = script_.resolve_body(
        body.substr(0, has_type("multipart/") || has_type("ndjson") ? size + ending.size() : size));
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
};

}  // namespace

void read_http_file(std::string_view text, Format format, Script& script) {
  HttpFile(text, format, script).read();
}

}  // namespace seedbed::conversation
