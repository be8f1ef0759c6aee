#include "tools/cli/text/node_logs.h"

#include <fmt/format.h>

#include <filesystem>
#include <functional>
#include <utility>

#include "sim/base/text.h"
#include "sim/host/errors.h"
#include "sim/host/format.h"
#include "sim/interfaces/packets.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// The name of the timer that carries a line of a program's standard error.
constexpr std::string_view kSaid = "Said";

}  // namespace

void peek_at_due_events(World world,
                        const std::function<void(const Event&, const PayloadHeader*)>& see) {
  struct Abandoned {};
  struct Peek : Observer {
    const std::function<void(const Event&, const PayloadHeader*)>* see = nullptr;
    void on_event(std::uint64_t, Time, const Event& event, const PayloadHeader* payload,
                  std::uint64_t) override {
      (*see)(event, payload);
      throw Abandoned{};
    }
  } peek;
  peek.see = &see;
  world.observe(&peek);
  for (const Time now = world.now(); world.pending_events() > 0 && world.next_event_at() <= now;) {
    try {
      world.step();
    } catch (const Abandoned&) {
      continue;
    }
  }
}

NodeLogs::NodeLogs(const World& world, LogOptions options)
    : world_(world), options_(std::move(options)) {
  if (options_.directory.empty()) return;
  const std::filesystem::path directory = options_.directory;
  std::error_code failed;
  std::filesystem::create_directories(directory, failed);
  if (failed) {
    throw host::BadInput(
        fmt::format("--logs: {}: {}", host::shown(options_.directory), failed.message()));
  }
  // Only the clients of network servers run programs.
  const bool has_adapters = world.prototype(NodeId{1}).handles(kPayloadType<ip::Segment>);
  for (NodeId n{1}; n.value <= (has_adapters ? world.nodes() : world.servers()); ++n.value) {
    files_.emplace_back((directory / (world.names()(n) + ".log")).string(),
                        OutputFile::Flush::kEachLine);
  }
}

NodeLogs::~NodeLogs() {
  try {
    log_queued_lines();
  } catch (...) {
    return;  // The exception that ended the run is the one to report.
  }
}

void NodeLogs::on_send(const MessageKey& key, const PayloadHeader& message, const Fate&, bool) {
  if (options_.sent) print_message(key.sent, "send", key.from, key.to, message);
}

void NodeLogs::on_event(std::uint64_t, Time now, const Event& event, const PayloadHeader* payload,
                        std::uint64_t) {
  if (event.kind() != Event::Kind::kMessage) return log_if_said(now, event.node, payload);
  if (!options_.received || !world_.is_up(event.node)) return;
  if (world_.network().is_cut(event.from, event.node)) return;
  print_message(now, "recv", event.from, event.node, *payload);
}

void NodeLogs::log_queued_lines() {
  if (std::exchange(is_closed_, true) || !world_.names().of_programs) return;
  peek_at_due_events(world_, [this](const Event& event, const PayloadHeader* payload) {
    log_if_said(world_.now(), event.node, payload);
  });
}

void NodeLogs::close() {
  log_queued_lines();
  for (OutputFile& file : files_) file.close();
}

void NodeLogs::log_if_said(Time now, NodeId node, const PayloadHeader* payload) {
  if (payload == nullptr || payload->type->name != kSaid) return;
  std::string line;
  payload->type->text(payload->object(), line);
  line.erase(0, kSaid.size() + 1);
  if (node.value <= files_.size()) {
    files_[node.value - 1].write(fmt::format("{} {}\n", to_text(now), line));
  }
  if (!options_.errors) return;
  print_diagnostic("{} {} {}\n", to_text(now), world_.names()(node), host::shown(line));
}

void NodeLogs::print_message(Time now, std::string_view verb, NodeId from, NodeId to,
                             const PayloadHeader& message) const {
  std::string text;
  message.type->text(message.object(), text);
  const NodeNames& name = world_.names();
  print_diagnostic("{} {} {} -> {} {}\n", to_text(now), verb, name(from), name(to),
                   host::shown(name.rewritten_content(std::move(text))));
}

}  // namespace seedbed::cli
