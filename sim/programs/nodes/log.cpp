#include "sim/programs/nodes/log.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/ascii.h"
#include "sim/base/text_encoding.h"
#include "sim/programs/os/point_template.h"

namespace seedbed::nodes {

namespace {

/// Removes the escape sequences that set colours, such as ESC [ 1 ; 31 m.
std::string without_colours(std::string line) {
  for (std::size_t at = 0; (at = line.find("\x1b[", at)) != line.npos;) {
    const std::size_t end = line.find_first_not_of("0123456789;", at + 2);
    if (end != line.npos && line[end] == 'm') line.erase(at, end + 1 - at);
    else ++at;
  }
  return line;
}

}  // namespace

std::string printable(std::string_view text, std::size_t most) {
  std::string out;
  while (!text.empty() && out.size() < most) {
    const std::size_t size = utf8_size(text);
    out += size == 0 ? fmt::format("\\x{:02x}", static_cast<unsigned char>(text[0]))
                     : std::string(text.substr(0, size));
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out;
}

std::string shape_of_line(std::string_view line) {
  constexpr std::string_view kTemporary = "/tmp/";
  std::string text = without_colours(std::string(line));
  for (std::size_t at = 0; (at = text.find(kTemporary, at)) != text.npos;) {
    at += kTemporary.size();
    text.replace(at, text.find_first_of(" \t", at) - at, "0");
  }
  return os::point_template(text);
}

bool reports_problem(std::string text) {
  text = in_lower_case(text);
  for (const char* sign : {"error", "fatal", "panic", "fail", "corrupt", "exception", "warn"}) {
    if (text.contains(sign)) return true;
  }
  return false;
}

void LogExcerpt::add(const std::vector<std::string>& lines, bool continues) {
  constexpr std::size_t kColumns = 400, kMostBytes = 10 * kColumns;
  if (lines.empty()) return;
  if (!continues || turns_.empty()) turns_.push_back({count_, {}}), problems_.clear();
  Turn& turn = turns_.back();
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const auto line = [&] {
      return printable(detail::without_secrets(without_colours(lines[i].substr(0, kMostBytes))),
                       kColumns);
    };
    if (turn.head.size() < kFirstLines) turn.head.push_back(line());
    if (problems_.size() < kFirstLines && reports_problem(lines[i].substr(0, kColumns)))
      problems_.insert(shape_of_line(line()));
    if (i + kLastLines >= lines.size()) tail_.push_back(line());
  }
  count_ += lines.size();
  while (tail_.size() > kLastLines) tail_.pop_front();
  while (turns_.size() > 1 && turns_[1].first <= count_ - tail_.size()) turns_.pop_front();
}

std::vector<std::string> LogExcerpt::lines() const {
  if (turns_.empty()) return {};
  std::vector<std::string> all = turns_.front().head;
  const std::size_t before_tail = count_ - tail_.size() - turns_.front().first;
  all.resize(std::min(all.size(), before_tail));
  if (const std::size_t omitted = before_tail - all.size(); omitted > 0) {
    all.push_back(fmt::format("[{} line{} omitted]", omitted, omitted == 1 ? "" : "s"));
  }
  all.insert(all.end(), tail_.begin(), tail_.end());
  return all;
}

}  // namespace seedbed::nodes
