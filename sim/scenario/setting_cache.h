// A swarm chooses the same few settings for thousands of seeds. With a cache, each is parsed once.
#pragma once

#include <memory>

#include "sim/scenario/scenario_reader.h"

namespace seedbed::detail {

class SettingCache {
 public:
  SettingCache();
  ~SettingCache();
  SettingCache(const SettingCache&) = delete;
  SettingCache& operator=(const SettingCache&) = delete;

  /// These do the same as the functions with their names.
  void apply_settings(std::span<const Setting> settings, YamlNode& root, Errors& errors);
  ReadResult read_parsed_scenario(const std::string& file_name, const YamlNode& root,
                                  std::span<const Setting> settings);

 private:
  struct Entries;
  std::unique_ptr<Entries> entries_;
};

}  // namespace seedbed::detail
