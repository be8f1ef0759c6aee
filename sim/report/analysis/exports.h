// Exports a window of a run in other tools' formats, incrementally while the run proceeds.
//
//   MessageLog log(run.world(), window);
//   run.observe(&log);
//   const auto out = format.make(run, log, [&](std::string_view text) { file << text; });
//   while (run.step()) out->keep_up();
//   out->finish();
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run.h"
#include "sim/trace/message_log.h"

namespace seedbed::host {

class Export {
 public:
  using Sink = std::function<void(std::string_view)>;

  Export(const Run& run, MessageLog& log, Sink sink)
      : run_(run), log_(log), sink_(std::move(sink)) {}
  virtual ~Export() = default;
  Export(const Export&) = delete;
  Export& operator=(const Export&) = delete;

  /// Call between events. Once the log has grown, writes its final entries and drops them.
  void keep_up();
  /// Writes the rest.
  void finish();
  /// Returns a warning about the finished output; usually empty.
  virtual std::string warning() const { return ""; }

 protected:
  /// The indices [begin, end) into the handlers or the messages of the log.
  struct Indices {
    std::size_t begin = 0, end = 0;
  };
  /// Each handler and message appears in exactly one piece, in order.
  virtual void write_piece(Indices handlers, Indices messages) = 0;
  virtual void write_end() {}

  const Run& run() const { return run_; }
  const MessageLog& log() const { return log_; }
  bool is_last_piece() const { return is_last_piece_; }
  void write(std::string_view text) const { sink_(text); }
  /// "n3", "c1".
  std::string name(NodeId node) const;
  /// Returns the faults that have taken effect in the window so far, by start time.
  std::vector<const FaultRecord*> faults() const;

 private:
  static constexpr std::size_t kPiece = 16'384;  // Handlers and messages per piece.

  void write_until(std::size_t messages_end);

  const Run& run_;
  MessageLog& log_;
  Sink sink_;
  std::uint64_t last_event_ = 0;  // The event of the last handler written.
  std::size_t messages_ = 0;      // Number of messages written.
  std::size_t most_in_log_ = kPiece;
  bool is_last_piece_ = false;
};

struct ExportFormat {
  std::string_view name;
  std::string_view about;
  std::unique_ptr<Export> (*make)(const Run& run, MessageLog& log, Export::Sink sink);
};

/// json, mermaid, perfetto, shiviz.
const std::vector<ExportFormat>& export_formats();

}  // namespace seedbed::host
