#include "sim/explore/why/event_line.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/run/result.h"

namespace seedbed {

namespace {

constexpr std::size_t kMostMessages = 3;

/// Rounds to three significant digits.
Duration rounded(Duration d) {
  std::int64_t unit = 1;
  while (d.count() / unit >= 1000) unit *= 10;
  return Duration((d.count() + unit / 2) / unit * unit);
}

std::string sent_in(const Record& record, std::uint64_t event) {
  const NodeNames& name = record.run().world().names();
  std::string text;
  std::size_t count = 0;
  for (std::size_t m = 0; m < record.messages().size(); ++m) {
    const Record::Message& message = record.messages()[m];
    if (record.sent(m).event != event || ++count > kMostMessages) continue;
    text +=
        fmt::format("{}{} to {}", text.empty() ? "sends " : ", ", message.name, name(message.to));
    if (message.lost || message.cut) text += " (lost)";
    if (message.arrived)
      text += fmt::format(" ({} later)", to_text(rounded(*message.arrived - message.sent)));
    if (message.duplicated) text += " (duplicated)";
  }
  return count > kMostMessages ? fmt::format("{} and {} more", text, count - kMostMessages) : text;
}

/// Describes the first timer to fire among those that the handler set.
std::string set_in(const Record& record, std::size_t handler) {
  for (const Record::Handler& later : record.handlers()) {
    if (later.cause != handler || later.kind != "timer") continue;
    const Duration after = later.at - record.handlers()[handler].at;
    return fmt::format("sets timer {} (fires {} later)", short_name(later),
                       to_text(rounded(after)));
  }
  return "";
}

/// Describes an event without a handler: a disk completion, which releases what waited for it, or
/// the end of a fault.
std::string what_else(const Record& record, std::uint64_t event, Time at) {
  const auto& faults = record.faults();
  const auto ended = std::ranges::find(
      faults, at, [](const FaultRecord& f) { return f.until.value_or(Time::never()); });
  if (sent_in(record, event).empty() && ended != faults.end())
    return fmt::format("end of {}", ended->name);
  return "disk operation completes";
}

}  // namespace

std::string short_name(const Record::Handler& handler) {
  if (handler.text.empty()) return std::string(handler.kind);
  return handler.text.substr(0, handler.text.find(' '));
}

std::string content_of(const std::string& text) {
  const std::size_t blank = text.find(' ');
  return blank == std::string::npos ? "" : text.substr(blank + 1);
}

StoryLine line_of_fault(const Record& record, std::size_t f) {
  const FaultRecord& fault = record.faults()[f];
  const NodeNames& name = record.run().world().names();
  StoryLine line{.event = record.event_of(f), .at = fault.at, .what = std::string(fault.name)};
  if (fault.on.size() == 1) {
    line.node = fault.on[0];
  } else if (fault.info != &faults::kPartition) {
    for (const NodeId n : fault.on) line.what += " " + name(n);
  }
  if (!fault.detail.empty()) line.what += " " + fault.detail;
  if (fault.until) line.what += " for " + to_text(rounded(*fault.until - fault.at));
  return line;
}

StoryLine line_of_event(const Record& record, std::uint64_t event, Time at) {
  for (std::size_t f = 0; f < record.faults().size(); ++f) {
    if (record.event_of(f) == event) return line_of_fault(record, f);
  }
  StoryLine line{.event = event, .at = at, .what = what_else(record, event, at)};
  line.content = sent_in(record, event);
  for (std::size_t h = 0; h < record.handlers().size(); ++h) {
    const Record::Handler& handler = record.handlers()[h];
    if (handler.event != event) continue;
    line.node = handler.node;
    line.what = short_name(handler);
    if (line.content.empty()) line.content = set_in(record, h);
    if (handler.message != MessageLog::kNone) {
      const NodeId from = record.messages()[handler.message].from;
      line.what += " from " + record.run().world().names()(from);
    }
  }
  for (std::size_t m = 0; m < record.messages().size() && !line.node; ++m) {
    if (record.sent(m).event == event) line.node = record.messages()[m].from;
  }
  return line;
}

}  // namespace seedbed
