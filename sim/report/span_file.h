// Writes a run's traces as OpenTelemetry (OTLP) JSON, for tools such as Jaeger and Tempo. The
// output is one document, written incrementally, with one line per node in each trace.
//
//   SpanFile spans(run, Probability::percent(100), [&](std::string_view part) { out << part; });
//   run.observe(&spans.observer());
//   run.to_end();
//   spans.close();
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/run/run.h"
#include "sim/trace/message_log.h"
#include "sim/trace/span_trace.h"

namespace seedbed::host {

class SpanFile {
 public:
  using Sink = std::function<void(std::string_view)>;

  /// Writes the traces that begin in the window, limited to the spans of the window's nodes.
  SpanFile(const Run& run, Probability sampled, Sink sink, MessageLog::Window window = {});
  Observer& observer() { return trace_; }
  /// Whether all traces that have begun in the window have ended.
  bool is_complete() const;
  void close();

 private:
  void write(const Trace& trace);
  void flush();

  const Run& run_;
  Sink sink_;
  MessageLog::Window window_;
  SpanTrace trace_;
  std::map<NodeId, std::string> resources_;  // How the lines of each node begin.
  std::string line_;
  std::vector<std::string> held_;  // The lines that are not yet masked and written.
  /// A real server may answer a request at any later time, and may log a token before the client
  /// has captured it.
  bool is_streamed_ = run_.scenario().protocol->network_servers == nullptr;
  bool empty_ = true;
};

}  // namespace seedbed::host
