// TCP connections with a deadline, and the HTTP/1.1 messages on them. Errors are exceptions.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace seedbed::http {

using Clock = std::chrono::steady_clock;

inline constexpr std::size_t kLongestBody = 64 << 20;

struct Request {
  std::string method, target, idempotency_key, content_encoding, body;
  bool keeps_alive = false;
};

struct Response {
  unsigned status = 0;
  std::string body;
};

class Connection {
 public:
  explicit Connection(int descriptor, Clock::time_point deadline = Clock::time_point::max())
      : descriptor_(descriptor), deadline_(deadline) {}
  /// Tries the host's addresses in turn, and calls `on_try` before each. One of IPv6 is given as 0.
  /// With `skips_silent`, each address but the last gets half of the remaining time.
  Connection(const std::string& host, const std::string& port, Clock::time_point deadline,
             const std::function<void(std::uint32_t address)>& on_try = {},
             bool skips_silent = false);
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection();

  void write(std::string_view bytes);
  /// Returns nothing if the peer has closed the connection instead.
  std::optional<Request> read_request();
  Response read_response(bool is_to_head);
  std::string read_all();

 private:
  bool is_ready_by(Clock::time_point deadline, short events) const;
  void await(short events) const;
  /// Returns false at the end of the stream.
  bool read_more();
  template <class Parser>
  bool parse(Parser& parser, bool only_head = false);

  int descriptor_ = -1;
  Clock::time_point deadline_;
  std::string unread_;
};

/// Returns a socket that listens on all addresses.
int listen_on(int port);

}  // namespace seedbed::http
