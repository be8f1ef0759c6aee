// Standard names for scenario keys and protocol parameters.
//
// Every key has a released name, which is used in C++, JSON output, databases, digests and the
// names of random streams. Some keys also have a standard name, which the documentation and the
// scenarios use. Both are accepted as input: the YAML tree and all key paths are converted to
// released names before anything reads them. alias_table.cpp lists those of keys, and a
// parameter declares its own with `known_as`.
//
//   const Aliases aliases("event_log");
//   aliases.path("with.min_insync_replicas", Spelling::kReleased);   // "with.in_sync"
//   aliases.name("chaos", "betray", Spelling::kStandard);            // "byzantine"
//
// The scope of a key is the path of its map without list indices, such as `workload.services`.
// Faults have the scope `chaos` wherever they appear, and parameters have the scope `with`.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/scenario/forms/shape.h"
#include "sim/scenario/yaml/errors.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed {

struct KeyAlias {
  std::string_view scope;
  std::string_view released;
  std::string_view standard;
};

std::span<const KeyAlias> key_aliases();

enum class Spelling : bool { kReleased, kStandard };

/// Converts between the two spellings. Names that have no alias are returned unchanged.
class Aliases {
 public:
  /// Without a protocol, parameters are not converted.
  explicit Aliases(std::string_view protocol = {}) : protocol_(protocol) {}

  std::string_view name(std::string_view scope, std::string_view key, Spelling to) const;
  /// Converts each key of a path such as `chaos[0].byzantine`.
  std::string path(std::string_view text, Spelling to) const;
  /// Converts the keys below `node`, which is at the path `where`. If a map has both spellings of a
  /// key, this reports an error and removes one of them.
  void convert(YamlNode& node, const std::string& where, Spelling to, Errors& errors) const;
  /// Gives the fields of `shape` their standard names. Rules that list keys get both spellings.
  void standardize(Shape& shape, const std::string& scope) const;
  /// Returns the scope of the keys in the map at the path `where`.
  std::string scope_at(std::string_view where) const;

 private:
  std::string follow(std::string_view text, Spelling to, std::string& scope) const;
  void convert(YamlNode& node, const std::string& where, const std::string& scope, Spelling to,
               Errors& errors) const;

  std::string protocol_;
};

/// Returns the standard name of a fault.
inline std::string_view standard_fault_name(std::string_view name) {
  return Aliases().name("chaos", name, Spelling::kStandard);
}

}  // namespace seedbed
