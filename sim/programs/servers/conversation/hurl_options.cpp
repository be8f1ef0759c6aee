// The section [Options] of Hurl.
#include <fmt/format.h>

#include <charconv>

#include "sim/base/list_text.h"
#include "sim/programs/servers/conversation/request_lines.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

bool boolean_in(Line name, const std::string& value) {
  if (value == "true" || value == "false") return value == "true";
  throw Refusal(
      fmt::format("{}: expected true or false, got {}", name, in_quotes(as_written(value))));
}

int number_in(Line name, Line value, int least, int most) {
  int number = 0;
  const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
  if (error == std::errc() && end == value.data() + value.size() && number >= least &&
      number <= most)
    return number;
  throw Refusal(fmt::format("{}: expected a number from {} to {}, got {}", name, least, most,
                            in_quotes(as_written(value))));
}

int milliseconds_in(Line name, Line value) {
  constexpr int kLongest = 3'600'000;
  const std::size_t digits = std::min(value.find_first_of("ms"), value.size());
  const Line unit = value.substr(digits);
  const int scale = unit == "s" ? 1'000 : unit == "m" ? 60'000 : 1;
  return scale * number_in(name, scale > 1 || unit == "ms" ? value.substr(0, digits) : value, 0,
                           kLongest / scale);
}

}  // namespace

void apply_hurl_option(Line name, const std::string& value, Request& request, int& times) {
  constexpr int kMostTimes = 1'000;
  constexpr Line kWithoutEffect =
      "connect-timeout, http1.1, insecure, ipv4, output, pretty, verbose, verbosity, very-verbose";
  Request::Options& options = request.options;
  if (name == "location" || name == "location-trusted") {
    request.follows_redirects = boolean_in(name, value);
    options.trusts_redirects = request.follows_redirects && name != "location";
  } else if (name == "compressed") {
    if (boolean_in(name, value)) default_header(request, "Accept-Encoding", "deflate, gzip");
  } else if (name == "header") {
    add_header(request, split_at(value, ":").first, split_at(value, ":").second);
  } else if (name == "user") {
    request.user = value;
  } else if (name == "skip") {
    times = boolean_in(name, value) ? 0 : times;
  } else if (name == "repeat") {
    times *= number_in(name, value, 0, kMostTimes / std::max(times, 1));
  } else if (name == "path-as-is") {
    options.keeps_dots = boolean_in(name, value);
  } else if (name == "retry") {
    options.retries = number_in(name, value, 0, kMostTimes);
  } else if (name == "max-redirs") {
    options.most_redirects = number_in(name, value, -1, kMostTimes);
  } else if (list_contains("delay, max-time, retry-interval", name)) {
    (name == "delay"      ? options.delay
     : name == "max-time" ? options.timeout
                          : options.retry_interval) = milliseconds_in(name, value);
  } else if (!list_contains(kWithoutEffect, name)) {
    throw Refusal(fmt::format("the option {} is not supported", in_quotes(name)));
  }
}

}  // namespace seedbed::conversation
