#include "tools/http/idempotency.h"

#include <algorithm>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/text.h"
#include "tools/http/fields.h"

namespace seedbed::http {

std::map<std::string, int> ItemKeys::new_items(const Call& call, std::span<const std::string> names,
                                               const Identifiers& sent) {
  if (names.size() != 1) return {};
  std::map<std::string, std::vector<std::string>> columns;
  for (auto& [name, value] : named_fields("", call.body))
    columns[in_lower_case(name)].push_back(std::move(value));
  const std::vector<std::string> keys = columns[in_lower_case(names[0])];
  // Only a field that occurs as often as the key is known to belong to the same item.
  std::erase_if(columns, [&](const auto& column) { return column.second.size() != keys.size(); });
  std::map<std::string, int> counts;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    Item item;
    std::string text;
    for (const auto& [name, values] : columns) item[name] = values[i], text += values[i] + " ";
    const auto [first, is_new] =
        first_items_.try_emplace(call.method + " " + call.target + " " + keys[i], item);
    const bool is_repeated = !is_new && !keys[i].empty();
    for (const auto& [name, value] : is_repeated ? first->second : Item{}) {
      if (item.contains(name) && item[name] != value) conflict = json_text(keys[i]);
    }
    for (const auto& [identifier, count] : mentions_in("", text, "", sent))
      counts[identifier] += is_repeated ? 0 : 1;
  }
  return counts;
}

std::size_t KeySearch::add(const conversation::Fields& fields, const Mentions& rounds) {
  const std::size_t number = calls_.size();
  calls_.push_back({{}, rounds});
  for (const Field& field : fields) {
    if (no_keys_.contains(field.first)) continue;
    const Mentions& earlier = calls_[first_calls_.try_emplace(field, number).first->second].rounds;
    const auto is_in_both = [&](const auto& round) { return earlier.contains(round.first); };
    if (field.second.contains(' ') || std::ranges::none_of(rounds, is_in_both))
      no_keys_.insert(field.first);
    else calls_[number].fields.insert(field);
  }
  return number;
}

std::string KeySearch::shared_by(std::span<const std::size_t> calls,
                                 const std::string& own_field) const {
  for (const Field& field : calls_[calls.front()].fields) {
    const auto has_it = [&](std::size_t call) { return calls_[call].fields.contains(field); };
    if (field.first != own_field && !no_keys_.contains(field.first) &&
        std::ranges::all_of(calls, has_it))
      return field.first;
  }
  return "";
}

}  // namespace seedbed::http
