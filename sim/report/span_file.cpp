#include "sim/report/span_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "sim/report/masking.h"
#include "sim/run/result.h"
#include "sim/run/runtime.h"

namespace seedbed::host {

namespace {

using Json = nlohmann::ordered_json;

/// The values are those of OpenTelemetry's trace.proto.
enum SpanKind { kInternal = 1, kServer = 2, kClient = 3 };
constexpr int kStatusError = 2;

Json attribute(std::string_view key, std::string_view text, const char* type = "stringValue") {
  return {{"key", key}, {"value", {{type, text}}}};
}

std::string id_of(std::uint64_t span) { return fmt::format("{:016x}", span); }
std::string id_of(const TraceId& id) { return id_of(id.event) + id_of(id.digest); }
/// The Protocol Buffers JSON mapping encodes 64-bit integers as strings.
std::string nanoseconds(Time t) { return std::to_string(t.count()); }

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

Json span_json(const Trace& trace, const Span& span) {
  Json json{{"traceId", id_of(trace.id)}, {"spanId", id_of(span.event)}};
  if (span.parent != Span::kNone) json["parentSpanId"] = id_of(trace.spans[span.parent].event);
  json["name"] = begins_operation(trace, span) ? trace.operation : span.name;
  json["kind"] = static_cast<int>(kind_of(trace, span));
  json["startTimeUnixNano"] = nanoseconds(span.start);
  json["endTimeUnixNano"] = nanoseconds(span.end);
  Json& attributes = json["attributes"];
  attributes.push_back(attribute("seedbed.event", std::to_string(span.event), "intValue"));
  if (!span.content.empty()) attributes.push_back(attribute("seedbed.content", span.content));
  if (span.follows != 0) {
    const Json link{{"traceId", id_of(span.followed)}, {"spanId", id_of(span.follows)}};
    json["links"].push_back(link);
  }
  if (!span.failure.empty()) {
    json["status"] = {{"message", span.failure}, {"code", kStatusError}};
  }
  return json;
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
  std::map<NodeId, Json> spans;
  for (const Span& span : trace.spans) {
    const bool wanted = window_.nodes.empty() || std::ranges::count(window_.nodes, span.node) > 0;
    if (wanted) spans[span.node].push_back(span_json(trace, span));
  }
  for (auto& [node, of_node] : spans) {
    Json line;
    Json& resource = line["resource"]["attributes"];
    resource.push_back(attribute("service.name", service_name(run_.scenario(), node)));
    resource.push_back(attribute("service.instance.id", run_.scenario().node_names()(node)));
    Json& scope = line["scopeSpans"][0];
    scope["scope"]["name"] = "seedbed";
    scope["spans"] = std::move(of_node);
    held_.push_back(line.dump(-1, ' ', false, Json::error_handler_t::replace));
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
