// The names of nodes in scenario files, in all output, and in the messages of real programs. A
// NodeId knows neither whether it is a client nor how its scenario numbers the servers, so
// to_text() prints id 4 as "n4", and such text is rewritten once before anybody sees it.
//
//   const NodeNames names{.servers = 3, .first = 0};
//   names(NodeId{1});                      // "n0"
//   names(NodeId{4});                      // "c1"
//   names.rewritten("n4#38 from n2");      // "c1#38 from n1"
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/command_line.h"
#include "sim/base/ids.h"

namespace seedbed {

struct NodeNames {
  /// Higher ids are the clients c1, c2, ...
  std::uint32_t servers = 0;
  /// The number in the first server's name: 1, or 0 as in Maelstrom.
  std::uint32_t first = 1;
  /// The servers are real programs, which know the nodes by these names and not by their ids.
  bool of_programs = false;
  /// If set, its words are the servers' names, such as "db" and "api-1".
  CommandLine hosts = {};

  std::string operator()(NodeId node) const;
  /// Returns the server with this number in its name, or nobody.
  constexpr NodeId server(std::uint32_t number) const {
    return number >= first && number - first < servers ? NodeId{number - first + 1} : kNobody;
  }

  /// Replaces the ids in the text with names. Quoted strings are unchanged.
  std::string rewritten(std::string text) const;
  /// The same for a message, state or assertion of a process. What a real program wrote is kept.
  std::string rewritten_content(std::string text) const;
};

}  // namespace seedbed
