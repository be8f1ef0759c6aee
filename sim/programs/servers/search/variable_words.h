// A word that differs between two recordings, such as the name of a temporary file, will not recur.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace seedbed::servers {

/// Splits the name of a point into its words and the single characters between them.
std::vector<std::string> tokens_of(std::string_view name);
/// Compares the names of two recordings. Returns patterns such as "/.tmp-**", each with just enough
/// context to match no name that both have.
std::set<std::string> variable_parts(const std::set<std::string>& first,
                                     const std::set<std::string>& second);
/// Replaces what these patterns match with the patterns.
std::string generalized(std::string name, const std::set<std::string>& parts);

/// Does the same for the files that only experiments reach. The first few paths of a folder keep
/// their names, and so does any path that two runs have had. All others share a pattern.
class LaterFileNames {
 public:
  /// The words of this name are known to recur.
  void add_fixed(std::string_view name);
  /// Returns the name under which a point of this run gets its rows.
  std::string name_for(std::string point, std::uint64_t run);

 private:
  std::set<std::string> words_, stems_;
  std::map<std::string, std::set<std::string>> folders_;  // Their names besides the widest pattern.
  std::map<std::string, std::pair<std::uint64_t, std::string>> paths_;  // The first run and name.
};

}  // namespace seedbed::servers
