// Decides in which format a text is. Each is then read into the same kind of request.
#include <fmt/format.h>

#include <sstream>

#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/request_lines.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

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

Format format_of(std::string_view whole) {
  bool is_http_file = false, has_request = false, has_separator = false;
  for (Line text : lines_with_ends(whole)) {
    text = trimmed(text);
    if (is_status_line(text) || (is_section(text) && list_contains(kSections, text)))
      return Format::kHurl;
    has_separator |= text.starts_with("###");
    is_http_file |= text.starts_with("> {%") || text == "###" ||
                    (!has_request && text.starts_with("//")) ||
                    (text.starts_with(">> ") && text.ends_with(".json")) ||
                    (!has_request && text.substr(0, 4).contains('@')) ||
                    (is_request_line(text) && (has_separator || text.ends_with(" HTTP/1.1")));
    has_request |= is_request_line(text);
  }
  return is_http_file ? Format::kHttpFile : Format::kUnknown;
}

}  // namespace

Mark mark_of_format(std::string_view text, const Script& script) {
  std::istringstream lines{std::string(trimmed(text))};
  std::string first;
  std::getline(lines, first);
  const auto [method, target] = split_at(first, " \t");
  const Line after_url = split_at(target, " \t").second;
  if (!is_name(method) || is_curl(method) || target.empty() || after_url.starts_with("HTTP/") ||
      text.contains("{{$") || text.contains("{{newUuid}}"))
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
  if (format == Format::kUnknown) format = format_of(text);
  format == Format::kHurl ? read_hurl(text, script) : read_http_file(text, format, script);
}

}  // namespace seedbed::conversation
