#include "sim/host/comparison/columns.h"

#include <fmt/format.h>

#include <cmath>

#include "sim/host/format.h"

namespace seedbed::host {

namespace {

using Unit = Column::Unit;

struct CommonColumn {
  const char *name, *heading, *about;
  Unit unit;
  const char *lower, *higher;
};
constexpr CommonColumn kCommonColumns[] = {
    {"throughput", "throughput", "acknowledged operations per second", Unit::kRate,
     "has {} lower throughput", "has {} higher throughput"},
    {"p50", "p50", "median latency", Unit::kTime, "has {} lower median latency",
     "has {} higher median latency"},
    {"p99", "p99", "99th percentile latency", Unit::kTime, "has {} lower p99 latency",
     "has {} higher p99 latency"},
    {"knee", "knee", "load beyond which latency grows faster than throughput", Unit::kRate,
     "reaches its knee at {} lower load", "reaches its knee at {} higher load"},
    {"capacity", "capacity", "highest throughput at any load step", Unit::kRate,
     "has {} lower capacity", "has {} higher capacity"},
    {"availability", "availability", "fraction of time without an outage", Unit::kShare,
     "has {} lower availability", "has {} higher availability"},
    {"unanswered", "outage", "longest period after a fault with no successful operation",
     Unit::kTime, "has {} shorter outages after a fault", "has {} longer outages after a fault"},
    {"recovery", "recovery", "time from a fault until throughput returns to 90%", Unit::kTime,
     "recovers {} sooner", "recovers {} later"},
    {"failed", "failed", "operations with an unavailable or unknown outcome during faults",
     Unit::kNumber, "fails {} fewer operations during faults",
     "fails {} more operations during faults"},
    {"fault_throughput", "throughput under fault",
     "acknowledged operations per second during faults", Unit::kRate,
     "has {} lower throughput during faults", "has {} higher throughput during faults"},
    {"fault_p50", "p50 under fault", "median latency of operations that began during a fault",
     Unit::kTime, "has {} lower median latency during faults",
     "has {} higher median latency during faults"},
    {"fault_messages", "messages/op under fault",
     "messages per acknowledged operation during faults", Unit::kNumber,
     "sends {} fewer messages per operation during faults",
     "sends {} more messages per operation during faults"},
    {"messages", "messages/op", "messages per acknowledged operation", Unit::kNumber,
     "sends {} fewer messages per operation", "sends {} more messages per operation"},
    {"bytes", "bytes/op", "bytes sent per acknowledged operation", Unit::kNumber,
     "sends {} fewer bytes per operation", "sends {} more bytes per operation"},
    {"syncs", "fsyncs/op", "fsyncs per acknowledged operation", Unit::kNumber,
     "needs {} fewer fsyncs per operation", "needs {} more fsyncs per operation"},
    {"lost_writes", "lost writes", "acknowledged writes that are known to be lost", Unit::kNumber,
     "loses {} fewer acknowledged writes", "loses {} more acknowledged writes"},
    {"duplicated_writes", "duplicated writes",
     "acknowledged writes that are known to have taken effect more than once", Unit::kNumber,
     "duplicates {} fewer writes", "duplicates {} more writes"},
};

}  // namespace

std::string_view Column::unit_name() const {
  constexpr std::string_view kNames[] = {"ms", "per s", "%", "", ""};
  return kNames[static_cast<std::uint8_t>(unit)];
}

double Column::plain(std::int64_t value) const {
  constexpr double kOne[] = {1e6, 1e9, 1e7, 1e9, 1};
  return static_cast<double>(value) / kOne[static_cast<std::uint8_t>(unit)];
}

std::string Column::text(std::int64_t value) const {
  if (value == RunFigures::kNever) return "not reached";
  if (unit == Unit::kTime) return brief(Duration(value));
  if (unit == Unit::kYesOrNo) return value != 0 ? "yes" : "no";
  const double number = plain(value);
  if (unit == Unit::kShare) return fmt::format("{:.2f}%", number);
  return (number < 999 ? fmt::format("{:.3g}", number)
                       : grouped(static_cast<std::uint64_t>(std::llround(number)))) +
         (unit == Unit::kRate ? "/s" : "");
}

Column column_of(const Objective& objective) {
  const bool is_share = objective.metric == Objective::Metric::kSuccessRate;
  const bool is_ratio = objective.metric == Objective::Metric::kAmplification;
  return {.key = key_of(objective),
          .name = std::string(objective.name()),
          .unit = is_share                 ? Unit::kShare
                  : objective.is_minimum() ? Unit::kRate
                  : is_ratio               ? Unit::kNumber
                                           : Unit::kTime};
}

std::vector<Column> columns_with(const std::vector<Measurable>& wanted) {
  std::vector<Column> columns;
  for (const CommonColumn& c : kCommonColumns) {
    columns.push_back({c.name, c.name, c.heading, c.about, c.unit, c.lower, c.higher});
  }
  for (const Measurable& m : wanted) {
    const std::string name(m.name);
    const Unit unit = m.kind == MeasureKind::kTime     ? Unit::kTime
                      : m.kind == MeasureKind::kNumber ? Unit::kNumber
                                                       : Unit::kYesOrNo;
    columns.push_back({key_of(m), name, name, std::string(m.about), unit,
                       "is {} lower in `" + name + '`', "is {} higher in `" + name + '`'});
  }
  return columns;
}

}  // namespace seedbed::host
