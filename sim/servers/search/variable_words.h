// A word that differs between two recordings, such as the name of a temporary file, will not recur.
#pragma once

#include <set>
#include <string>
#include <vector>

namespace seedbed::detail {

/// Splits the name of a point into its words and the single characters between them.
std::vector<std::string> tokens_of(std::string_view name);
/// Compares the names of two recordings. Returns patterns such as "/.tmp-**", each with just enough
/// context to match no name that both have.
std::set<std::string> variable_parts(const std::set<std::string>& first,
                                     const std::set<std::string>& second);
/// Replaces what these patterns match with the patterns.
std::string generalized(std::string name, const std::set<std::string>& parts);

}  // namespace seedbed::detail
