// Op maps as Jepsen writes them, one after another: `{...}` again and again, or all in one vector
// or list, in EDN or in JSON. EDN's tags are left out (`#jepsen.history.Op{...}` is its map), so
// are
// `#_` forms, metadata and comments. Nothing is kept from one map to the next.
//
//   for_each_map(text, Syntax::kEdn, [&](const Value& op) {
//     if (const Value* f = op.get("f")) count(*f);             // op.offset(): where it stands
//   });                                                        // throws BadHistory
#pragma once

#include <functional>
#include <string_view>

#include "sim/check/history/value.h"

namespace seedbed::history {

enum class Syntax : std::uint8_t { kEdn, kJson };

/// How deep values may lie within one another.
constexpr std::size_t kDeepest = 64;

/// Values are the visitor's until it returns (Arena::copy keeps one), and may point into `text`.
/// Throws BadHistory at the first thing that is no map, or not this syntax.
void for_each_map(std::string_view text, Syntax syntax,
                  const std::function<void(const Value& map)>& visit);

/// Returns a function that does the same for many EDN texts, and reuses its memory. `visit` must
/// outlive it.
std::function<void(std::string_view)> edn_reader(const std::function<void(const Value&)>& visit);

/// The EDN forms of a field of a line or a table, kept in `arena` and placed at `offset`.
struct Forms {
  std::span<const Value> values;
  bool whole = false;  // no part of the text was passed over as a comment or a tag
};
/// Throws BadHistory if the text is not EDN.
Forms forms_of(std::string_view text, std::uint64_t offset, Arena& arena);

/// Of a map that should be an operation, and has no :type.
[[noreturn]] void refuse_untyped(const Value& map);
/// What stands for nobody where others have a process: nil, or what tables have for it.
bool is_nobody(const Value& process);
/// Of one that has no :process. Where it is not needed, for each transaction may be a session of
/// its own, it still throws if another key may be what was meant.
void want_process(const Value& map, bool needed);
/// Of a completion that has no :value. Throws if another key may be what was meant.
void want_value(const Value& map);

}  // namespace seedbed::history
