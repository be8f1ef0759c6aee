// A TCP socket as a program sees it. Its states, errors and poll events are those of Linux.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/programs/tracer/net/socket.h"
#include "sim/programs/tracer/net/tcp_connection.h"
#include "sim/programs/tracer/net/tls.h"

namespace seedbed::tracer {

class TcpSocket final : public Socket {
 public:
  TcpSocket(Network& network, int domain) : Socket(network, domain, SOCK_STREAM) {}

  os::Events events() override;
  /// Returns EINPROGRESS, and for later calls EALREADY until it can return the outcome.
  int connect(Endpoint to) override;
  void disconnect() override;
  int shutdown(int how) override;
  void release() override;
  bool has_peer() const override { return state_ == State::kOpen; }
  bool is_listening() const override { return state_ == State::kListening; }
  std::size_t unread() const override { return received().size(); }

  void on_option_changed() override;

  bool is_connecting() const { return state_ == State::kConnecting; }
  /// The state as TCP_INFO reports it.
  int linux_state() const;
  bool is_in_time_wait() const { return state_ == State::kClosed && connection_.has_value(); }
  /// The number of connections that await `accept`.
  std::size_t unaccepted() const { return waiting_.size(); }
  /// Returns the outcome of a `connect` that was in progress.
  int finish_connect();
  int listen(int backlog);
  /// Returns null if no connection is waiting.
  std::shared_ptr<TcpSocket> accept();

  /// Returns the error of a send, or EAGAIN if it has to wait.
  int send_error();
  /// The number of bytes that the send buffer accepts.
  std::size_t room() const;
  std::size_t unacknowledged() const { return connection_ ? connection_->queued() : 0; }
  void send(std::string_view bytes);

  std::string_view received() const { return std::string_view(received_).substr(received_from_); }
  void consume(std::size_t bytes);
  /// Whether no more bytes will arrive.
  bool is_at_end() const { return shut_for_reading_ || state_ == State::kClosed; }
  /// With nothing to read, returns the error, 0 at the end of the stream, or EAGAIN.
  int receive_error();
  bool was_closed_by_peer() const { return got_close_; }

  // --- For the network.

  /// Handles a request to connect to this listener.
  void on_request(const ip::Segment& syn);
  /// Returns false if the segment belongs to another connection.
  bool receive(const ip::Segment& segment);
  void expire();
  /// Sends what is due, and returns the time of the next timer.
  os::Nanoseconds flush();
  bool is_local() const;

 private:
  enum class State : std::uint8_t { kClosed, kListening, kConnecting, kOpen };
  /// What `connect` has last reported, which may lag behind the state.
  enum class Attempt : std::uint8_t { kNone, kPending, kSucceeded, kAbandoned };

  bool is_writable() const;
  std::size_t send_capacity() const;
  void on_reset();
  void end(int error);
  void drop_connection();
  void note_change();
  /// Takes what the program sends to a stub.
  std::string plain_text_of(std::string_view bytes);

  State state_ = State::kClosed;
  Attempt attempt_ = Attempt::kNone;
  std::optional<TcpConnection> connection_;  // It outlives kOpen during TIME_WAIT.
  std::unique_ptr<TlsSession> tls_;
  std::string last_sent_;  // The last few bytes to a stub, until TLS begins.
  std::string received_;
  std::size_t received_from_ = 0;
  bool got_close_ = false, sent_close_ = false;
  bool lacks_room_ = false;  // A writer has found it full, and needs a wake-up.
  bool is_released_ = false;
  std::size_t backlog_ = 0;
  std::deque<std::shared_ptr<TcpSocket>> waiting_;  // The connections that await `accept`.
};

}  // namespace seedbed::tracer
