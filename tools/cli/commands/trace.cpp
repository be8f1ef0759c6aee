// seedbed trace SCENARIO --seed N --export FORMAT: exports a window of a run.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "sim/host/limits.h"
#include "sim/report/analysis/exports.h"
#include "sim/report/masking.h"
#include "sim/report/span_file.h"
#include "sim/run/plugin.h"
#include "sim/run/result.h"
#include "sim/trace/packet_capture.h"
#include "sim/trace/text_trace.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/output_file.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct TraceOptions {
  ScenarioOptions scenario;
  std::string format = "text";
  std::string out = "-";    // a file, or stdout
  std::string from, until;  // durations from the beginning
  std::string nodes;        // "n1,c2"; "": all
};

/// Forwards only the events inside the window.
class Windowed : public Observer {
 public:
  Windowed(Observer& to, const MessageLog::Window& window) : to_(to), window_(window) {}

  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override {
    if (is_in(key.sent) && (is_wanted(key.from) || is_wanted(key.to))) {
      to_.on_send(key, message, fate, cut);
    }
  }
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override {
    if (is_in(now) && is_wanted(event.node)) to_.on_event(number, now, event, payload, digest);
  }

 private:
  bool is_in(Time t) const { return t >= window_.from && t < window_.until; }
  bool is_wanted(NodeId node) const {
    const auto& nodes = window_.nodes;
    return nodes.empty() || std::find(nodes.begin(), nodes.end(), node) != nodes.end();
  }

  Observer& to_;
  const MessageLog::Window& window_;
};

/// Returns null for text, otlp and pcap, which do not use a MessageLog. Throws BadInput.
const ExportFormat* export_format_named(const std::string& name) {
  if (name == "text" || name == "otlp" || name == "pcap") return nullptr;
  std::string all = "text, otlp";
  for (const ExportFormat& known : export_formats()) {
    if (known.name == name) return &known;
    all += fmt::format(", {}", known.name);
  }
  throw BadInput(
      fmt::format("--export: unknown format '{}'; expected one of: {}, pcap", shown(name), all));
}

/// Writes a window of a run as it executes. After the window, the run continues only until the
/// messages or traces that began in it have finished.
class WindowWriter {
 public:
  WindowWriter(Run& run, const MessageLog::Window& window, OutputFile& file)
      : run_(run), window_(window), file_(file) {}

  void write_text() {
    TextTrace lines(run_.world().names(), sink());
    Windowed observer(lines, window_);
    follow(observer, [] { return true; });
  }

  void write_spans() {
    SpanFile spans(run_, Probability::percent(100), sink(), window_);
    follow(spans.observer(), [&] { return spans.is_complete(); });
    spans.close();
    if (!run_.scenario().protocol->real_programs) return;
    print_wrapped(stderr, fmt::format("note: {}\n", host::kMaskingNotice));
  }

  void write_packets() {
    PacketCapture capture(sink(), window_);
    follow(capture, [] { return true; });
  }

  void write(const ExportFormat& format) {
    MessageLog log(run_.world(), window_);
    const std::unique_ptr<Export> out = format.make(run_, log, sink());
    const auto is_complete = [&] { return log.settled() == log.messages().size(); };
    follow(log, is_complete, out.get());
    out->finish();
    const std::string warning = out->warning();
    if (!warning.empty()) print_wrapped(stderr, "warning: " + warning + '\n');
  }

 private:
  Export::Sink sink() {
    return [this](std::string_view text) { file_.write(text); };
  }

  void follow(Observer& observer, const std::function<bool()>& is_complete, Export* out = nullptr) {
    constexpr std::uint64_t kEventsBetweenLooks = 256;
    run_.observe(&observer);
    for (std::uint64_t beyond = 0; run_.step() && !file_.failed();) {
      if (out != nullptr) out->keep_up();
      if (run_.world().now() < window_.until) continue;
      if (beyond++ % kEventsBetweenLooks == 0 && is_complete()) break;
    }
    run_.observe(nullptr);
  }

  Run& run_;
  const MessageLog::Window& window_;
  OutputFile& file_;
};

void write_window(const TraceOptions& options, const Output& out, Run& run) {
  const MessageLog::Window window = {.from = time_of(options.from, "--from", Time{}),
                                     .until = time_of(options.until, "--until", Time::never()),
                                     .nodes = nodes_of(options.nodes, run)};
  if (window.from >= window.until) throw BadInput("--until: must be later than --from");
  const ExportFormat* format = export_format_named(options.format);
  if (const Protocol& protocol = *run.scenario().protocol;
      options.format == "pcap" && protocol.network_servers == nullptr) {
    throw BadInput(fmt::format(
        "--export pcap: expected `protocol: servers`, got {}, whose messages are not packets",
        protocol.name));
  }
  const bool may_crash = !loaded_plugins().empty();
  const auto file =
      out.stream(may_crash ? OutputFile::Flush::kEachLine : OutputFile::Flush::kWhenFull);
  WindowWriter writer(run, window, *file);
  if (format != nullptr) {
    writer.write(*format);
  } else if (options.format == "otlp") {
    writer.write_spans();
  } else if (options.format == "pcap") {
    writer.write_packets();
  } else {
    writer.write_text();
  }
  file->close();
}

}  // namespace

static int trace(const TraceOptions& options) {
  const auto scenario = load(options.scenario);
  Outputs outputs(inputs_of(*scenario));
  const Output file = outputs.open("--out", options.out, FileKind::kTrace);
  const auto body = [&](const Output& out, Workplace& place, bool repeated) {
    Run& run = place.begin(scenario);
    if (repeated && out.is_stdout()) {
      run.to_end();  // The first process has already printed the output.
    } else {
      write_window(options, out, run);
    }
    const Violation* breakdown = breakdown_of(run);
    if (breakdown != nullptr) throw RunAborted(breakdown_text(*breakdown));
    return kAsExpected;
  };
  return file.replace_with([&](const Output& draft) {
    return exit_code_of([&] {
      return exit_code_or_throw(
          run_within_limits(options.scenario, std::bind_front(body, std::cref(draft))));
    });
  });
}

void add_trace_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "trace", "Export the events of a run as text or for another tool", trace, exit_code);
  add_scenario(*command, options.scenario, true);
  command
      ->add_option("--export", options.format,
                   "output format: text, json, perfetto (ui.perfetto.dev), otlp (Jaeger), shiviz, "
                   "mermaid (for short windows), or pcap (Wireshark; for real servers)")
      ->capture_default_str();
  command->add_option("-o,--out", options.out, "output file (default: stdout)");
  command->add_option("--from", options.from, "start of the time window, such as 5s");
  command->add_option("--until", options.until, "end of the time window");
  command->add_option("--nodes", options.nodes, "nodes to include, such as n1,n3,c1");
}

}  // namespace seedbed::cli
