// The idempotency keys of calls to a stub, where they are not simply a header of the whole call.
#pragma once

#include <span>

#include "sim/programs/servers/conversation/forms.h"
#include "tools/http/mentions.h"

namespace seedbed::http {

/// Remembers the items of batches that have a key of their own.
class ItemKeys {
 public:
  /// Returns for each round in the call's items how many of these have a key that is new. It is
  /// empty unless the body has the one field that `names` lists.
  std::map<std::string, int> new_items(const Call& call, std::span<const std::string> names,
                                       const Identifiers& sent);

  std::string conflict;  // The latest key that came with two different items, or "".

 private:
  using Item = std::map<std::string, std::string>;
  std::map<std::string, Item> first_items_;  // By their request and key.
};

/// Finds the fields that behave like a key: they hold a single word, which calls share only if they
/// are about the same round.
class KeySearch {
 public:
  /// Returns the number of the call.
  std::size_t add(const conversation::Fields& fields, const Mentions& rounds);
  /// Returns such a field that has one value in all of these calls, or "". The field that holds the
  /// identifier does not count.
  std::string shared_by(std::span<const std::size_t> calls, const std::string& own_field) const;

 private:
  using Field = conversation::Fields::value_type;
  struct Seen {
    std::set<Field> fields;
    Mentions rounds;
  };
  std::vector<Seen> calls_;
  std::map<Field, std::size_t> first_calls_;
  std::set<std::string> no_keys_ = {"", "path"};  // A key applies within one path.
};

}  // namespace seedbed::http
