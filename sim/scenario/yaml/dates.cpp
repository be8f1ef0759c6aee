#include "sim/scenario/yaml/dates.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>

#include "sim/scenario/yaml/errors.h"

namespace seedbed {

const UnitForm kDateForm = {
    "a date", "2026-06-01, or with a time, 2026-06-01T12:00:00Z or 2026-06-01 14:00 +02:00",
    "^[0-9]{4}-[0-9]{2}-[0-9]{2}([Tt ][0-9]{2}:[0-9]{2}(:[0-9]{2}([.]0+)?)?"
    " ?([Zz]|UTC|[+-][0-9]{2}(:?[0-9]{2})?)?)?$",
    "2026-06-01"};

namespace {

struct DateFields {
  int year = 0, month = 0, day = 0;
  int hour = 0, minute = 0, second = 0;
  int offset_sign = 1, offset_hours = 0, offset_minutes = 0;
};

/// Follows the pattern of kDateForm.
class DateScanner {
 public:
  explicit DateScanner(std::string_view text) : rest_(text) {}

  std::optional<DateFields> scan() {
    if (!digits(4, fields_.year) || !take("-") || !digits(2, fields_.month) || !take("-") ||
        !digits(2, fields_.day)) {
      return std::nullopt;
    }
    if (take("T") || take("t") || take(" ")) {
      if (!time_of_day() || !zone()) return std::nullopt;
    }
    return rest_.empty() ? std::optional(fields_) : std::nullopt;
  }

 private:
  bool take(std::string_view word) {
    if (!rest_.starts_with(word)) return false;
    rest_.remove_prefix(word.size());
    return true;
  }

  bool digits(std::size_t count, int& out) {
    if (std::min(rest_.find_first_not_of("0123456789"), rest_.size()) < count) return false;
    for (const char c : rest_.substr(0, count)) out = out * 10 + (c - '0');
    rest_.remove_prefix(count);
    return true;
  }

  bool time_of_day() {
    if (!digits(2, fields_.hour) || !take(":") || !digits(2, fields_.minute)) return false;
    if (!take(":")) return true;
    if (!digits(2, fields_.second)) return false;
    if (take(".0")) rest_.remove_prefix(std::min(rest_.find_first_not_of('0'), rest_.size()));
    return true;
  }

  bool zone() {
    take(" ");
    if (rest_.empty() || take("Z") || take("z") || take("UTC")) return true;
    fields_.offset_sign = rest_.starts_with('-') ? -1 : 1;
    if (!(take("+") || take("-")) || !digits(2, fields_.offset_hours)) return false;
    if (rest_.empty()) return true;
    take(":");
    return digits(2, fields_.offset_minutes);
  }

  std::string_view rest_;
  DateFields fields_;
};

}  // namespace

Parsed<std::int64_t> parse_date(std::string_view text) {
  // Clocks count nanoseconds in 64 bits, which end in 2262. The rest is left for skew and jumps.
  constexpr std::int64_t kYear2200 = 7'258'118'400;
  const auto wrong = [&](std::string_view why) {
    return Parsed<std::int64_t>{std::nullopt, fmt::format("{} {}", in_quotes(text), why)};
  };
  const std::optional<DateFields> read = DateScanner(text).scan();
  if (!read) return wrong(fmt::format("is not a date: expected {}", kDateForm.hint));
  const DateFields& f = *read;
  const auto day = std::chrono::year(f.year) / f.month / f.day;
  if (!day.ok()) return wrong("is not a day of the calendar: expected year-month-day");
  if (f.hour > 23 || f.minute > 59 || f.second > 59) {
    return wrong("has an invalid time: expected 00:00:00 to 23:59:59");
  }
  if (f.offset_hours > 23 || f.offset_minutes > 59) {
    return wrong("has an invalid offset: expected -23:59 to +23:59");
  }
  const std::int64_t days = std::chrono::sys_days(day).time_since_epoch().count();
  const std::int64_t offset =
      f.offset_sign * (std::int64_t{f.offset_hours} * 60 + f.offset_minutes);
  const std::int64_t seconds = ((days * 24 + f.hour) * 60 + f.minute - offset) * 60 + f.second;
  if (seconds < 0 || seconds >= kYear2200) {
    return wrong("is out of range: expected a year from 1970 to 2199");
  }
  return {seconds, ""};
}

std::string date_text(std::int64_t seconds) {
  const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(
      std::chrono::sys_seconds(std::chrono::seconds(seconds))));
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(day.year()),
                     static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()));
}

}  // namespace seedbed
