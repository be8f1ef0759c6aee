// The options of TCP and UDP sockets. An accepted socket inherits those of its listener.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/programs/os/nanoseconds.h"

namespace seedbed::tracer {

/// The defaults are Linux's. syscalls/socket_options.cpp lists the options and their units.
struct SocketOptions {
  int reuse_address = 0, reuse_port = 0, v6_only = 0;
  int send_buffer = 0, receive_buffer = 0;  // 0 lets them grow as needed.
  int receive_low_water = 1;
  int keepalive = 0, keepalive_idle = 7'200, keepalive_interval = 75, keepalive_count = 9;
  int user_timeout = 0, syn_retries = 6;
  int packet_info = 0, packet_info6 = 0, segment_size = 0;
  int timestamp = 0, timestamp_ns = 0;
  int ttl = 64, tos = 0, reports_ttl = 0, reports_tos = 0;  // For IPv4.
  int hop_limit = 64, traffic_class = 0, reports_hop_limit = 0, reports_traffic_class = 0;
  linger lingering = {};
  os::Nanoseconds send_timeout = os::kNever, receive_timeout = os::kNever;
  /// The values of the options that change nothing in a simulation, by level and name.
  std::map<std::pair<int, int>, std::string> stored;
};

}  // namespace seedbed::tracer
