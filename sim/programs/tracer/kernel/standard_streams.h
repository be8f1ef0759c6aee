// The pipes behind a traced program's standard input and output.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

class StandardStreams {
 public:
  StandardStreams();

  /// The program's ends of the pipes. The tracer keeps stdin's read end open to avoid SIGPIPE.
  int program_input() const { return *program_input_; }
  os::Descriptor take_program_output() { return std::move(program_output_); }
  std::uint64_t output_inode() const { return output_inode_; }

  void queue_input(std::string_view bytes) { pending_input_ += bytes; }
  /// Moves queued bytes into the pipe, and returns whether any fitted.
  bool refill_input();
  /// Empties the output pipe, and returns the number of bytes that it held.
  std::size_t drain_output();
  std::size_t output_size() const { return output_text_.size(); }
  std::string take_output() { return std::exchange(output_text_, {}); }

 private:
  os::Descriptor input_, program_input_, output_, program_output_;
  std::uint64_t output_inode_ = 0;
  std::string pending_input_, output_text_;
};

}  // namespace seedbed::tracer
