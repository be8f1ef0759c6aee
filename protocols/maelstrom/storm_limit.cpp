#include "protocols/maelstrom/storm_limit.h"

#include <fmt/format.h>

#include <algorithm>

#include "protocols/maelstrom/wire.h"
#include "sim/base/assert.h"

namespace seedbed::maelstrom {

void StormLimit::count(Time now, const Value& body, std::uint32_t limit) {
  if (now >= second_ends_) {
    second_ends_ = now + 1_s;
    sent_ = 0;
    kinds_.clear();
  }
  if (++sent_ <= limit - limit / 10) return;
  const Value* const type = body.get("type");
  Kind& kind = kinds_[type != nullptr && type->is_text() ? printable(type->text()) : "untyped"];
  if (kind.count++ == 0) kind.example = printable(json_of(body));
  if (sent_ <= limit) return;
  const auto most =
      std::ranges::max_element(kinds_, {}, [](const auto& entry) { return entry.second.count; });
  // Sweeps and `run` recognise a storm by the first two words.
  throw AssertionFailed(
      "message storm of " + most->first,
      fmt::format(
          "message storm: the program sent over {} messages to other nodes within one "
          "second, mostly `{}`, such as {}; if that is intended, raise `with.message_limit`",
          limit, most->first, most->second.example));
}

}  // namespace seedbed::maelstrom
