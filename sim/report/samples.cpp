#include "sim/report/samples.h"

#include <algorithm>
#include <functional>
#include <numeric>

#include "sim/base/fields.h"

namespace seedbed::host {

namespace {

/// The event in which an external program's line of output enters the run.
constexpr std::string_view kOutputEvent = "Said";
constexpr std::size_t kMaxLineLength = 1000;

class NumericFields : public FieldSink {
 public:
  bool wants(std::string_view /*path*/) override { return true; }
  void see(std::string_view path, const FieldValue& value) override {
    // Nil and "never" are the extreme values, which would flatten a chart.
    using Limits = std::numeric_limits<std::int64_t>;
    const bool is_special = value.number == Limits::min() || value.number == Limits::max();
    if (value.kind == FieldValue::Kind::kNumber && !is_special) {
      found.emplace_back(path, value.number);
    }
  }

  std::vector<std::pair<std::string, std::int64_t>> found;
};

bool is_constant(const Series& series) {
  std::optional<std::int64_t> first;
  return std::ranges::all_of(series.values, [&](const auto& value) {
    if (!first) first = value;
    return !value || value == first;
  });
}

}  // namespace

Sampler::Sampler(std::vector<NodeId> nodes, Time end)
    : nodes_(std::move(nodes)), interval_(end.count() / std::int64_t{kIntervals} + 1) {}

void Sampler::run_to_end(Run& run, ClusterHistory& cluster) {
  run.observers().add(*this);
  for (std::size_t i = 0; i <= kIntervals; ++i) {
    cluster.run_to(run, Time{} + interval_ * static_cast<std::int64_t>(i));
    cluster.sample(run);
    sample(run, i);
  }
  run.to_end();
  run.observers().remove(*this);
}

void Sampler::set(Series::Kind kind, NodeId node, std::string_view name, std::size_t i,
                  std::int64_t value) {
  Series& series = series_[{node, kind, std::string(name)}];
  if (series.values.empty()) {
    const auto before =
        kind == Series::Kind::kField ? std::nullopt : std::optional<std::int64_t>(0);
    series = {kind, std::string(name), node, std::vector(kIntervals + 1, before)};
  }
  series.values[i] = value;
}

void Sampler::sample(const Run& run, std::size_t i) {
  const World& world = run.world();
  const auto count = [&](std::string_view name, std::uint64_t total) {
    set(Series::Kind::kCounter, {}, name, i, static_cast<std::int64_t>(total));
  };
  for (const auto& [name, total] : world.metrics()) count(name, total);
  count("messages lost", world.messages().lost);
  count("messages blocked", world.messages().cut);
  count("fsyncs", world.syncs());
  for (const auto& [key, total] : sent_) set(Series::Kind::kSent, key.first, key.second, i, total);
  for (const NodeId node : nodes_) {
    const ProcessBase* process = world.process(node);
    if (process == nullptr || node.value > world.servers()) continue;
    NumericFields fields;
    process->fields(fields);
    process->measured_fields(world, fields);
    for (const auto& [name, value] : fields.found) set(Series::Kind::kField, node, name, i, value);
  }
}

std::vector<Series> Sampler::series() const {
  std::vector<Series> moving;
  for (const auto& [key, series] : series_) {
    if (!is_constant(series)) moving.push_back(series);
  }
  return moving;
}

void Sampler::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& /*fate*/,
                      bool /*cut*/) {
  if (std::ranges::binary_search(nodes_, key.from)) ++sent_[{key.from, message.type->name}];
}

void Sampler::on_event(std::uint64_t /*number*/, Time now, const Event& event,
                       const PayloadHeader* payload, std::uint64_t /*digest*/) {
  if (payload == nullptr || payload->type->name != kOutputEvent) return;
  if (!std::ranges::binary_search(nodes_, event.node)) return;
  std::string text;
  payload->type->text(payload->object(), text);
  text.erase(0, kOutputEvent.size() + 1);
  if (text.size() > kMaxLineLength) text.replace(kMaxLineLength, std::string::npos, "...");
  output_.push_back({now, event.node, std::move(text)});
}

std::vector<OutputLine> lines_near(const std::vector<OutputLine>& lines, std::vector<Time> moments,
                                   std::size_t most_bytes) {
  constexpr std::size_t kOverheadPerLine = 24;
  moments.emplace_back();  // What a program says at its start is of interest, too.
  std::ranges::sort(moments);
  const auto distance = [&](std::size_t i) {
    const auto next = std::ranges::upper_bound(moments, lines[i].at);
    const Duration since = lines[i].at - *std::prev(next);
    return next == moments.end() ? since : std::min(since, *next - lines[i].at);
  };
  std::vector<std::size_t> chosen(lines.size());
  std::iota(chosen.begin(), chosen.end(), 0);
  std::ranges::stable_sort(chosen, {}, distance);
  std::size_t count = 0;
  for (std::size_t bytes = 0; count < chosen.size(); ++count) {
    bytes += lines[chosen[count]].text.size() + kOverheadPerLine;
    if (bytes > most_bytes) break;
  }
  chosen.resize(count);
  std::ranges::sort(chosen);
  std::vector<OutputLine> kept;
  kept.reserve(count);
  for (const std::size_t i : chosen) kept.push_back(lines[i]);
  return kept;
}

}  // namespace seedbed::host
