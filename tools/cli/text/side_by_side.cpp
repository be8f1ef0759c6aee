#include "tools/cli/text/side_by_side.h"

#include <fmt/format.h>

#include <algorithm>

namespace seedbed::cli {

namespace {

/// Removes and returns what fits into a column. A word that is too long is cut between characters.
std::string_view take_row(std::string_view& text, std::size_t room) {
  std::size_t end = text.size() <= room ? text.size() : text.rfind(' ', room);
  if (end == text.npos || (end < text.size() && end < room / 3)) {
    for (end = room; end > 1 && (static_cast<unsigned char>(text[end]) >> 6) == 2;) --end;
  }
  const std::string_view row = text.substr(0, end);
  text.remove_prefix(std::min(text.find_first_not_of(' ', end), text.size()));
  return row;
}

}  // namespace

std::string side_by_side_text(const SideBySide& table, std::size_t width) {
  const std::size_t room = (width - 3) / 2;
  std::string text;
  const auto add = [&](std::string_view left, std::string_view right) {
    for (std::string_view indent; !left.empty() || !right.empty(); indent = "  ") {
      const std::size_t rest = room - indent.size();
      text += fmt::format("{0}{1:<{2}} | {0}{3}", indent, take_row(left, rest), rest,
                          take_row(right, rest));
      text.erase(text.find_last_not_of(' ') + 1) += '\n';
    }
  };
  add(table.titles[0], table.titles[1]);
  text += fmt::format("{:-^{}}\n", '+', 2 * room + 3);
  for (const SideBySide::Step& step : table.steps) {
    std::string cell = step.waits ? "(" + step.what + ")" : step.what;
    if (!step.reply.empty() && !cell.ends_with(": " + step.reply)) cell += " -> " + step.reply;
    step.side == 0 ? add(cell, "") : add("", cell);
  }
  return text;
}

}  // namespace seedbed::cli
