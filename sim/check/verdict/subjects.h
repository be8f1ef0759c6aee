// What a violation is about. `seedbed why` follows these through the run. They affect neither the
// failure signature nor the digest.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace seedbed {

/// A field of messages or of described state, such as `slot` with the value 5. Without a value, it
/// is any change of that field. Without a field, the value is an identifier, such as "c1#7".
struct Subject {
  std::string field;
  std::string value;  // As traces print it.
  bool operator==(const Subject&) const = default;
};

struct Subjects {
  std::vector<std::uint64_t> operations;  // Ids in the history, with the offending one first.
  std::vector<Subject> values;
};

}  // namespace seedbed
