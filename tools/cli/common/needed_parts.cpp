#include "tools/cli/common/needed_parts.h"

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <string_view>

#include "sim/base/ascii.h"
#include "sim/base/list_text.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::cli {

namespace {

using Parts = std::set<std::string>;

constexpr const char* kEverything = "everything";

bool is_in_name(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }

void add_protocols_in(std::string_view text, Parts& parts) {
  const auto same_name = [](char a, char b) { return is_in_name(a) && is_in_name(b); };
  for (const auto& name : text | std::views::chunk_by(same_name)) {
    if (is_in_name(name[0])) parts.insert("protocols/" + std::string(name.begin(), name.end()));
  }
}

/// A plugin takes its symbols from the complete program.
void add_parts_of_tree(const YamlNode& node, bool is_protocol, Parts& parts) {
  if (node.key == "plugin") parts.insert(kEverything);
  if (is_protocol) add_protocols_in(in_lower_case(node.text), parts);
  for (const YamlNode& child : node.children)
    add_parts_of_tree(child, is_protocol || child.key == "protocol", parts);
}

/// The command itself reports a file that cannot be read.
void add_parts_of_file(const std::string& file, Parts& parts) {
  Errors ignored({file});
  if (const auto root = parse_yaml(read_text_file(file, kMostBytes).text, 0, "", ignored))
    add_parts_of_tree(*root, false, parts);
}

void add_parts_of_path(const std::string& path, Parts& parts) {
  std::error_code absent;
  const std::filesystem::file_status status = std::filesystem::status(path, absent);
  if (path == "-" || path.starts_with("/dev/") || is_other(status)) {
    parts.insert(kEverything);  // Reading it would consume it.
  } else if (is_regular_file(status)) {
    add_parts_of_file(path, parts);
  } else {
    using Files = std::filesystem::recursive_directory_iterator;
    for (Files file(path, absent); file != Files(); file.increment(absent)) {
      if (file->is_regular_file(absent) &&
          list_contains(".yaml, .yml", in_lower_case(file->path().extension().string())))
        add_parts_of_file(file->path(), parts);
    }
  }
}

void add_parts_of_scenarios(std::span<const std::string> words, Parts& parts) {
  constexpr std::string_view kOutputs =
      "-o, --out, --csv, --data, --history, --junit, --logs, --report, --spans, --summary, "
      "--syscalls, --trace";
  for (const auto& [previous, word] : std::views::pairwise(words)) {
    if (list_contains(kOutputs, previous)) continue;
    if (word.starts_with("--plugin") || word.contains("plugin=")) parts.insert(kEverything);
    if (word.contains("protocol")) add_protocols_in(word, parts);
    if (words[0] != "diff") add_parts_of_path(word, parts);
    else if (word.contains('@')) add_parts_of_path(word.substr(0, word.rfind('@')), parts);
  }
}

bool needs_every_protocol(std::span<const std::string> words) {
  const auto is_report = [](const std::string& word) { return word.starts_with("--report"); };
  // A report runs the scenarios that the databases name.
  if (words[0] == "merge") return std::ranges::any_of(words, is_report);
  if (words[0] == "new") return words.size() > 1 && list_contains("library, protocol", words[1]);
  return list_contains("--version, explain, list, man, schema", words[0]);
}

}  // namespace

Parts needed_parts(std::span<const std::string> words) {
  if (words.empty() || words[0].empty()) return {"commands/help"};
  if (needs_every_protocol(words)) return {kEverything};
  const std::string& command = words[0];
  if (!std::ranges::all_of(command, is_in_name)) return {"commands/help"};
  Parts parts = {"commands/" + command};
  if (command == "maelstrom") parts.insert("protocols/maelstrom");
  if (list_contains("hunt, new, test", command)) parts.insert("protocols/servers");
  if (!list_contains("check, crashes, maelstrom, merge, new, test", command))
    add_parts_of_scenarios(words, parts);
  return parts.contains(kEverything) ? Parts{kEverything} : parts;
}

}  // namespace seedbed::cli
