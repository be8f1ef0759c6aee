#include "sim/programs/servers/compose/outside_values.h"

#include <filesystem>

#include "sim/base/known_secrets.h"

namespace seedbed::compose {

void OutsideValues::add_variable(const std::string& name, const std::string& value) {
  variables[name] = value;
  detail::keep_secret(name, value);
}

void OutsideValues::add_definition(const std::string& file, const std::string& name,
                                   const std::string& value) {
  files[file].names.insert(name);
  detail::keep_secret(name, value);
}

const OutsideValues::EnvFile* OutsideValues::find_file(const std::string& path) const {
  std::error_code missing;
  const auto found = files.find(std::filesystem::canonical(path, missing));
  return found == files.end() ? nullptr : &found->second;
}

std::set<std::string> OutsideValues::needed_names() const {
  std::set<std::string> names;
  for (const auto& [name, value] : variables) names.insert(name);
  for (const auto& [path, file] : files) {
    if (file.is_passed_on) names.insert(file.names.begin(), file.names.end());
  }
  return names;
}

OutsideValues& outside_values() {
  static OutsideValues values;
  return values;
}

}  // namespace seedbed::compose
