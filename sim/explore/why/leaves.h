// Compares described states at their leaves.
//
//   changes_between(DescribedState(process_before, names), DescribedState(process_after, names))
//   // slots[0].promised 121 -> 122
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/node_names.h"
#include "sim/base/text_outline.h"

namespace seedbed {

class ProcessBase;

/// Names and values, in the order of the description.
using Fields = std::vector<std::pair<std::string, std::string>>;

/// A change to one leaf. `before` is empty for a new leaf, and `after` for a removed one.
struct Change {
  std::string field, before, after;
  /// For a long list: the change without the items at either end that stayed the same.
  std::string abridged = {};
  bool operator==(const Change&) const = default;
};

/// The role of a process and what its `describe` visits, at one moment.
class DescribedState {
 public:
  DescribedState() = default;
  DescribedState(const ProcessBase& process, const NodeNames& names);

  bool empty() const { return role_.empty() && text_.empty(); }
  /// The top-level fields, with the role first.
  Fields fields() const;
  /// Also splits structs, maps and lists of structs. A list of plain values is one leaf.
  Fields leaves() const;
  friend std::vector<Change> changes_between(const DescribedState& before,
                                             const DescribedState& after);

 private:
  struct Leaf {
    std::string path;
    std::size_t part = 0;
  };

  std::vector<std::size_t> children(std::size_t first, std::size_t depth) const;
  std::vector<std::size_t> children(std::size_t part) const;
  std::string_view raw(std::size_t part) const;
  std::string value(std::size_t part) const;
  std::vector<std::string> items(std::size_t part) const;
  void add_leaves(const std::string& path, std::size_t part, std::vector<Leaf>& leaves) const;
  std::vector<Leaf> leaf_parts() const;
  Fields role_field() const;

  NodeNames names_;
  std::string_view role_;  // Empty if the process has none, or describes it as its first field.
  std::string text_;
  TextOutline outline_;
};

/// "term 3 -> 4".
std::string text_of(const Change& change);

/// Splits a printed message, such as "term=3 log=[1 2]", so that a terminal can omit some of its
/// fields. Leading text has an empty name.
Fields fields_of(std::string_view text);

}  // namespace seedbed
