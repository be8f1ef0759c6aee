#include "sim/check/domain/findings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/check/domain/final_reads.h"
#include "sim/check/history/check_rows.h"
#include "sim/check/history/picture.h"
#include "sim/check/linearizability/judge_parts.h"

namespace seedbed::domain {

namespace {

/// Formats 2826 as "2,826".
std::string with_thousands_separators(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, 1, ',');
  return text;
}

}  // namespace

void Findings::add(std::string_view anomaly, std::string message,
                   std::vector<std::uint32_t> operations) {
  for (Anomaly& known : anomalies_) {
    if (known.name != anomaly) continue;
    ++known.count;
    return;
  }
  anomalies_.push_back({std::string(anomaly), 1, std::move(message)});
  shown_.push_back(std::move(operations));
}

void Findings::summarize(std::string_view anomaly, std::uint64_t total, std::string_view noun,
                         std::string_view outcome) {
  const auto found = std::ranges::find(anomalies_, anomaly, &Anomaly::name);
  if (found == anomalies_.end()) return;
  const bool one = found->count == 1;
  found->message =
      fmt::format("{} of {} {}{} {} {}{}{}", with_thousands_separators(found->count),
                  with_thousands_separators(total), noun, total == 1 ? "" : "s",
                  one ? "was" : "were", outcome, one ? ": " : "; the first is ", found->message);
}

void Findings::undecided(std::string message) { undecided_ = std::move(message); }

void Findings::never_read(std::string otherwise) {
  undecided(why_unread(recorded_, 0, "", std::move(otherwise)));
}

void Findings::no_final_read(std::uint64_t changed, std::string_view nothing) {
  const std::string_view period =
      recorded_.settled > changed ? " after the settling period" : " after the last change";
  undecided(why_unread(recorded_, std::max(changed, recorded_.settled), period,
                       fmt::format("{}{}", nothing, period)));
}

std::uint64_t Findings::last_change() {
  std::uint64_t last = 0;
  std::uint64_t last_read = 0;
  for (const history::RecordedOp& op : recorded_.operations) {
    if (!op.is("read")) {
      if (!op.failed()) last = std::max(last, op.ok() ? op.returned : op.invoked);
    } else if (op.ok() && !op.value.is_nil()) {
      last_read = std::max(last_read, op.invoked);
    }
  }
  if (last_read <= std::max(last, recorded_.settled)) no_final_read(last);
  return std::max(last, recorded_.settled);
}

void Findings::note(std::string name, std::string text) {
  notes_.emplace_back(std::move(name), std::move(text));
}

bool Findings::has(std::string_view anomaly) const {
  return std::any_of(anomalies_.begin(), anomalies_.end(),
                     [&](const Anomaly& a) { return a.name == anomaly; });
}

CheckReport Findings::report() && {
  CheckReport report;
  report.operations = recorded_.operations.size();
  report.notes = std::move(notes_);
  if (anomalies_.empty()) {
    if (undecided_.empty()) return report;
    report.verdict = Verdict::kUnknown;
    report.message = undecided_;
    return report;
  }
  report.verdict = Verdict::kFail;
  report.message = fmt::format("{}: {}", anomalies_.front().name, anomalies_.front().message);
  std::vector<std::string> names;
  std::vector<std::uint32_t> drawn;
  for (std::size_t a = 0; a < anomalies_.size(); ++a) {
    names.push_back(anomalies_[a].name);
    for (const std::uint32_t i : shown_[a]) {
      if (report.witness.size() == kShown) break;
      report.witness.push_back(witness_of(recorded_.operations[i], anomalies_[a].name));
      drawn.push_back(i);
    }
  }
  std::sort(names.begin(), names.end());
  report.shape = fmt::format("{}", fmt::join(names, ", "));
  std::sort(drawn.begin(), drawn.end());
  drawn.erase(std::unique(drawn.begin(), drawn.end()), drawn.end());
  std::vector<PictureOp> picture;
  for (const std::uint32_t i : drawn) picture.push_back(picture_of(recorded_.operations[i]));
  report.picture = draw_picture(picture);
  for (const std::uint32_t i : drawn) {
    report.evidence.bars.push_back(bar_of(recorded_.operations[i], Evidence::Role::kInvolved));
  }
  report.evidence.writes = writes_like(recorded_, lost_);
  report.anomalies = std::move(anomalies_);
  return report;
}

}  // namespace seedbed::domain
