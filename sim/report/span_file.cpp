#include "sim/report/span_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "sim/base/append.h"
#include "sim/report/masking.h"
#include "sim/run/result.h"
#include "sim/run/runtime.h"

namespace seedbed::host {

namespace {

/// The values are those of OpenTelemetry's trace.proto.
enum SpanKind { kInternal = 1, kServer = 2, kClient = 3 };
constexpr int kStatusError = 2;

bool is_plain_json(std::string_view text) {
  return std::ranges::all_of(text,
                             [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; });
}

/// Appends the text as a string of JSON.
void append_quoted(std::string& out, std::string_view text) {
  if (is_plain_json(text)) return append_to(out, "\"", text, "\"");
  out += nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

void append_attribute(std::string& out, std::string_view key, std::string_view text) {
  append_to(out, R"({"key":")", key, R"(","value":{"stringValue":)");
  append_quoted(out, text);
  out += "}}";
}

void append_ids(std::string& out, const TraceId& trace, std::uint64_t span) {
  append_to(out, R"({"traceId":")", HexWord{trace.event}, HexWord{trace.digest}, R"(","spanId":")",
            HexWord{span}, "\"");
}

/// The service that the node is an instance of: its group, if the scenario has groups.
std::string service_name(const Scenario& scenario, NodeId node) {
  std::uint32_t last = 0;
  for (const NodeGroup& group : scenario.groups) {
    if (node.value <= (last += group.count)) return group.name;
  }
  return scenario.node_names()(node);
}

bool begins_operation(const Trace& trace, const Span& span) {
  return span.parent == Span::kNone && !trace.operation.empty();
}

SpanKind kind_of(const Trace& trace, const Span& span) {
  if (begins_operation(trace, span)) return kClient;
  const bool answer = span.parent != Span::kNone && trace.spans[span.parent].node == span.node;
  return span.from && !answer ? kServer : kInternal;
}

/// The Protocol Buffers JSON mapping encodes 64-bit integers as strings.
void append_span(std::string& out, const Trace& trace, const Span& span) {
  append_ids(out, trace.id, span.event);
  if (span.parent != Span::kNone)
    append_to(out, R"(,"parentSpanId":")", HexWord{trace.spans[span.parent].event}, "\"");
  out += R"(,"name":)";
  append_quoted(out, begins_operation(trace, span) ? trace.operation : span.name);
  append_to(out, R"(,"kind":)", static_cast<int>(kind_of(trace, span)), R"(,"startTimeUnixNano":")",
            span.start.count(), R"(","endTimeUnixNano":")", span.end.count(),
            R"(","attributes":[{"key":"seedbed.event","value":{"intValue":")", span.event, "\"}}");
  if (!span.content.empty()) append_attribute(out += ',', "seedbed.content", span.content);
  out += ']';
  if (span.follows != 0) {
    append_ids(out += R"(,"links":[)", span.followed, span.follows);
    out += "}]";
  }
  if (!span.failure.empty()) {
    append_quoted(out += R"(,"status":{"message":)", span.failure);
    append_to(out, R"(,"code":)", kStatusError, "}");
  }
  out += '}';
}

}  // namespace

SpanFile::SpanFile(const Run& run, Probability sampled, Sink sink, MessageLog::Window window)
    : run_(run),
      sink_(std::move(sink)),
      window_(std::move(window)),
      trace_(run.world(), sampled, [this](const Trace& trace) { write(trace); }) {
  sink_("{\"resourceSpans\":[");
}

void SpanFile::write(const Trace& trace) {
  if (trace.spans[0].start < window_.from || trace.spans[0].start >= window_.until) return;
  std::vector<std::pair<NodeId, std::size_t>> order;
  order.reserve(trace.spans.size());
  for (std::size_t i = 0; i < trace.spans.size(); ++i) {
    const NodeId node = trace.spans[i].node;
    if (window_.nodes.empty() || std::ranges::contains(window_.nodes, node))
      order.emplace_back(node, i);
  }
  std::ranges::sort(order);
  for (auto next = order.begin(); next != order.end();) {
    const NodeId node = next->first;
    std::string& resource = resources_[node];
    if (resource.empty()) {
      resource = R"({"resource":{"attributes":[)";
      append_attribute(resource, "service.name", service_name(run_.scenario(), node));
      append_attribute(resource += ',', "service.instance.id", run_.scenario().node_names()(node));
      resource += R"(]},"scopeSpans":[{"scope":{"name":"seedbed"},"spans":[)";
    }
    line_ = resource;
    for (; next != order.end() && next->first == node; ++next, line_ += ',')
      append_span(line_, trace, trace.spans[next->second]);
    line_.pop_back();
    held_.push_back(line_ += "]}]}");
  }
  if (is_streamed_) flush();
}

void SpanFile::flush() {
  if (held_.empty()) return;
  const auto secrets = detail::runtime_of(run_.scenario()).secrets_in(run_);
  const Masker masker(secrets.value_or(detail::Secrets{}));
  for (const std::string& text : held_) {
    sink_(std::exchange(empty_, false) ? "\n" : ",\n");
    sink_(secrets ? masker.json(text) : text);
  }
  held_.clear();
}

bool SpanFile::is_complete() const {
  return is_streamed_ && !trace_.has_open_trace(window_.from, window_.until);
}

void SpanFile::close() {
  trace_.close();
  detail::runtime_of(run_.scenario()).trace_requests(run_, [this](const Trace& t) { write(t); });
  flush();
  sink_("\n]}\n");
}

}  // namespace seedbed::host
