// /proc/net: the interfaces and routes. Counters of traffic are 0.
#include <fmt/format.h>
#include <netinet/in.h>

#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

namespace {

std::string device_table(const Network& network) {
  std::string text =
      "Inter-|   Receive                                                |  Transmit\n"
      " face |bytes    packets errs drop fifo frame compressed multicast|"
      "bytes    packets errs drop fifo colls carrier compressed\n";
  for (const Interface& interface : network.interfaces()) {
    text += fmt::format("{:>6}:", interface.name);
    for (const int width : {7, 7, 4, 4, 4, 5, 10, 9, 8, 7, 4, 4, 4, 5, 7, 10}) {
      text += fmt::format(" {:{}}", 0, width);
    }
    text += "\n";
  }
  return text;
}

std::string route_table(const Network& network) {
  constexpr int kUp = 1, kGateway = 2;
  std::string text;
  const auto add = [&](const std::string& line) { text += fmt::format("{:127}\n", line); };
  add("Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT");
  for (const Interface& interface : network.interfaces()) {
    const auto route = [&](std::uint32_t to, std::uint32_t gateway, int flags, std::uint32_t mask) {
      add(fmt::format("{}\t{:08X}\t{:08X}\t{:04X}\t0\t0\t0\t{:08X}\t0\t0\t0", interface.name,
                      htonl(to), htonl(gateway), flags, htonl(mask)));
    };
    if (interface.is_loopback()) continue;
    route(0, interface.gateway(), kUp | kGateway, 0);
    route(interface.network(), 0, kUp, interface.netmask());
  }
  return text;
}

/// Returns a line of names and a line of zeros.
std::string counter_lines(const char* group, const std::string& names) {
  std::string text = fmt::format("{0}: {1}\n{0}:", group, names);
  for (std::size_t left = words_of(names).size(); left > 0; --left) text += " 0";
  return text + "\n";
}

std::string protocol_counters() {
  return counter_lines("Ip", "InReceives InDiscards InDelivers OutRequests OutDiscards") +
         counter_lines("Tcp",
                       "ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs "
                       "RetransSegs InErrs OutRsts") +
         counter_lines("Udp", "InDatagrams NoPorts InErrors OutDatagrams");
}

std::string extended_counters() {
  return counter_lines("TcpExt", "ListenOverflows ListenDrops TCPTimeouts") +
         counter_lines("IpExt", "InOctets OutOctets");
}

}  // namespace

Entries network_entries(const Task& task) {
  const Network& network = task.machine().network();
  Entries entries = socket_entries(task);
  entries.insert(
      entries.end(),
      {file("dev", [&network] { return device_table(network); }),
       file("route", [&network] { return route_table(network); }), file("snmp", protocol_counters),
       file("netstat", extended_counters),
       value("if_inet6", "00000000000000000000000000000001 01 80 10 80       lo"),
       value("ipv6_route", fmt::format("{1:032} 80 {0:032} 00 {0:032} {0:08} {1:08} {0:08} "
                                       "80200001       lo",
                                       0, 1)),
       value("arp",
             "IP address       HW type     Flags       HW address            Mask     Device")});
  return entries;
}

}  // namespace seedbed::tracer::proc
