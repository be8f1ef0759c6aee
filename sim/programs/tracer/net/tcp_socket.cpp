#include "sim/programs/tracer/net/tcp_socket.h"

#include <netinet/tcp.h>

#include <algorithm>
#include <cerrno>

#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

// --- State

os::Events TcpSocket::events() {
  if (is_listening()) return waiting_.empty() ? 0 : os::kReadable;
  os::Events events = error_ != 0 ? POLLERR : 0;
  if ((shut_for_reading_ && shut_for_writing_) || state_ == State::kClosed) events |= POLLHUP;
  if (shut_for_reading_) events |= os::kReadable | POLLRDHUP;
  if (is_connecting()) return events;
  auto enough = static_cast<std::size_t>(options.receive_low_water);
  if (connection_) enough = std::min(enough, connection_->window_size());
  if (unread() >= enough) events |= os::kReadable;
  if (shut_for_writing_ || is_writable()) events |= os::kWritable;
  else lacks_room_ = true;
  return events;
}

int TcpSocket::linux_state() const {
  switch (state_) {
    case State::kClosed: return TCP_CLOSE;
    case State::kListening: return TCP_LISTEN;
    case State::kConnecting: return TCP_SYN_SENT;
    case State::kOpen: break;
  }
  if (!sent_close_) return got_close_ ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
  return got_close_ ? TCP_LAST_ACK : unacknowledged() != 0 ? TCP_FIN_WAIT1 : TCP_FIN_WAIT2;
}

bool TcpSocket::is_local() const { return network_.is_own(peer.address); }

void TcpSocket::note_change() {
  if (connection_) network_.schedule_flush(std::static_pointer_cast<TcpSocket>(shared_from_this()));
}

/// The option may concern a timer, or make the socket readable or writable.
void TcpSocket::on_option_changed() {
  if (lacks_room_ && is_writable()) lacks_room_ = false, wake_writers();
  note_change();
}

// --- Opening

int TcpSocket::connect(Endpoint to) {
  if (attempt_ == Attempt::kAbandoned) return EINVAL;
  if (attempt_ == Attempt::kPending) return finish_connect();
  if (attempt_ == Attempt::kSucceeded || state_ != State::kClosed) return EISCONN;
  if (bind_any_port() != 0) return EADDRNOTAVAIL;
  local = source_for(to);
  peer = to;
  error_ = 0;
  state_ = State::kConnecting;
  attempt_ = Attempt::kPending;
  constexpr std::uint16_t kMailOverTls = 465;  // The greeting must wait for the handshake.
  const bool awaits_tls = to.port == kMailOverTls && network_.provides_tls(to.address);
  tls_ = awaits_tls ? network_.accept_tls(to.address) : nullptr;
  last_sent_.clear();
  connection_.emplace(network_, options, local, peer);
  network_.add_connection(connection_->header(), *this);
  note_change();
  return EINPROGRESS;
}

int TcpSocket::finish_connect() {
  if (is_connecting()) return EALREADY;
  if (state_ == State::kOpen) return attempt_ = Attempt::kSucceeded, 0;
  const int error = take_error();
  disconnect();
  return error != 0 ? error : ECONNABORTED;
}

int TcpSocket::listen(int backlog) {
  constexpr std::size_t kLargestBacklog = 4096;  // net.core.somaxconn
  if (attempt_ != Attempt::kNone) return EINVAL;
  backlog_ = std::min<std::size_t>(static_cast<unsigned>(backlog), kLargestBacklog);
  if (is_listening()) return 0;
  if (const int error = bind_any_port()) return error;
  if (network_.ports().has_conflict(*this, local)) return EADDRINUSE;
  state_ = State::kListening;
  return 0;
}

/// With a full backlog it ignores the request, so the peer repeats that later.
void TcpSocket::on_request(const ip::Segment& syn) {
  if (waiting_.size() > backlog_) return;
  const auto accepted = std::make_shared<TcpSocket>(network_, family);
  accepted->options = options;
  accepted->local = syn.to, accepted->peer = syn.from;
  accepted->state_ = State::kOpen;
  accepted->attempt_ = Attempt::kSucceeded;
  accepted->is_bound_ = true;
  accepted->has_chosen_ip_ = has_chosen_ip_;
  network_.ports().add(*accepted);
  accepted->connection_.emplace(network_, accepted->options, syn);
  network_.add_connection(accepted->connection_->header(), *accepted);
  accepted->note_change();
  waiting_.push_back(accepted);
  wake_readers();
}

std::shared_ptr<TcpSocket> TcpSocket::accept() {
  if (waiting_.empty()) return nullptr;
  std::shared_ptr<TcpSocket> accepted = std::move(waiting_.front());
  waiting_.pop_front();
  accepted->is_accepted = true;
  accepted->has_passing_port = !has_chosen_port_;
  return accepted;
}

// --- Sending

/// A quarter of the buffer is for Linux's overhead.
std::size_t TcpSocket::send_capacity() const {
  constexpr int kLargestBuffer = 4 << 20;  // net.ipv4.tcp_wmem
  return static_cast<std::size_t>(options.send_buffer != 0 ? options.send_buffer : kLargestBuffer) /
         4 * 3;
}

std::size_t TcpSocket::room() const {
  return send_capacity() - std::min(send_capacity(), unacknowledged());
}

bool TcpSocket::is_writable() const { return room() != 0 && room() >= unacknowledged() / 2; }

int TcpSocket::send_error() {
  if (error_ != 0) return take_error();
  if (is_connecting()) return EAGAIN;
  if (state_ != State::kOpen || shut_for_writing_) return EPIPE;
  lacks_room_ |= room() == 0;
  return room() == 0 ? EAGAIN : 0;
}

void TcpSocket::send(std::string_view bytes) {
  if (!connection_ || sent_close_) return;
  if (network_.provides_tls(peer.address)) connection_->write(plain_text_of(bytes));
  else connection_->write(bytes);
  if (tls_ && tls_->has_ended()) connection_->close();
  lacks_room_ |= room() == 0;
  note_change();
}

// --- Receiving

void TcpSocket::consume(std::size_t bytes) {
  received_from_ += bytes;
  if (received_from_ * 2 >= received_.size()) received_.erase(0, std::exchange(received_from_, 0));
  if (connection_) connection_->consume(bytes);
  note_change();
}

int TcpSocket::receive_error() {
  if (is_listening()) return ENOTCONN;
  if (got_close_) return 0;
  if (error_ != 0) return take_error();
  if (shut_for_reading_) return 0;
  return state_ == State::kClosed ? ENOTCONN : EAGAIN;
}

bool TcpSocket::receive(const ip::Segment& segment) {
  if (!connection_->matches(segment)) return false;
  TcpConnection::Arrival arrival = connection_->receive(segment);
  if (tls_) arrival.bytes = tls_->encrypt(arrival.bytes, arrival.is_closed && !shut_for_reading_);
  note_change();
  if (arrival.is_accepted) state_ = State::kOpen, wake_all();
  if (!arrival.bytes.empty()) {
    // No program will ever read them, which the peer must learn.
    if (shut_for_reading_ && sent_close_) return connection_->reset(), on_reset(), true;
    received_ += arrival.bytes;
    if ((events() & POLLIN) != 0) wake_readers();
  }
  if (arrival.is_closed) got_close_ = shut_for_reading_ = true, wake_all();
  if (arrival.is_reset) return on_reset(), true;
  if (lacks_room_ && is_writable()) lacks_room_ = false, wake_writers();
  if (is_released_ && unacknowledged() == 0) wake_all();  // `close` may be lingering.
  if (connection_->is_closed() && state_ == State::kOpen) {
    if (!connection_->needs_time_wait()) return end(0), true;
    state_ = State::kClosed;
    wake_all();
  }
  return true;
}

// --- Timers

os::Nanoseconds TcpSocket::flush() {
  if (!connection_) return os::kNever;
  connection_->flush();
  return connection_->deadline();
}

void TcpSocket::expire() {
  if (!connection_) return;
  switch (connection_->expire()) {
    case TcpConnection::Expiry::kNothing: return note_change();
    case TcpConnection::Expiry::kTimedOut: return end(ETIMEDOUT);
    case TcpConnection::Expiry::kFinished: return drop_connection();
  }
}

// --- Closing

int TcpSocket::shutdown(int how) {
  if (attempt_ == Attempt::kPending) {
    attempt_ = state_ == State::kOpen ? Attempt::kSucceeded : Attempt::kAbandoned;
  }
  if (is_listening() && how == SHUT_WR) return 0;
  if (is_listening() || is_connecting()) return disconnect(), 0;
  note_shutdown(how);
  if (state_ == State::kClosed) return ENOTCONN;
  if (how != SHUT_RD) connection_->close(), sent_close_ = true;
  note_change();
  return 0;
}

void TcpSocket::disconnect() {
  for (const std::shared_ptr<TcpSocket>& abandoned : std::exchange(waiting_, {})) {
    abandoned->disconnect();
    abandoned->release();
  }
  if (state_ == State::kOpen) connection_->reset();
  if (state_ == State::kOpen || is_connecting()) error_ = ECONNRESET;
  state_ = State::kClosed;
  attempt_ = Attempt::kNone;
  drop_connection();
  if (!has_chosen_ip_) local.address = wildcard();
  peer = {};
  received_.clear();
  received_from_ = 0;
  shut_for_reading_ = shut_for_writing_ = got_close_ = sent_close_ = false;
  wake_all();
}

void TcpSocket::release() {
  is_released_ = true;
  const bool aborts =
      unread() != 0 || (options.lingering.l_onoff != 0 && options.lingering.l_linger == 0);
  if (state_ == State::kClosed && connection_) return;  // It is in TIME_WAIT.
  if (state_ != State::kOpen || aborts) return disconnect();
  shut_for_reading_ = shut_for_writing_ = sent_close_ = true;
  connection_->orphan();
  note_change();
}

void TcpSocket::on_reset() {
  if (state_ == State::kClosed) return drop_connection();
  end(is_connecting() ? ECONNREFUSED : got_close_ && !sent_close_ ? EPIPE : ECONNRESET);
}

void TcpSocket::end(int error) {
  error_ = error;
  state_ = State::kClosed;
  shut_for_reading_ = shut_for_writing_ = true;
  drop_connection();
  wake_all();
}

/// The caller must hold a reference to the socket, which the network may be about to forget.
void TcpSocket::drop_connection() {
  if (connection_) network_.remove_connection(connection_->header(), *this);
  connection_.reset();
  has_chosen_port_ &= !is_released_;
  unbind_automatic();
}

}  // namespace seedbed::tracer
