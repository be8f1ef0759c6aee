// The variables of a Compose project: their substitution in values, and the files that define them.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/command_line.h"

namespace seedbed::compose {

/// Returns nothing for a variable that is not set.
using Lookup = std::function<std::optional<std::string>(const std::string& name)>;

/// It keeps the order of their first definitions.
class Variables {
 public:
  using Entries = std::vector<std::pair<std::string, std::string>>;
  Variables() = default;
  explicit Variables(const Entries& entries);

  /// Throws SyntaxError if there are too many.
  void define(const std::string& name, std::string value);
  void remove(const std::string& name);
  std::optional<std::string> value_of(const std::string& name) const;
  Entries entries() const;
  TextMap text_map() const;

 private:
  struct Value {
    std::size_t rank = 0;
    std::string text;
  };
  std::map<std::string, Value> values_;
  std::size_t defined_ = 0;
};

/// Replaces each carriage return that no line feed follows, as in files of old Macs.
std::string with_line_feeds(std::string_view text);
/// Looks in the environment of this process.
std::optional<std::string> shell_variable(const std::string& name);

class SyntaxError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
  int line = 0;  // It is set only for a file.
};

/// Substitutes $NAME, ${NAME} and the forms with a default, an alternative or a required value.
/// Appends the names that are not set and have no default to `unset`. Throws SyntaxError.
std::string interpolate(std::string_view text, const Lookup& lookup,
                        std::vector<std::string>& unset);

/// Adds the definitions of an env file. A value may use `lookup`, and then the earlier definitions.
/// With `is_raw`, quotes and `$` have no meaning. Throws SyntaxError.
void read_env_file(std::string_view text, bool is_raw, const Lookup& lookup, Variables& variables,
                   std::vector<std::string>& unset);

}  // namespace seedbed::compose
