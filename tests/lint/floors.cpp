// The floors: who may include whom, which library lives where, and who may print.
#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "tests/lint/rules.h"

namespace seedbed::lint {

namespace {

/// Higher floors include lower ones; two folders on one floor never include each other.
const std::map<std::string, int>& floors() {
  static const std::map<std::string, int> kFloors = {{"sim/base", 0},
                                                     {"sim/hashing", 1},
                                                     {"sim/interfaces", 1},
                                                     {"sim/kernel", 1},
                                                     {"sim/programs/os", 1},
                                                     {"sim/lib", 2},
                                                     {"sim/programs/tracer", 2},
                                                     {"sim/world", 2},
                                                     {"sim/chaos", 4},
                                                     {"sim/check", 4},
                                                     {"sim/trace", 4},
                                                     {"sim/workload", 4},
                                                     {"sim/protocol", 5},
                                                     {"sim/programs/nodes", 6},
                                                     {"sim/verdict", 6},
                                                     {"protocols", 7},
                                                     {"sim/programs/verdict", 7},
                                                     {"sim/run", 7},
                                                     {"sim/audit", 8},
                                                     {"sim/scenario", 9},
                                                     {"sim/explore", 10},
                                                     {"sim/programs", 11},
                                                     {"sim/programs/servers", 11},
                                                     {"sim/host", 12},
                                                     {"sim/report", 13},
                                                     {"sim/programs/crashes", 14},
                                                     {"sim/programs/maelstrom", 14},
                                                     {"sim/public", 15},
                                                     {"tools", 15}};
  return kFloors;
}

/// "sim/base" of "sim/base/time.h", "protocols/raft" of "protocols/raft/log.h", "protocols" of
/// "protocols/registry.cpp", "tools" of anything there.
std::string folder_of(const std::string& path) {
  const std::size_t first = path.find('/');
  const std::size_t second = path.find('/', first + 1);
  if (path.starts_with("tools/") || second == path.npos) return path.substr(0, first);
  // Real programs have layers of their own.
  const std::size_t third = path.find('/', second + 1);
  return path.substr(0, path.starts_with("sim/programs/") && third != path.npos ? third : second);
}

std::optional<int> floor_of(const std::string& folder) {
  const bool protocol = folder.starts_with("protocols/");
  const auto found = floors().find(protocol ? "protocols" : folder);
  return found == floors().end() ? std::nullopt : std::optional(found->second);
}

/// The folders that are built on another one of their floor.
bool is_built_on(const std::string& from, const std::string& target) {
  static const std::multimap<std::string, std::string> kBuiltOn = {
      {"protocols/commit_over_raft", "protocols/raft"},
      {"protocols/commit_over_raft", "protocols/two_phase_commit"},
      {"protocols/message_queue", "protocols/raft"},
      {"protocols/paxos_commit", "protocols/two_phase_commit"},
      {"protocols/three_phase_commit", "protocols/two_phase_commit"},
      {"protocols/workflow_engine", "protocols/saga"},
      {"sim/programs", "sim/programs/servers"},  // It reads env files as Compose does.
      {"sim/programs/servers", "sim/programs"}};
  const auto [first, last] = kBuiltOn.equal_range(from);
  return std::any_of(first, last, [&](const auto& pair) { return pair.second == target; });
}

/// Why `from` may not include `to`, or "".
std::string objection(const std::string& from, const std::string& to) {
  const std::string folder = folder_of(from);
  const std::string target = folder_of(to);
  const auto floor = floor_of(folder).value_or(0);
  const auto below = floor_of(target);
  if (!below) return to + " is on no floor: include by the path from the root";
  if (folder == target) return "";
  if (target.starts_with("sim/programs") && folder.starts_with("sim/") &&
      !folder.starts_with("sim/programs"))
    return "the engine reaches real programs only through Runtime";
  if (is_built_on(folder, target)) return "";
  if (target.starts_with("protocols/")) return "only a protocol's own folder includes it";
  if (floor == *below) return "is on the same floor: siblings do not include each other";
  return floor > *below ? "" : "goes up";
}

/// Tests and benchmarks include whom they like, and what `seedbed new` writes is for elsewhere.
bool is_on_no_floor(const Source& source) {
  return source.in("tests/") || source.in("bench/") || source.in("tools/new/");
}

std::string parent_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

}  // namespace

std::set<std::string> folders_in_circles(const std::vector<Source>& tree) {
  std::map<std::string, std::set<std::string>> includes;  // by folder, its own subfolders, too
  for (const Source& source : tree) {
    if (is_on_no_floor(source)) continue;
    for (const Include& include : source.includes) {
      const std::string folder = parent_of(source.path);
      if (!include.angled && parent_of(include.path) != folder) {
        includes[folder].insert(parent_of(include.path));
      }
    }
  }
  // Who includes nobody is in no circle, and so on upwards.
  const auto is_free = [&](const auto& entry) {
    return std::none_of(entry.second.begin(), entry.second.end(),
                        [&](const std::string& other) { return includes.contains(other); });
  };
  while (std::erase_if(includes, is_free) > 0) continue;
  std::set<std::string> left;
  for (const auto& [folder, unused] : includes) left.insert(folder);
  return left;
}

void includes_go_down(const Source& source, Findings& out) {
  if (is_on_no_floor(source)) return;
  if (!floor_of(folder_of(source.path))) {
    out.push_back({source.path, 1, folder_of(source.path) + " is on no floor: see floors()"});
  }
  for (const Include& include : source.includes) {
    if (include.angled) continue;
    const std::string why = objection(source.path, include.path);
    if (!why.empty()) out.push_back({source.path, include.line, include.path + ": " + why});
  }
}

void libraries_stay_in_their_room(const Source& source, Findings& out) {
  struct Library {
    std::string_view prefix;
    std::vector<std::string_view> rooms;
  };
  static const std::vector<Library> kLibraries = {
      {"yaml-cpp/", {"sim/scenario/"}},
      {"CLI/", {"tools/"}},
      {"nlohmann/",
       {"tools/", "sim/report/", "sim/programs/crashes/crash_report.", "sim/scenario/",
        "sim/check/history/json.cpp", "sim/lib/schema/json.cpp",
        "sim/programs/servers/traffic/postgres_table.cpp",
        "sim/programs/servers/image/manifest.cpp"}},
      {"boost/",
       {"sim/base/base64.h", "sim/base/flat_map.h", "sim/interfaces/kv_store.h",
        "sim/world/topology.cpp", "sim/base/flat_set.h", "sim/scenario/files/graphml.cpp",
        "sim/check/", "sim/base/identity.h", "sim/explore/exhaust/model.h",
        "sim/programs/servers/traffic/http.cpp", "tools/http/", "sim/base/small_vector.h",
        "sim/host/comparison/significance.cpp", "sim/report/graph_layout.cpp"}},
      {"sqlite3.h", {"sim/explore/results/sqlite."}},
      {"zlib.h", {"sim/host/input/", "tools/http/"}},
      {"sys/prctl.h", {"sim/base/os/", "sim/programs/tracer/"}},
      {"gtest/", {"tests/", "sim/public/"}},
      {"gmock/", {"tests/"}},
  };
  if (is_on_no_floor(source)) return;
  for (const Include& include : source.includes) {
    for (const Library& library : kLibraries) {
      if (!include.path.starts_with(library.prefix)) continue;
      bool at_home = false;
      for (const std::string_view room : library.rooms) at_home |= source.in(room);
      if (!at_home) {
        out.push_back({source.path, include.line, include.path + ": not in this folder"});
      }
    }
  }
}

void nothing_prints(const Source& source, Findings& out) {
  static const std::set<std::string> kPrints = {
      "printf", "vprintf", "fprintf", "puts",   "fputs",  "putchar",  "putc",    "fputc", "perror",
      "cout",   "cerr",    "clog",    "stdout", "stderr", "iostream", "println", "print"};
  if (!source.in("sim/") && !source.in("protocols/")) return;
  for (std::size_t i = 0; i < source.tokens.size(); ++i) {
    const Token& t = source.tokens[i];
    if (t.kind != Token::Kind::kWord || !kPrints.contains(t.text)) continue;
    // `puts` is a good name for a share of operations, and `print` for a function of one's own.
    const bool called = i + 1 < source.tokens.size() && source.tokens[i + 1].is("(");
    const bool qualified = i >= 2 && source.tokens[i - 1].is("::") &&
                           (source.tokens[i - 2].is("fmt") || source.tokens[i - 2].is("std"));
    if (t.text == "puts" && !called && !qualified) continue;
    if (t.text.starts_with("print") && t.text != "printf" && !qualified) continue;
    out.push_back({source.path, t.line, t.text + ": nothing below tools/ prints"});
  }
}

}  // namespace seedbed::lint
