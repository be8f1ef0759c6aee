// The text of a temporal formula (sim/check/temporal/formula.h), parsed. What it names must be
// there.
//
//   formula := and { "or" and }          and := not { "and" not }       not := [ "not" ] term
//   term    := "(" formula ")" | ("all" | "any") "(" inside ")"
//            | "count" "(" inside ")" RELATION number | "up" RELATION number
//            | "time" RELATION duration | HAPPENS name
//   inside  := the same of comparisons: FIELD RELATION (number | duration | word | 'word' | FIELD)
//
//   parse_formula("any(role == leader)", words_of_properties(protocol)).value->kind;   // kAny
//   parse_formula("any(rol == leader)", ...).error;   // "... no field ...; did you mean 'role'?"
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/fields.h"
#include "sim/check/temporal/formula.h"
#include "sim/protocol/protocol.h"
#include "sim/run/scenario.h"
#include "sim/scenario/yaml/units.h"

namespace seedbed {

/// What formulas may name: of a protocol, and in general.
struct PropertyWords {
  struct Field {
    std::string name;
    FieldValue::Kind kind;  // of a process that has just booted; kNothing: may be any
  };
  std::string protocol;
  std::vector<Field> fields;
  std::string optional_prefix;  // The fields of the component that clients call need none.
  std::vector<std::string_view> messages;
  std::vector<std::string_view> faults;
  std::vector<std::string_view> roles;
  std::vector<std::string_view> functions;  // of the workload
  bool has_logs = false, has_points = false;

  /// Returns null if there is no such field.
  const Field* field(std::string_view name) const {
    for (const std::string& path : {std::string(name), optional_prefix + std::string(name)}) {
      const auto found = std::ranges::find(fields, path, &Field::name);
      if (found != fields.end()) return &*found;
    }
    return nullptr;
  }
};
/// A protocol that uses its groups is deployed with these, if there are any.
PropertyWords words_of_properties(const Protocol& protocol, std::span<const NodeGroup> groups = {},
                                  const detail::Placement* placement = nullptr);

Parsed<temporal::Formula> parse_formula(std::string_view text, const PropertyWords& words);

}  // namespace seedbed
