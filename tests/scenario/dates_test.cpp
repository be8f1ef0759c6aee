#include "sim/scenario/yaml/dates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "sim/scenario/scenario_reader.h"

namespace seedbed {
namespace {

/// The expected values are those of `date -u -d TEXT +%s`.
TEST(Dates, AreReadAsPeopleWriteThem) {
  const std::pair<const char*, std::int64_t> cases[] = {
      {"1970-01-01", 0},
      {"2023-11-14T22:13:20Z", 1'700'000'000},
      {"2024-02-29", 1'709'164'800},
      {"2026-06-01", 1'780'272'000},
      {"2026-06-01 12:00", 1'780'315'200},
      {"2026-06-01 12:00:00 UTC", 1'780'315'200},
      {"2026-06-01T12:00:00.000Z", 1'780'315'200},
      {"2026-06-01T14:00:00+02:00", 1'780'315'200},
      {"2026-06-01 14:00 +02", 1'780'315'200},
      {"2026-06-01 06:30:00 -0530", 1'780'315'200},
      {"2199-12-31T23:59:59Z", 7'258'118'399}};
  const std::regex pattern{std::string(kDateForm.pattern)};
  for (const auto& [text, seconds] : cases) {
    EXPECT_EQ(parse_date(text).value, seconds) << text;
    EXPECT_TRUE(std::regex_search(text, pattern)) << text;
  }
  EXPECT_EQ(date_text(1'709'164'800 + 86'399), "2024-02-29");
}

TEST(Dates, SayWhatIsWrong) {
  const std::pair<const char*, const char*> cases[] = {
      {"", "is not a date"},
      {"today", "is not a date: expected 2026-06-01"},
      {"1780272000", "is not a date"},
      {"2026-6-1", "is not a date"},
      {"2026-06-01T", "is not a date"},
      {"2026-06-01 12:00 CET", "is not a date"},
      {"2026-06-01T12:00:00.05Z", "is not a date"},
      {"2026-02-29", "is not a day of the calendar"},
      {"2026-13-01", "is not a day of the calendar"},
      {"2026-06-01 24:00", "invalid time"},
      {"2026-06-01 12:00+02:60", "invalid offset"},
      {"1970-01-01T00:00+01:00", "out of range"},
      {"2200-01-01", "out of range"}};
  for (const auto& [text, error] : cases) {
    EXPECT_THAT(parse_date(text).error, ::testing::HasSubstr(error)) << text;
  }
}

TEST(Dates, OutliveASettingOfTheWholeMapOfClocks) {
  const auto world = [](const std::vector<Setting>& settings) {
    const std::string text = "protocol: raft\nclocks: { start: 2026-06-01, skew: 1s }\n";
    return read_scenario("s.yaml", text, settings).scenario.value().world;
  };
  const ClockConfig drifting = world({{"clocks", "{ drift: 1ppm }"}}).clocks;
  EXPECT_EQ(drifting.start, 1'780'272'000);
  EXPECT_EQ(drifting.skew, Duration{});
  EXPECT_EQ(world({{"clocks", "{ start: 1970-01-02 }"}}).clocks.start, 86'400);
}

}  // namespace
}  // namespace seedbed
