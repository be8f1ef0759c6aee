// METHOD URL BODY without the mark of another format, in which all that follows the URL is the
// body.
#include <fmt/format.h>

#include <sstream>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/request_lines.h"

namespace seedbed::conversation {

namespace {

Request plain_request_in(const std::string& text) {
  Request request;
  std::istringstream in(text);
  std::getline(in >> request.method >> request.url >> std::ws, request.body, '\0');
  request.method = in_upper_case(request.method);
  if (std::ranges::any_of(text, [](char c) { return c >= 0 && c <= kVariableEnd; }))
    throw Refusal("a request cannot hold binary data");
  return request;
}

/// Says how a conversation would differ from the request that was read last, or returns "".
std::string other_reading(const std::string& text, const Script& script) try {
  Script other;
  other.common_headers = script.common_headers;
  other.read_file = [](const std::string&) { return ""; };
  const std::size_t second = text.find('\n') + 1;
  const bool has_comment =
      second > 0 && text.compare(second, 1, "#") == 0 && text.find('\n', second) != text.npos;
  if (has_comment && is_header_line(split_at(text.substr(text.find('\n', second) + 1), "\n").first))
    return "Its next lines could also be a comment and headers.";
  read_requests(text, Format::kUnknown, other);
  const Request &plain = script.requests.back(), &first = other.requests.front();
  if (other.requests.size() > 1) return "It could also hold several requests.";
  if (first.text() == plain.text()) return "";
  return other.has_header_lines ? "Its next lines could also be headers."
                                : "It could also have variables, or a URL on several lines.";
} catch (const Refusal& doubt) {
  return fmt::format("That may be a mistake ({}).", doubt.what());
}

}  // namespace

std::string read_plain_request(const std::string& text, Script& script) {
  script.add(plain_request_in(text), /*is_literal=*/true);
  const std::string other = other_reading(text, script);
  if (other.empty()) return "";
  return fmt::format(
      "all that follows the URL is sent as the body, and only {{id}} and {{uuid}} are replaced. {} "
      "For headers and variables, add a line such as `HTTP 200`",
      other);
}

}  // namespace seedbed::conversation
