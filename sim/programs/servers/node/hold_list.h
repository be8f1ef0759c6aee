// The list under `holds` or `switches`, with items such as "lock in sell+0x4a #3" and "before write
// #2 for 5ms".
#pragma once

#include <sstream>
#include <string>

#include "sim/base/text.h"
#include "sim/programs/tracer/thread_switches.h"

namespace seedbed::servers {

inline void read_hold_list(const std::string& list, tracer::SwitchOptions& options) {
  if (list.empty()) return;
  options.names.emplace();
  std::istringstream items(list);
  for (std::string item; std::getline(items >> std::ws, item, ',');) {
    item.erase(item.find_last_not_of(' ') + 1);
    const std::size_t at = item.rfind(" for ");
    const auto length = at == item.npos ? std::nullopt : parse_duration(item.substr(at + 5)).value;
    options.names->push_back(length ? item.substr(0, at) : item);
    options.lengths.push_back(length.value_or(Duration{}).count());
  }
}

}  // namespace seedbed::servers
