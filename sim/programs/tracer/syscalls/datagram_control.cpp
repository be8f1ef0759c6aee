#include "sim/programs/tracer/syscalls/datagram_control.h"

#include <netinet/in.h>
#include <netinet/udp.h>

#include <algorithm>
#include <cstring>

#include "sim/programs/tracer/syscalls/ip_address.h"
#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

/// Reads a field of the IP header, which is given as one byte or as an int. -1 keeps it.
void read_header_field(const Task& task, const cmsghdr& header, UserPtr<cmsghdr> at,
                       std::uint8_t& field) {
  const bool is_byte = header.cmsg_level == SOL_IP && header.cmsg_len == CMSG_LEN(1);
  if (!is_byte && header.cmsg_len != CMSG_LEN(sizeof(int))) throw Errno{EINVAL};
  const int value = is_byte ? task.read(at.at<std::uint8_t>(sizeof header))
                            : task.read(at.at<int>(sizeof header));
  if (value < -1 || value > UINT8_MAX) throw Errno{EINVAL};
  if (value != -1) field = static_cast<std::uint8_t>(value);
}

template <class Data>
void add_control(const Task& task, Message& message, int level, int type, const Data& data) {
  std::size_t& used = message.received.control_size;
  const std::size_t room = message.control_size - used;
  if (room < CMSG_LEN(sizeof data)) message.received.flags |= MSG_CTRUNC;
  if (room < sizeof(cmsghdr)) return;
  const cmsghdr header = {std::min(room, CMSG_LEN(sizeof data)), level, type};
  task.copy_to(message.control.address + used, (bytes_of(header) + bytes_of(data)).data(),
               header.cmsg_len);
  used += std::min(room, CMSG_SPACE(sizeof data));
}

void add_timestamp(const Task& task, const Socket& socket, os::Nanoseconds arrival,
                   Message& message) {
  const os::Nanoseconds time = task.clocks().wall() - (task.machine().network().now() - arrival);
  if (socket.options.timestamp_ns != 0) {
    add_control(task, message, SOL_SOCKET, SCM_TIMESTAMPNS, os::to_timespec(time));
  } else if (socket.options.timestamp != 0) {
    add_control(task, message, SOL_SOCKET, SCM_TIMESTAMP, os::to_timeval(time));
  }
}

void add_packet_info(const Task& task, const Socket& socket, Endpoint to, Message& message) {
  if (socket.options.packet_info6 != 0) {
    in6_pktinfo info = {{}, kLoopbackIndex};
    std::memcpy(&info.ipi6_addr, &name_for(socket, to)[offsetof(sockaddr_in6, sin6_addr)],
                sizeof info.ipi6_addr);
    add_control(task, message, IPPROTO_IPV6, IPV6_PKTINFO, info);
  }
  if (socket.options.packet_info != 0 && to.address != kLocalhost6) {
    const in_addr address = {htonl(to.address)};
    const int index = is_loopback(to.address) ? kLoopbackIndex : kEthernetIndex;
    add_control(task, message, IPPROTO_IP, IP_PKTINFO, in_pktinfo{index, address, address});
  }
}

}  // namespace

std::size_t apply_datagram_control(const Task& task, const Socket& socket, const Message& message,
                                   ip::Datagram& datagram) {
  const SocketOptions& options = socket.options;
  const bool is_ip6 = datagram.to.address == kLocalhost6;
  datagram.hop_limit = static_cast<std::uint8_t>(is_ip6 ? options.hop_limit : options.ttl);
  datagram.traffic_class = static_cast<std::uint8_t>(is_ip6 ? options.traffic_class : options.tos);
  auto segment_size = static_cast<std::size_t>(options.segment_size);
  for (std::size_t offset = 0; offset + sizeof(cmsghdr) <= message.control_size;) {
    const auto at = message.control.at<cmsghdr>(offset);
    const cmsghdr header = task.read(at);
    if (header.cmsg_len < sizeof header || header.cmsg_len > message.control_size - offset)
      throw Errno{EINVAL};
    if (header.cmsg_level == SOL_UDP && header.cmsg_type == UDP_SEGMENT) {
      segment_size = task.read(at.at<std::uint16_t>(sizeof header));
    } else if (header.cmsg_level == (is_ip6 ? SOL_IPV6 : SOL_IP)) {
      if (header.cmsg_type == (is_ip6 ? IPV6_HOPLIMIT : IP_TTL))
        read_header_field(task, header, at, datagram.hop_limit);
      if (header.cmsg_type == (is_ip6 ? IPV6_TCLASS : IP_TOS))
        read_header_field(task, header, at, datagram.traffic_class);
    }
    offset += CMSG_ALIGN(header.cmsg_len);
  }
  return segment_size;
}

void write_datagram_control(const Task& task, const Socket& socket,
                            const DatagramSocket::Arrival& datagram, Message& message) {
  add_timestamp(task, socket, datagram.at, message);
  add_packet_info(task, socket, datagram.to, message);
  const SocketOptions& options = socket.options;
  const int hops = datagram.hop_limit, traffic_class = datagram.traffic_class;
  if (datagram.to.address == kLocalhost6) {
    if (options.reports_hop_limit != 0) add_control(task, message, SOL_IPV6, IPV6_HOPLIMIT, hops);
    if (options.reports_traffic_class != 0)
      add_control(task, message, SOL_IPV6, IPV6_TCLASS, traffic_class);
  } else {
    if (options.reports_ttl != 0) add_control(task, message, SOL_IP, IP_TTL, hops);
    if (options.reports_tos != 0)
      add_control(task, message, SOL_IP, IP_TOS, datagram.traffic_class);
  }
}

}  // namespace seedbed::tracer
