#include "tools/cli/text/screen.h"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <sstream>

#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// Returns the columns that `text` occupies: one per UTF-8 character, none for colour codes.
std::size_t display_width(std::string_view text) {
  std::size_t columns = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\033') {
      i = std::min(text.find('m', i), text.size());
    } else {
      columns += (static_cast<unsigned char>(text[i]) & 0xC0) != 0x80;
    }
  }
  return columns;
}

/// Returns the indentation for a line's continuation lines.
std::size_t hanging_column(std::string_view line, std::size_t width) {
  const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
  const std::size_t gap = line.find("  ", indent);
  const std::size_t column = gap == line.npos ? line.npos : line.find_first_not_of(' ', gap);
  if (column == line.npos) return indent + 2;
  const std::size_t columns = display_width(line.substr(0, column));
  return columns <= width / 2 ? columns : indent + 2;
}

std::string wrapped_line(std::string_view line, std::size_t width) {
  if (display_width(line) <= width) return std::string(line);
  const std::size_t hang = hanging_column(line, width);
  std::string text;
  std::size_t at = 0;
  while (!line.empty()) {
    const std::size_t space = std::min(line.find_first_not_of(' '), line.size());
    const std::size_t end = std::min(line.find(' ', space), line.size());
    const std::size_t columns = display_width(line.substr(space, end - space));
    if (at > hang && at + space + columns > width) {
      text += '\n' + std::string(hang, ' ');
      at = hang;
    } else {
      text.append(space, ' ');
      at += space;
    }
    text += line.substr(space, end - space);
    at += columns;
    line.remove_prefix(end);
  }
  return text;
}

}  // namespace

std::size_t screen_width(std::FILE* file) {
  if (isatty(fileno(file)) == 0) return 0;
  winsize window{};
  const bool known = ioctl(fileno(file), TIOCGWINSZ, &window) == 0 && window.ws_col > 0;
  return known ? window.ws_col : kUsualWidth;
}

std::string wrapped(std::string_view text, std::size_t width) {
  if (width == 0) return std::string(text);
  std::string all;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    all += wrapped_line(text.substr(0, end), width);
    if (end == text.npos) break;
    all += '\n';
    text.remove_prefix(end + 1);
  }
  return all;
}

std::size_t screen_rows(std::string_view text) {
  std::istringstream lines(wrapped(text, kUsualWidth));
  std::size_t rows = 0;
  for (std::string line; std::getline(lines, line);) {
    rows += std::max<std::size_t>((display_width(line) + kUsualWidth - 1) / kUsualWidth, 1);
  }
  return rows;
}

void print_wrapped(std::FILE* file, std::string_view text) {
  const std::string lines = wrapped(text, screen_width(file));
  file == stderr ? write_diagnostic(lines) : fmt::print(file, "{}", lines);
}

}  // namespace seedbed::cli
