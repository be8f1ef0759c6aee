// Compares described states at their leaves. States are text in the format of ProcessBase::text.
//
//   changes_between("slots=[0:{promised=121 value=7}]", "slots=[0:{promised=122 value=7}]")
//   // slots[0].promised 121 -> 122
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed {

/// Names and values, in the order of the description.
using Fields = std::vector<std::pair<std::string, std::string>>;

/// Splits "role=leader log=[1 2]" into its top-level fields. Leading text has an empty name.
Fields fields_of(std::string_view text);
/// Also splits structs, maps and lists of structs. A list of plain values is one leaf.
Fields leaves_of(std::string_view text);

/// A change to one leaf. `before` is empty for a new leaf, and `after` for a removed one.
struct Change {
  std::string field, before, after;
  bool operator==(const Change&) const = default;
};

std::vector<Change> changes_between(std::string_view before, std::string_view after);
/// "term 3 -> 4". Of a long list, it omits the items at either end that did not change.
std::string text_of(const Change& change);

}  // namespace seedbed
