// Holds back the data of one stream of HTTP/2 in front of a server, while the other streams of the
// connection pass. The client could have sent that data later, so the server sees a legal order.
// Headers always pass, because their compression depends on their order.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace seedbed::tracer {

class StreamGate {
 public:
  /// Stream 0 releases what is held, at the next boundary between frames.
  void hold(std::uint32_t stream) { stream_ = stream; }

  /// Takes the next bytes of the connection, if there are any, and returns those that pass now.
  std::string pass(std::string bytes) {
    const std::size_t known = std::min(preface_.size(), bytes.size());
    is_http2_ = is_http2_ && bytes.starts_with(preface_.substr(0, known));
    if (!is_http2_) return bytes;
    preface_.remove_prefix(known);
    std::string passed = bytes.substr(0, known);
    for (std::string_view rest = std::string_view(bytes).substr(known);;) {
      if (left_ == 0 && stream_ == 0 && !is_in_headers_) passed += std::exchange(held_, "");
      if (rest.empty()) return passed;
      const std::string_view part = rest.substr(0, left_ > 0 ? left_ : kHead - head_.size());
      rest.remove_prefix(part.size());
      if (left_ > 0) (is_held_ ? held_ : passed) += part, left_ -= part.size();
      else if ((head_ += part).size() == kHead) begin_frame(passed);
    }
  }

 private:
  static constexpr std::size_t kHead = 9;

  std::uint32_t field(std::size_t from, std::size_t size) const {
    std::uint32_t number = 0;
    for (const char byte : head_.substr(from, size))
      number = number << 8 | static_cast<std::uint8_t>(byte);
    return number;
  }

  void begin_frame(std::string& passed) {
    constexpr std::uint32_t kHeaders = 1, kContinuation = 9, kEndsHeaders = 4;
    const bool has_headers = field(3, 1) == kHeaders || field(3, 1) == kContinuation;
    is_in_headers_ = has_headers && (field(4, 1) & kEndsHeaders) == 0;
    is_held_ = !has_headers && stream_ != 0 && field(5, 4) == stream_;
    left_ = field(0, 3);
    (is_held_ ? held_ : passed) += std::exchange(head_, "");
  }

  std::string_view preface_ = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";  // What is still to come of it.
  bool is_http2_ = true, is_held_ = false, is_in_headers_ = false;
  std::uint32_t stream_ = 0;
  std::size_t left_ = 0;  // The bytes of the present frame that have yet to arrive.
  std::string head_, held_;
};

}  // namespace seedbed::tracer
