// The name server of a container, which knows the names of /etc/hosts. See RFC 1035.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/hash.h"

namespace seedbed::tracer {

inline constexpr std::uint32_t kNameServer = 0x7f00000b;  // 127.0.0.11
inline constexpr std::uint16_t kNameServerPort = 53;

/// Returns the four bytes of each IPv4 address of the name, which is in lower case.
inline std::vector<std::string> addresses_named(const std::string& name, std::string hosts) {
  hosts = in_lower_case(hosts);
  std::vector<std::string> found;
  std::istringstream lines(hosts);
  for (std::string line; std::getline(lines, line);) {
    if ((line + " ").find(" " + name + " ") == line.npos) continue;
    std::istringstream numbers(line.substr(0, line.find(' ')));
    std::string address;
    for (int number = 0; numbers >> number; numbers.ignore()) address += static_cast<char>(number);
    if (address.size() == 4) found.push_back(address);
  }
  return found;
}

/// Returns "" unless this is a query with one question. `bits` orders the addresses.
inline std::string answer_to(std::string_view query, const std::string& hosts, std::uint64_t bits,
                             std::set<std::string>* unknown = nullptr) {
  using namespace std::string_view_literals;
  constexpr std::size_t kHeader = 12, kMostAnswers = 14;
  if (query.size() <= kHeader || (query[2] & 0xf8) != 0 || query.substr(4, 2) != "\0\1"sv)
    return "";
  std::string name;
  std::size_t at = kHeader;
  for (; at < query.size() && query[at] > 0; at += static_cast<std::size_t>(query[at]) + 1) {
    if (!name.empty()) name += '.';
    name += in_lower_case(query.substr(at + 1, static_cast<std::size_t>(query[at])));
  }
  if (at + 5 > query.size() || query[at] != 0) return "";
  std::vector<std::string> addresses = addresses_named(name, hosts);
  if (unknown && addresses.empty() && query.substr(at + 1, 2) == "\0\1"sv) unknown->insert(name);
  const char flags = addresses.empty() ? '\x83' : '\x80';  // The first means "no such name".
  std::ranges::sort(addresses, {},
                    [&](const std::string& a) { return hash_of(bits, hash_text(a)); });
  addresses.resize(query.substr(at + 1, 2) == "\0\1"sv ? std::min(addresses.size(), kMostAnswers)
                                                       : 0);
  std::string answer = {query[0], query[1], static_cast<char>(0x80 | (query[2] & 1)), flags, 0,
                        1,        0,        static_cast<char>(addresses.size()),      0,     0,
                        0,        0};
  answer += query.substr(kHeader, at + 5 - kHeader);
  // Each is the question's name, type A, class IN, Docker's 600 seconds, and the length.
  for (const std::string& address : addresses)
    answer.append("\xc0\x0c\0\1\0\1\0\0\2\x58\0\4"sv).append(address);
  return answer;
}

}  // namespace seedbed::tracer
