// Writes what real programs print to their standard error, with simulated timestamps: to one file
// per node, to the terminal, or both. It can also print every message.
//
//   NodeLogs logs(run.world(), {.directory = "logs"});    // logs/n1.log, logs/n2.log, ...
//   run.observers().add(logs);
//   run.to_end();
//   logs.close();
#pragma once

#include <deque>
#include <functional>
#include <string>

#include "sim/world/world.h"
#include "tools/cli/text/output_file.h"

namespace seedbed::cli {

/// Shows the events that are due at the present time to `see`, without letting them take effect.
void peek_at_due_events(World world,
                        const std::function<void(const Event&, const PayloadHeader*)>& see);

struct LogOptions {
  std::string directory = {};  // Empty for no files.
  // These are printed on stderr.
  bool errors = false;
  bool sent = false;
  bool received = false;

  bool any() const { return !directory.empty() || errors || sent || received; }
};

class NodeLogs : public Observer {
 public:
  /// Creates the directory and the files. Throws as fail_to_write does.
  NodeLogs(const World& world, LogOptions options);
  /// Adds the queued lines if an exception ended the run, as when a server cannot start.
  ~NodeLogs() override;
  NodeLogs(const NodeLogs&) = delete;
  NodeLogs& operator=(const NodeLogs&) = delete;

  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override;
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;

  /// Adds the lines that were still queued when the run stopped, such as the reason for a crash.
  /// Throws LostResult if anything could not be written.
  void close();

 private:
  void log_queued_lines();
  void log_if_said(Time now, NodeId node, const PayloadHeader* payload);
  void print_message(Time now, std::string_view verb, NodeId from, NodeId to,
                     const PayloadHeader& message) const;

  const World& world_;
  LogOptions options_;
  std::deque<OutputFile> files_;  // One per server and adapter, or none.
  bool is_closed_ = false;
};

}  // namespace seedbed::cli
