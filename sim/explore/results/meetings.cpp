#include "sim/explore/results/meetings.h"

#include <utility>

namespace seedbed {

std::size_t Meetings::index_of(std::string_view feature) {
  if (const auto known = indices_.find(feature); known != indices_.end()) return known->second;
  const std::size_t index = have_met_.size();
  indices_.emplace(feature, index);
  have_met_.emplace_back();
  for (std::vector<char>& row : have_met_) row.resize(have_met_.size());
  return index;
}

bool Meetings::add(std::string_view feature, std::string_view others) {
  std::vector<std::size_t> columns;
  for (std::size_t comma = others.find(','); comma != others.npos; comma = others.find(',')) {
    columns.push_back(index_of(others.substr(0, comma)));
    others.remove_prefix(comma + 1);
  }
  bool is_new = false;
  for (const std::size_t row : feature.empty() ? columns : std::vector{index_of(feature)}) {
    for (const std::size_t column : columns)
      is_new |= std::exchange(have_met_[row][column], 1) == 0;
  }
  return is_new;
}

std::map<std::string, std::string> Meetings::record() const {
  std::map<std::string, std::string> record;
  for (const auto& [feature, row] : indices_) {
    for (const auto& [other, column] : indices_) {
      if (have_met_[row][column] != 0) record[feature] += other + ',';
    }
  }
  return record;
}

std::vector<std::string> Meetings::never_met() const {
  std::vector<std::string> pairs;
  for (const auto& [feature, row] : indices_) {
    for (const auto& [other, column] : indices_) {
      if (feature >= other || have_met_[row][column] != 0) continue;
      pairs.emplace_back(feature).append(" + ").append(other);
    }
  }
  return pairs;
}

}  // namespace seedbed
