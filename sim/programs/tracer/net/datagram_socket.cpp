#include "sim/programs/tracer/net/datagram_socket.h"

#include <bit>

#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

namespace {

/// Linux allocates a power of two for the bytes and their headers, and a descriptor.
std::size_t memory_of(const ip::Datagram& datagram) {
  constexpr std::size_t kHeaders = 384, kDescriptor = 256, kLargestRounded = 16'384;
  const std::size_t size = datagram.bytes.size() + kHeaders;
  return (size <= kLargestRounded ? std::bit_ceil(size) : size) + kDescriptor;
}

}  // namespace

os::Events DatagramSocket::events() {
  os::Events events = os::kWritable | POLLWRBAND;
  if (error_ != 0) events |= POLLERR;
  if (!queue_.empty()) events |= os::kReadable;
  if (shut_for_reading_) events |= os::kReadable | POLLRDHUP;
  if (shut_for_reading_ && shut_for_writing_) events |= POLLHUP;
  return events;
}

int DatagramSocket::connect(Endpoint to) {
  if (const int error = prepare_to_send()) return error;
  local = source_for(to);
  peer = to;
  is_connected_ = true;
  return 0;
}

void DatagramSocket::disconnect() {
  is_connected_ = false;
  peer = {};
  unbind_automatic();
  if (!has_chosen_ip_) local.address = wildcard();
  if (!has_chosen_port_) local.port = 0;
}

int DatagramSocket::shutdown(int how) {
  note_shutdown(how);
  return is_connected_ ? 0 : ENOTCONN;
}

void DatagramSocket::release() { network_.ports().unbind(*this); }

int DatagramSocket::send(ip::Datagram datagram, bool has_more, std::size_t segment_size) {
  if (corked_.size() + datagram.bytes.size() > kLargestDatagram) return corked_.clear(), EMSGSIZE;
  if (error_ != 0) return take_error();
  if (shut_for_writing_) return EPIPE;
  corked_ += datagram.bytes;
  if (has_more) return 0;
  const std::string whole = std::exchange(corked_, {});
  const std::size_t step = segment_size != 0 ? segment_size : kLargestDatagram;
  datagram.from = source_for(datagram.to);
  datagram.kind = is_connected_ ? ip::Datagram::Kind::kConnected : ip::Datagram::Kind::kPlain;
  for (std::size_t at = 0; at == 0 || at < whole.size(); at += step) {
    datagram.bytes = whole.substr(at, step);
    network_.post(datagram);
  }
  return 0;
}

void DatagramSocket::pop() {
  memory_ -= memory_of(queue_.front());
  queue_.pop_front();
}

void DatagramSocket::receive(ip::Datagram datagram) {
  const int limit = options.receive_buffer != 0 ? options.receive_buffer : kDefaultBuffer;
  if (memory_ > static_cast<std::size_t>(limit)) return;
  memory_ += memory_of(datagram);
  queue_.push_back({std::move(datagram), network_.now()});
  wake_readers();
}

void DatagramSocket::on_refusal() {
  if (!is_connected_) return;
  error_ = ECONNREFUSED;
  wake_all();
}

}  // namespace seedbed::tracer
