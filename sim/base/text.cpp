#include "sim/base/text.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "sim/base/append.h"

namespace seedbed {

namespace {

struct Unit {
  std::int64_t ns;
  std::string_view name;
};
constexpr std::array kUnits = {Unit{1'000'000'000, "s"}, Unit{1'000'000, "ms"}, Unit{1'000, "us"},
                               Unit{1, "ns"}};

/// whole.fraction of `value / one`, for a power of ten, without trailing zeros.
std::string decimal(std::uint64_t value, std::uint64_t one) {
  std::string text = std::to_string(value / one);
  if (value % one == 0) return text;
  const std::size_t point = text.size();
  text += fmt::format_int(one + value % one).c_str();  // Its leading 1 keeps the zeros.
  text[point] = '.';
  while (text.back() == '0') text.pop_back();
  return text;
}

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = std::exchange(row[0], i);
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t substitute = diagonal + (a[i - 1] != b[j - 1]);
      diagonal = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, substitute});
    }
  }
  return row.back();
}

}  // namespace

std::string to_text(Duration d) {
  if (d.count() == 0) return "0s";
  const bool negative = d.count() < 0;
  const auto ns =
      negative ? 0 - static_cast<std::uint64_t>(d.count()) : static_cast<std::uint64_t>(d.count());
  const auto* unit = std::find_if(kUnits.begin(), kUnits.end(), [&](const Unit& u) {
    return ns >= static_cast<std::uint64_t>(u.ns);
  });
  const auto one = static_cast<std::uint64_t>(unit->ns);
  std::string text = decimal(ns, one).append(unit->name);
  return negative ? '-' + text : text;
}

std::string to_text(Time t) {
  const std::int64_t us = t.count() / 1000;
  std::string text = us < 0 ? "-" : "";
  append_to(text, std::abs(us / 1'000'000), 1'000'000 + std::abs(us % 1'000'000), "s");
  text[text.size() - 8] = '.';  // The leading 1 of the fraction has kept its zeros.
  return text;
}

std::string to_text(Probability p) { return decimal(p.ppb, Probability::kOne / 100) + "%"; }

std::string_view nearest(std::string_view name, const std::vector<std::string_view>& candidates) {
  std::string_view best;
  std::size_t best_distance = name.size() / 3 + 2;
  for (const std::string_view candidate : candidates) {
    const std::size_t distance = edit_distance(name.substr(0, 64), candidate.substr(0, 64));
    if (distance < best_distance && distance < candidate.size()) {
      best = candidate;
      best_distance = distance;
    }
  }
  return best;
}

}  // namespace seedbed
