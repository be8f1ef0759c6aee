// The paths of HTTP requests, and patterns for them. The decoders and the stub's checks share
// these.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/url.h"

namespace seedbed::traffic {

/// Removes the scheme, the host, the query and the fragment of a request's target.
inline std::string_view path_in(std::string_view target) {
  if (const UrlParts url = split_url(target); !url.scheme.empty()) target = url.rest;
  return target.substr(0, target.find_first_of("?#"));
}

/// The first segment is what precedes the first slash.
inline std::vector<std::string_view> segments_of(std::string_view path) {
  std::vector<std::string_view> segments;
  for (std::size_t from = 0, end = 0; end != path.npos; from = end + 1) {
    end = path.find('/', from);
    segments.push_back(path.substr(from, end - from));
  }
  return segments;
}

/// Returns the path with `*` for each segment that meets the condition.
inline std::string with_wildcards(std::string_view path, const auto& is_variable) {
  std::string text;
  for (const std::string_view segment : segments_of(path))
    text.append(is_variable(segment) ? "*" : segment).append("/");
  return text.erase(text.size() - 1);
}

inline bool has_digit(std::string_view text) {
  return text.find_first_of("0123456789") != text.npos;
}

/// One in 2,500 numbers of eight hexadecimal digits has only letters.
inline bool is_hexadecimal_without_digit(std::string_view segment) {
  constexpr std::size_t kShortest = 6;
  return segment.size() >= kShortest && segment != "decade" && segment != "facade" &&
         segment.find_first_not_of("abcdefABCDEF") == segment.npos;
}

/// A segment with a digit is one, unless it is a version or a well-known word.
inline bool is_identifier(std::string_view segment) {
  constexpr std::string_view kWords[] = {"2fa",   "auth0", "b2b",    "b2c",    "base64", "e2e",
                                         "ec2",   "fido2", "i18n",   "ipv4",   "ipv6",   "k8s",
                                         "l10n",  "md5",   "oauth1", "oauth2", "p2p",    "s3",
                                         "saml2", "sha1",  "sha256", "utf8",   "web3",   "x509"};
  const std::string_view number =
      segment.substr(0, std::min(segment.find("alpha"), segment.find("beta")));
  const bool is_version =
      number.starts_with('v') && number.find_first_not_of("0123456789.", 1) == number.npos;
  if (!has_digit(segment)) return is_hexadecimal_without_digit(segment);
  return !is_version && std::ranges::count(kWords, segment) == 0;
}

/// These are the spellings of web frameworks: `*`, `{name}`, `<name>` and `:name`.
inline bool is_placeholder(std::string_view segment) {
  return segment == "*" || segment.starts_with(':') || segment.find_first_of("{<") != segment.npos;
}

/// Whether the path is the pattern, with any segment for each placeholder.
inline bool fits_pattern(std::string_view pattern, std::string_view path) {
  return std::ranges::equal(segments_of(pattern), segments_of(path), [](auto wanted, auto given) {
    return wanted == given || (is_placeholder(wanted) && !given.empty());
  });
}

}  // namespace seedbed::traffic
