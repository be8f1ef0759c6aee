// Definitions for `seedbed explain` of Seedbed's own terms, and of the field's terms that have no
// scenario of their own. Terms with a scenario are topics (topics.h).
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace seedbed::cli {

struct GlossaryEntry {
  std::string_view name;
  std::string_view synonym;  // Empty if there is none.
  std::string_view definition;
};

std::span<const GlossaryEntry> glossary();
/// Returns tools/guides/glossary.md.
std::string glossary_page();

}  // namespace seedbed::cli
