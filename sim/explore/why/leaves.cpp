#include "sim/explore/why/leaves.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/world/process.h"

namespace seedbed {

namespace {

/// Returns "" unless both lists are long.
std::string abridged(std::vector<std::string> before, std::vector<std::string> after) {
  constexpr std::size_t kLongList = 8;
  if (std::min(before.size(), after.size()) <= kLongList) return "";
  for (int end = 0; end < 2; ++end) {
    const auto same = std::ranges::mismatch(before, after).in1 - before.begin();
    for (std::vector<std::string>* items : {&before, &after}) {
      if (same > 2) *items->erase(items->begin(), items->begin() + same - 2) = "...";
      std::ranges::reverse(*items);
    }
  }
  return fmt::format("[{}] -> [{}]", fmt::join(before, " "), fmt::join(after, " "));
}

/// A new element of a map brings leaves that nothing has set yet.
bool is_unset(std::string_view value) {
  return value == "0" || value == "nil" || value == "nobody" || value == "false";
}

/// Whether a leaf such as `instances[{owner=n1 slot=1}].id.slot` only says what its key does.
bool repeats_key(const std::string& path, const std::string& value) {
  const std::string field = fmt::format("{}={}", path.substr(path.rfind('.') + 1), value);
  return path.contains(field + ' ') || path.contains(field + '}');
}

}  // namespace

DescribedState::DescribedState(const ProcessBase& process, const NodeNames& names)
    : names_(names), role_(process.role()) {
  process.outlined_text(text_, outline_);
  if (outline_.parts().empty() && !text_.empty()) {  // The process prints its own text.
    outline_.open(TextPart::Kind::kField, "state", 0);
    outline_.close(text_.size());
  }
  if (!outline_.parts().empty() && outline_.parts()[0].name == "role") role_ = {};
}

/// The parts of this depth from `first` on, up to the end of the part that contains them.
std::vector<std::size_t> DescribedState::children(std::size_t first, std::size_t depth) const {
  const std::vector<TextPart>& parts = outline_.parts();
  std::vector<std::size_t> found;
  for (std::size_t i = first; i < parts.size() && parts[i].depth >= depth; ++i) {
    if (parts[i].depth == depth) found.push_back(i);
  }
  return found;
}

std::vector<std::size_t> DescribedState::children(std::size_t part) const {
  return children(part + 1, outline_.parts()[part].depth + 1);
}

std::string_view DescribedState::raw(std::size_t part) const {
  const TextPart& it = outline_.parts()[part];
  return std::string_view(text_).substr(it.begin, it.end - it.begin);
}

std::string DescribedState::value(std::size_t part) const {
  return names_.rewritten_content(std::string(raw(part)));
}

std::vector<std::string> DescribedState::items(std::size_t part) const {
  std::vector<std::string> texts;
  for (const std::size_t item : children(part)) texts.push_back(value(item));
  if (!texts.empty() || !raw(part).starts_with('[') || !raw(part).ends_with(']')) return texts;
  // A list that prints itself has no parts, so it is abridged word by word.
  const std::string list = value(part);
  texts.emplace_back();
  for (const char c : list.substr(1, list.size() - 2)) {
    if (c == ' ') {
      texts.emplace_back();
    } else {
      texts.back() += c;
    }
  }
  return texts;
}

void DescribedState::add_leaves(const std::string& path, std::size_t part,
                                std::vector<Leaf>& leaves) const {
  using Kind = TextPart::Kind;
  const std::vector<TextPart>& parts = outline_.parts();
  const auto begins_with = [&](std::size_t outer, Kind kind) {
    return outer + 1 < parts.size() && parts[outer + 1].depth > parts[outer].depth &&
           parts[outer + 1].kind == kind;
  };
  // Within an element of a container, a further map of plain values is read as a whole.
  const auto has_fields = [&] {
    for (std::size_t i = part + 1; i < parts.size() && parts[i].depth > parts[part].depth; ++i) {
      if (parts[i].kind == Kind::kField) return true;
    }
    return false;
  };
  if (begins_with(part, Kind::kField)) {
    for (const std::size_t field : children(part)) {
      add_leaves(path + "." + parts[field].name, field, leaves);
    }
  } else if (begins_with(part, Kind::kItem) &&
             (begins_with(part + 1, Kind::kKey) || begins_with(part + 1, Kind::kField)) &&
             (!path.contains("].") || has_fields())) {
    std::size_t index = 0;
    for (const std::size_t item : children(part)) {
      const bool is_pair = begins_with(item, Kind::kKey);
      const std::string key = is_pair ? value(item + 1) : std::to_string(index++);
      add_leaves(fmt::format("{}[{}]", path, key), is_pair ? children(item).back() : item, leaves);
    }
  } else if (raw(part) != "[]") {
    leaves.push_back({path, part});
  }
}

std::vector<DescribedState::Leaf> DescribedState::leaf_parts() const {
  std::vector<Leaf> leaves;
  for (const std::size_t field : children(0, 0)) {
    add_leaves(outline_.parts()[field].name, field, leaves);
  }
  return leaves;
}

Fields DescribedState::role_field() const {
  return role_.empty() ? Fields{} : Fields{{"role", std::string(role_)}};
}

Fields DescribedState::fields() const {
  Fields all = role_field();
  for (const std::size_t field : children(0, 0)) {
    all.emplace_back(outline_.parts()[field].name, value(field));
  }
  return all;
}

Fields DescribedState::leaves() const {
  Fields all = role_field();
  for (const Leaf& leaf : leaf_parts()) all.emplace_back(leaf.path, value(leaf.part));
  return all;
}

std::vector<Change> changes_between(const DescribedState& before, const DescribedState& after) {
  std::vector<Change> changes;
  if (before.role_ != after.role_) {
    changes.push_back({"role", std::string(before.role_), std::string(after.role_)});
  }
  if (before.text_ == after.text_) return changes;
  std::map<std::string, std::size_t> old;
  for (auto& leaf : before.leaf_parts()) old.emplace(std::move(leaf.path), leaf.part);
  for (const auto& [path, part] : after.leaf_parts()) {
    const auto was = old.extract(path);
    if (!was) {
      if (!is_unset(after.raw(part)) && !repeats_key(path, after.value(part)))
        changes.push_back({path, "", after.value(part)});
    } else if (before.raw(was.mapped()) != after.raw(part)) {
      changes.push_back({path, before.value(was.mapped()), after.value(part),
                         abridged(before.items(was.mapped()), after.items(part))});
    }
  }
  for (const auto& [path, part] : old) {
    if (before.raw(part) != "none") changes.push_back({path, before.value(part), ""});
  }
  return changes;
}

std::string text_of(const Change& change) {
  if (change.before.empty()) return fmt::format("{} = {}", change.field, change.after);
  if (change.after.empty()) return fmt::format("{} {} -> none", change.field, change.before);
  if (!change.abridged.empty()) return fmt::format("{} {}", change.field, change.abridged);
  return fmt::format("{} {} -> {}", change.field, change.before, change.after);
}

Fields fields_of(std::string_view text) {
  Fields fields;
  int depth = 0;
  bool quoted = false;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    const char c = i < text.size() ? text[i] : ' ';
    quoted ^= c == '"';
    if (!quoted) depth += (c == '[' || c == '{' || c == '(') - (c == ']' || c == '}' || c == ')');
    if (i < text.size() && (c != ' ' || depth > 0 || quoted)) continue;
    const std::string_view word = text.substr(begin, i - begin);
    begin = i + 1;
    const std::size_t at = word.find('=');
    if (word.empty()) continue;
    if (at != word.npos && word.find_first_of("[{(\"") > at) {
      fields.emplace_back(word.substr(0, at), word.substr(at + 1));
    } else if (fields.empty()) {
      fields.emplace_back("", word);
    } else {
      (fields.back().second += ' ') += word;
    }
  }
  return fields;
}

}  // namespace seedbed
