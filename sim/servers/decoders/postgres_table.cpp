#include "sim/servers/decoders/postgres_table.h"

#if __has_include(<pg_query.h>)
#include <pg_query.h>

#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/os/shared_library.h"

namespace seedbed::traffic {

namespace {

constexpr external::SharedLibrary kParser = {{"libpg_query.so", "libpg_query.so.1504.0"},
                                             "libpg_query lacks a function"};

struct Tables {
  void add(const nlohmann::json& node) {
    for (const auto& [key, child] : node.items()) {
      if (key == "ctename") of_with.insert(child.get<std::string>());
      if (!child.is_structured()) continue;
      // Only the target of a change is a `relation`.
      if (child.contains("relname"))
        named[{key != "relation", child.value("location", 0)}] = child["relname"];
      add(child);
    }
  }

  std::map<std::pair<bool, int>, std::string>
      named;  // By whether it is only read, and by its place.
  std::set<std::string> of_with;
};

}  // namespace

std::string table_of_postgres(std::string_view sql) {
  constexpr std::size_t kLongest = 4'096;  // It bounds the depth of the tree.
  static const bool kHasParser = kParser.open() != nullptr;
  if (!kHasParser || sql.size() > kLongest) return "";
  const PgQueryParseResult result = SEEDBED_FROM(kParser, pg_query_parse)(std::string(sql).c_str());
  const auto tree =
      nlohmann::json::parse(result.error == nullptr ? result.parse_tree : "", nullptr, false);
  SEEDBED_FROM(kParser, pg_query_free_parse_result)(result);
  Tables tables;
  if (tree.is_object()) tables.add(tree);
  for (const auto& [place, name] : tables.named) {
    if (!place.first || !tables.of_with.contains(name)) return name;
  }
  return "";
}

}  // namespace seedbed::traffic
#else
std::string seedbed::traffic::table_of_postgres(std::string_view) { return ""; }
#endif
