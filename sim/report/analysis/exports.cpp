#include "sim/report/analysis/exports.h"

#include <fmt/format.h>
#include <utf8cpp/utf8.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/host/format.h"
#include "sim/run/result.h"

namespace seedbed::host {

namespace {

using Handler = MessageLog::Handler;
using Message = MessageLog::Message;
using ExportJson = nlohmann::ordered_json;

std::string line_of(const ExportJson& json) {
  return json.dump(-1, ' ', false, ExportJson::error_handler_t::replace);
}

std::string_view fate_of(const Message& m) {
  if (m.cut) return "cut";
  if (m.lost) return "lost";
  return m.arrived ? "arrived" : "under way";
}

/// Returns the handler that sent the message `h` handled, or null if it is outside the window.
const Handler* sender_of(const MessageLog& log, const Handler& h) {
  if (h.message == MessageLog::kNone) return nullptr;
  const std::size_t sender = log.messages()[h.message].handler;
  return sender == MessageLog::kNone ? nullptr : &log.handlers()[sender];
}

/// Writes one JSON line per handler, message and fault.
class JsonExport : public Export {
 public:
  using Export::Export;

 private:
  void write_piece(Indices handlers, Indices messages) override {
    for (std::size_t i = handlers.begin; i < handlers.end; ++i) {
      const Handler& h = log().handlers()[i];
      ExportJson json{{"event", h.event},
                      {"at_ns", h.at.count()},
                      {"node", name(h.node)},
                      {"kind", h.kind},
                      {"text", h.text}};
      if (h.message != MessageLog::kNone) json["message"] = log().messages()[h.message].number;
      if (h.cause != MessageLog::kNone) json["cause"] = log().handlers()[h.cause].event;
      write(line_of(json) + "\n");
    }
    for (std::size_t i = messages.begin; i < messages.end; ++i) {
      const Message& m = log().messages()[i];
      ExportJson json{{"message", m.number},       {"from", name(m.from)}, {"to", name(m.to)},
                      {"sent_ns", m.sent.count()}, {"name", m.name},       {"text", m.text},
                      {"fate", fate_of(m)}};
      if (m.arrived) json["arrived_ns"] = m.arrived->count();
      if (m.duplicated) json["duplicated"] = true;
      if (m.handler != MessageLog::kNone) json["event"] = log().handlers()[m.handler].event;
      write(line_of(json) + "\n");
    }
  }

  void write_end() override {
    for (const FaultRecord* fault : faults()) {
      ExportJson json{
          {"fault", fault->name}, {"detail", fault->detail}, {"at_ns", fault->at.count()}};
      if (fault->until) json["until_ns"] = fault->until->count();
      for (const NodeId n : fault->on) json["on"].push_back(name(n));
      write(line_of(json) + "\n");
    }
  }
};

/// Writes the Trace Event Format of Perfetto and Chrome's trace viewer, in microseconds.
class PerfettoExport : public Export {
 public:
  PerfettoExport(const Run& run, MessageLog& log, Sink sink) : Export(run, log, std::move(sink)) {
    write(R"({"displayTimeUnit":"ns","traceEvents":[)" + line_of(process(kFaults, "faults")));
    for (std::uint32_t n = 1; n <= run.world().nodes(); ++n) add(process(n, name(NodeId{n})));
  }

 private:
  static constexpr std::uint32_t kFaults = 0;  // The track above the nodes.

  static double microseconds(Time t) { return static_cast<double>(t.count()) / 1e3; }
  static ExportJson process(std::uint32_t id, const std::string& text) {
    return {{"ph", "M"}, {"pid", id}, {"name", "process_name"}, {"args", {{"name", text}}}};
  }
  void add(const ExportJson& event) const { write("," + line_of(event)); }

  /// A handler takes no simulated time, so it is shown as lasting until its node's next handler,
  /// and at most a microsecond.
  std::vector<double> widths_of(Indices handlers) const {
    const Time unseen = is_last_piece() ? Time::never() : run().world().next_event_at();
    std::vector<double> widths(handlers.end);
    std::map<NodeId, Time> next;
    for (std::size_t i = handlers.end; i-- > handlers.begin;) {
      const Handler& h = log().handlers()[i];
      Time& after = next.try_emplace(h.node, unseen).first->second;
      widths[i] = std::min(1.0, microseconds(after) - microseconds(h.at));
      after = h.at;
    }
    return widths;
  }

  void write_piece(Indices handlers, Indices /*messages*/) override {
    const std::vector<double> widths = widths_of(handlers);
    for (std::size_t i = handlers.begin; i < handlers.end; ++i) {
      const Handler& h = log().handlers()[i];
      add({{"ph", "X"},
           {"pid", h.node.value},
           {"tid", 1},
           {"name", h.text.empty() ? std::string(h.kind) : h.text.substr(0, h.text.find(' '))},
           {"cat", h.kind},
           {"ts", microseconds(h.at)},
           {"dur", widths[i]},
           {"args", {{"event", h.event}, {"text", h.text}}}});
      if (const Handler* sender = sender_of(log(), h)) add_arrow(*sender, h);
    }
    std::erase_if(marked_, [&](std::uint64_t event) {
      return !std::ranges::binary_search(log().handlers(), event, {}, &Handler::event);
    });
  }

  /// An arrow's id is its target event, so each copy of a duplicated message has its own arrow.
  void add_arrow(const Handler& from, const Handler& to) {
    const auto add_end = [&](const char* phase, const Handler& at) {
      ExportJson end{{"ph", phase},
                     {"pid", at.node.value},
                     {"tid", 1},
                     {"id", to.event},
                     {"name", log().messages()[to.message].name},
                     {"cat", "message"},
                     {"ts", microseconds(at.at)}};
      if (phase[0] == 'f') end["bp"] = "e";
      add(end);
    };
    // Chrome binds an arrow only to an event of the same category, so a timer's handler also gets
    // an instant event.
    if (from.kind != "message" && marked_.insert(from.event).second) add_end("i", from);
    add_end("s", from);
    add_end("f", to);
  }

  void write_end() override {
    std::size_t number = 1;
    for (const FaultRecord* fault : faults()) {
      const bool lasts = fault->info->end != nullptr;
      const Time until = fault->until.value_or(lasts ? run().world().now() : fault->at);
      std::string on;
      for (const NodeId n : fault->on) on += " " + name(n);
      // Faults overlap without nesting, which only asynchronous events may do.
      for (const auto& [phase, at] : {std::pair("b", fault->at), std::pair("e", until)}) {
        add({{"ph", phase},
             {"pid", kFaults},
             {"tid", fault->on[0].value},
             {"id2", {{"local", fmt::format("{:#x}", number)}}},
             {"name", fmt::format("{}{}", fault->name, on)},
             {"cat", "fault"},
             {"ts", microseconds(at)},
             {"args", {{"detail", fault->detail}}}});
      }
      ++number;
    }
    write("]}\n");
  }

  std::set<std::uint64_t> marked_;  // Events that already have an instant event.
};

/// Writes two lines per event, with a vector clock. The first line is the regex that parses them.
class ShivizExport : public Export {
 public:
  ShivizExport(const Run& run, MessageLog& log, Sink sink) : Export(run, log, std::move(sink)) {
    write("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n");
  }

 private:
  using VectorClock = std::map<NodeId, std::uint64_t>;

  void write_piece(Indices handlers, Indices /*messages*/) override {
    std::erase_if(of_event_, [&](const auto& entry) {
      return !std::ranges::binary_search(log().handlers(), entry.first, {}, &Handler::event);
    });
    for (std::size_t i = handlers.begin; i < handlers.end; ++i) {
      const Handler& h = log().handlers()[i];
      VectorClock& clock = of_node_[h.node];
      if (const Handler* sender = sender_of(log(), h)) {
        for (const auto& [node, count] : of_event_.at(sender->event)) {
          clock[node] = std::max(clock[node], count);
        }
      }
      ++clock[h.node];
      of_event_[h.event] = clock;
      ExportJson json = ExportJson::object();
      for (const auto& [node, count] : clock) json[name(node)] = count;
      std::string what = fmt::format("{} {} {}", to_text(h.at), h.kind, h.text);
      std::replace(what.begin(), what.end(), '\n', ' ');
      write(fmt::format("{} {}\n{}\n", name(h.node), line_of(json), what));
    }
  }

  std::map<NodeId, VectorClock> of_node_;
  std::map<std::uint64_t, VectorClock> of_event_;  // For the handlers still in the log.
};

/// Truncates a message at a character boundary and escapes Mermaid's special characters.
std::string mermaid_text(std::string_view text) {
  constexpr std::size_t kMostCharacters = 60;
  std::string out;
  for (std::size_t count = 0; count < kMostCharacters && !text.empty(); ++count) {
    const std::size_t size = utf8_size(text);
    if (size == 0) {
      out += "\xEF\xBF\xBD";  // U+FFFD
    } else if (std::string_view(";#<>\"%").contains(text[0])) {
      out += fmt::format("#{};", static_cast<int>(text[0]));
    } else {
      out += text[0] == '\n' || text[0] == '\r' ? " " : text.substr(0, size);
    }
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out;
}

/// A sequence diagram, for short windows.
class MermaidExport : public Export {
 public:
  MermaidExport(const Run& run, MessageLog& log, Sink sink) : Export(run, log, std::move(sink)) {
    add("sequenceDiagram");
  }

  std::string warning() const override {
    constexpr std::size_t kMaxTextSize = 50'000;  // Mermaid's default maxTextSize.
    if (characters_ <= kMaxTextSize) return "";
    return fmt::format(
        "the diagram has {} characters, but Mermaid's default limit is {}; narrow it with --from, "
        "--until or --nodes",
        grouped(characters_), grouped(kMaxTextSize));
  }

 private:
  void add(const std::string& line) {
    characters_ += utf8::utf8to32(utf8::replace_invalid(line)).size() + 1;
    write(line + "\n");
  }

  void write_piece(Indices /*handlers*/, Indices messages) override {
    const std::vector<const FaultRecord*> all = faults();
    std::set<NodeId> nodes;
    for (std::size_t i = messages.begin; i < messages.end; ++i) {
      nodes.insert({log().messages()[i].from, log().messages()[i].to});
    }
    for (const FaultRecord* fault : all) nodes.insert(fault->on.begin(), fault->on.end());
    for (const NodeId node : nodes) {
      if (declared_.insert(node).second) add("  participant " + name(node));
    }
    for (std::size_t i = messages.begin; i < messages.end; ++i) {
      const Message& m = log().messages()[i];
      add_faults_before(m.sent, all);
      const bool failed = m.lost || m.cut;
      add(fmt::format("  {}{}{}: {}{}", name(m.from), failed ? "-x" : "->>", name(m.to),
                      mermaid_text(m.text), failed ? fmt::format(" ({})", fate_of(m)) : ""));
    }
  }

  void write_end() override { add_faults_before(Time::never(), faults()); }

  void add_faults_before(Time time, const std::vector<const FaultRecord*>& all) {
    for (; noted_ < all.size() && all[noted_]->at < time; ++noted_) {
      const FaultRecord& fault = *all[noted_];
      for (const NodeId n : fault.on) {
        add(fmt::format("  Note over {}: {} at {}", name(n), fault.name, to_text(fault.at)));
      }
    }
  }

  std::set<NodeId> declared_;
  std::size_t noted_ = 0;  // Number of faults written.
  std::size_t characters_ = 0;
};

template <class Format>
std::unique_ptr<Export> make_export(const Run& run, MessageLog& log, Export::Sink sink) {
  return std::make_unique<Format>(run, log, std::move(sink));
}

}  // namespace

void Export::keep_up() {
  const auto size = [this] { return log_.handlers().size() + log_.messages().size(); };
  if (size() < most_in_log_) return;
  write_until(log_.settled());
  log_.forget_settled();
  most_in_log_ = 2 * size() + kPiece;
}

void Export::finish() {
  is_last_piece_ = true;
  write_until(log_.messages().size());
  write_end();
}

/// The log begins with entries that are already written and are kept only for references.
void Export::write_until(std::size_t messages_end) {
  const auto& handlers = log_.handlers();
  const auto& messages = log_.messages();
  const auto new_handler = std::ranges::upper_bound(handlers, last_event_, {}, &Handler::event);
  const auto new_message = std::ranges::lower_bound(messages, messages_, {}, &Message::number);
  const Indices due{static_cast<std::size_t>(new_message - messages.begin()), messages_end};
  write_piece({static_cast<std::size_t>(new_handler - handlers.begin()), handlers.size()}, due);
  last_event_ = run_.world().events();
  if (due.begin < due.end) messages_ = messages[due.end - 1].number + 1;
}

std::string Export::name(NodeId node) const { return run_.world().names()(node); }

std::vector<const FaultRecord*> Export::faults() const {
  std::vector<const FaultRecord*> faults;
  for (const FaultRecord& fault : run_.chaos().records()) {
    if (!fault.on.empty() && log_.covers(fault.at)) faults.push_back(&fault);
  }
  return faults;
}

const std::vector<ExportFormat>& export_formats() {
  static const std::vector<ExportFormat> kFormats = {
      {"json", "one line per handler, message and fault", make_export<JsonExport>},
      {"mermaid", "a sequence diagram, for short windows", make_export<MermaidExport>},
      {"perfetto", "Trace Event Format, for ui.perfetto.dev and chrome://tracing",
       make_export<PerfettoExport>},
      {"shiviz", "a log with vector clocks", make_export<ShivizExport>},
  };
  return kFormats;
}

}  // namespace seedbed::host
