#include "sim/programs/servers/conversation/request_lines.h"

#include <fmt/format.h>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

std::pair<Line, Line> split_at(Line line, Line separators) {
  const std::size_t at = line.find_first_of(separators);
  return {trimmed(line.substr(0, at)), at == line.npos ? "" : trimmed(line.substr(at + 1))};
}

bool is_comment(Line line) { return line.starts_with('#') || line.starts_with("//"); }
bool is_header_line(Line line) { return line.contains(':') && is_name(split_at(line, ":").first); }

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
  if (is_curl(method)) return true;
  if (list_contains("GET, HEAD, POST, PUT, PATCH, DELETE", method))
    return url.find_first_of("/{") < url.find(' ');
  return !method.empty() && trimmed(method, "ABCDEFGHIJKLMNOPQRSTUVWXYZ").empty() &&
         (url.starts_with("http") || url.starts_with("{{"));
}

std::size_t first_unescaped(Line text, Line characters) {
  std::size_t at = 0;
  while (at < text.size() && !characters.contains(text[at])) at += text[at] == '\\' ? 2U : 1U;
  return std::min(at, text.size());
}

std::size_t length_of_json(Line text) {
  int depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') at += 1 + first_unescaped(text.substr(at + 1), "\"");
    else depth += (text[at] == '{' || text[at] == '[') - (text[at] == '}' || text[at] == ']');
    if (depth == 0) return at < text.size() ? at + 1 : 0;
  }
  return 0;
}

std::vector<Line> lines_with_ends(std::string_view text) {
  std::vector<Line> lines;
  for (std::size_t at = 0; at < text.size(); at += lines.back().size())
    lines.push_back(text.substr(at, std::min(text.find('\n', at), text.size()) + 1 - at));
  return lines;
}

void RequestLines::read() try {
  bool has_entry = false;
  for (; read_preamble(); has_entry = true) {
    const int times = read_entry();
    for (int i = 0; i < times; ++i) script_.add(request_);
    if (!name_.empty() && times > 0) script_.named_requests[name_] = script_.requests.size() - 1;
    request_ = {}, name_.clear();
  }
  if (!has_entry) throw Refusal("expected a request such as POST http://api:8080/orders/{id}");
} catch (const Refusal& refusal) {
  if (lines_.size() <= 1 || *refusal.what() == '\0') throw;
  throw Refusal(fmt::format("line {}: {}", last_read_, refusal.what()));
}

bool RequestLines::read_preamble() {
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
    else if (tag.starts_with('@') && format_ != Format::kHurl &&
             !list_contains("@note, @no-log", tag))
      throw Refusal(in_quotes(tag) + " is not supported");
  }
  return !is_at_end();
}

bool RequestLines::read_request_line() {
  const Line first = take();
  auto [method, target] = split_at(first, " \t");
  if (is_curl(method)) {
    std::string command = text_from(first);
    std::erase(command, '\r');
    request_ = read_curl_command(command, script_);
    return false;
  }
  if (first.starts_with("http") || first.starts_with("{{")) method = "GET", target = first;
  if (!is_name(method) || target.empty())
    throw Refusal("expected a request such as POST http://api:8080/orders/{id}, got " +
                  in_quotes(first));
  request_.method = in_upper_case(method);
  std::size_t end = 0;
  while (end < target.size() && target[end] != ' ' && target[end] != '\t')
    end = target.substr(end).starts_with("{{") ? std::min(target.find("}}", end), target.size())
                                               : end + 1;
  request_.url = script_.resolve(target.substr(0, end));
  request_.options.is_of_hurl = format_ == Format::kHurl;
  const Line rest = trimmed(target.substr(end));
  if (rest.starts_with("HTTP/") && rest != "HTTP/1.1")
    throw Refusal("the workload sends only HTTP/1.1");
  if (!rest.empty() && rest != "HTTP/1.1" && !(format_ == Format::kHurl && rest[0] == '#'))
    return read_short_body(rest), false;
  while (line().starts_with('?') || line().starts_with('&'))
    request_.url += script_.resolve(take());
  return true;
}

std::string RequestLines::text_from(Line start) {
  while (!is_past_body()) ++at_;
  return {start.data(), lines_[at_ - 1].data() + lines_[at_ - 1].size()};
}

void RequestLines::read_short_body(Line start) {
  std::string body = text_from(start);
  if (!is_at_end() || script_.requests.size() > earlier_requests_) body = trimmed(body);
  const std::size_t json =
      format_ == Format::kHurl && body.find_first_of("{[") == 0 ? length_of_json(body) : 0;
  if (json > 0 && trimmed(Line(body).substr(json)).starts_with('#')) body.erase(json);
  const Line word = split_at(start, " ").first;
  if (body.size() > 1 && body.starts_with('\'') && body.ends_with('\''))
    throw Refusal("expected the body without a shell's quotes");
  if (word.starts_with('-') && !word.ends_with('-') && is_name(word) && word != start &&
      word.back() > '9')
    throw Refusal("expected the body; the options of curl need a command that begins with curl");
  const std::string lower = in_lower_case(word);
  if (word.ends_with(':') && is_header_line(word) &&
      (script_.common_type().empty() || lower.starts_with("content-") || lower == "authorization:"))
    throw Refusal("expected the body; headers belong under the line with the URL");
  const bool continues_query = request_.url.contains('?') && body.find_first_of("{[") != 0;
  if (request_.method == "GET" && (body.find_first_of("{[=") == body.npos || continues_query) &&
      script_.common_type().empty())
    throw Refusal("a URL ends at a space; write %20 for one");
  if (format_ == Format::kHurl && trimmed(body) != start &&
      is_header_line(trimmed(lines_[last_read_])))
    throw Refusal("with headers, the body must follow them on a line of its own");
  script_.keeps_unknown_braces = true;
  request_.body = script_.resolve_body(body);
}

}  // namespace seedbed::conversation
