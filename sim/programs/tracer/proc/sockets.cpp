// The tables of sockets in /proc/net. `ss` reads them when it gets no netlink socket.
#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "sim/programs/tracer/proc/contents.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer::proc {

namespace {

struct SocketRow {
  const Socket* socket = nullptr;
  int state = TCP_CLOSE;
  std::size_t unsent = 0, unread = 0;
};

/// Like Linux, this lists listeners first, and omits TCP sockets that are only bound.
std::vector<SocketRow> rows_of(Network& network, int type, int family) {
  std::vector<SocketRow> rows;
  for (const Socket* const socket : network.ports().all(type)) {
    if (socket->family != family) continue;
    const auto* const tcp = dynamic_cast<const TcpSocket*>(socket);
    if (tcp == nullptr) {
      rows.push_back(
          {socket, socket->has_peer() ? TCP_ESTABLISHED : TCP_CLOSE, 0, socket->unread()});
    } else if (tcp->is_in_time_wait()) {
      rows.push_back({socket, TCP_TIME_WAIT});
    } else if (tcp->linux_state() != TCP_CLOSE) {
      rows.push_back({socket, tcp->linux_state(), tcp->unacknowledged(),
                      tcp->is_listening() ? tcp->unaccepted() : tcp->unread()});
    }
  }
  std::stable_partition(rows.begin(), rows.end(),
                        [](const SocketRow& row) { return row.state == TCP_LISTEN; });
  return rows;
}

/// The kernel prints each four bytes of an address as a little-endian number.
std::string endpoint_text(Endpoint at, int family) {
  const bool is_ip4 = !is_wildcard(at.address) && at.address != kLocalhost6;
  const std::uint32_t last = htonl(is_ip4 ? at.address : at.address == kLocalhost6 ? 1 : 0);
  const std::string start =
      family == AF_INET ? "" : fmt::format("{:016}{:08X}", 0, is_ip4 ? 0xffff0000 : 0);
  return fmt::format("{}{:08X}:{:04X}", start, last, at.port);
}

std::string table_heading(int type, int family) {
  return fmt::format("{}  sl  {} st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode{}",
                     type == SOCK_DGRAM && family == AF_INET ? " " : "",
                     family == AF_INET
                         ? "local_address rem_address  "
                         : "local_address                         remote_address                "
                           "       ",
                     type == SOCK_STREAM ? "" : " ref pointer drops");
}

std::string ip_table(Machine& machine, int type, int family) {
  const int width = family == AF_INET6 ? 0 : type == SOCK_STREAM ? 149 : 127;
  std::string text = fmt::format("{:{}}\n", table_heading(type, family), width);
  int index = 0;
  for (const SocketRow& row : rows_of(machine.network(), type, family)) {
    const bool is_waiting = row.state == TCP_TIME_WAIT;
    const std::uint64_t real =
        is_waiting ? 0 : machine.network().placeholders().inode_of(*row.socket);
    const char* const details = type == SOCK_DGRAM        ? " 0"
                                : is_waiting              ? ""
                                : row.state == TCP_LISTEN ? " 100 0 0 10 0"
                                                          : " 20 4 0 10 -1";
    const std::string line = fmt::format(
        "{:{}}: {} {} {:02X} {:08X}:{:08X} 00:00000000 00000000 {:5} {:8} {} 1 {:016}{}", index++,
        type == SOCK_STREAM ? 4 : 5, endpoint_text(row.socket->local, family),
        endpoint_text(row.socket->peer, family), row.state, row.unsent, row.unread,
        is_waiting ? 0 : kUser, 0, real == 0 ? 0 : machine.stream(real).number, 0, details);
    text += fmt::format("{:{}}\n", line, width);
  }
  return text;
}

/// Returns the real inodes of the AF_UNIX sockets that programs have open.
std::vector<std::uint64_t> local_sockets(const Task& task) {
  const Placeholders& placeholders = task.machine().network().placeholders();
  std::vector<std::uint64_t> inodes;
  for (const auto& [number, traced] : task.kernel.processes()) {
    const std::optional<Process> process = find_process(task, task.kernel.visible_id(number));
    if (!process) continue;
    for (const int descriptor : descriptors_of(*process)) {
      const std::string target = link_of(process->real_thread, descriptor);
      if (!target.starts_with("socket:[")) continue;
      const std::uint64_t inode = std::stoull(target.substr(target.find('[') + 1));
      if (placeholders.find(inode) || std::count(inodes.begin(), inodes.end(), inode) != 0)
        continue;
      inodes.push_back(inode);
    }
  }
  return inodes;
}

/// Returns the words of the kernel's lines for these sockets. It can skip lines while other
/// processes of the host close sockets, so this reads the table until it has all.
std::map<std::uint64_t, std::vector<std::string>> kernel_rows(
    const Task& task, const std::vector<std::uint64_t>& inodes) {
  constexpr int kMostAttempts = 16;
  constexpr std::size_t kInode = 6;
  std::map<std::uint64_t, std::vector<std::string>> rows;
  for (int attempt = 0; attempt < kMostAttempts && rows.size() < inodes.size(); ++attempt) {
    std::istringstream lines(read_kernel_file(fmt::format("/proc/{}/net/unix", task.id())));
    for (std::string line; std::getline(lines, line);) {
      std::vector<std::string> words = words_of(line);
      if (words.size() <= kInode) continue;
      const std::uint64_t inode = std::strtoull(words[kInode].c_str(), nullptr, 10);
      if (std::count(inodes.begin(), inodes.end(), inode) == 0) continue;
      words.resize(kInode + 1);
      const std::size_t path = line.find(" /");
      words.push_back(path == line.npos ? "" : line.substr(path + 1));
      rows[inode] = std::move(words);
    }
  }
  return rows;
}

std::string local_table(const Task& task) {
  Machine& machine = task.machine();
  const std::vector<std::uint64_t> inodes = local_sockets(task);
  const auto rows = kernel_rows(task, inodes);
  std::string text = "Num       RefCount Protocol Flags    Type St Inode Path\n";
  for (const std::uint64_t inode : inodes) {
    const auto row = rows.find(inode);
    if (row == rows.end()) continue;
    const std::vector<std::string>& words = row->second;
    const auto bound = machine.socket_names.find(words.back());
    std::string name = bound == machine.socket_names.end() ? "" : " " + bound->second.given;
    std::replace(name.begin(), name.end(), '\0', '@');
    text += fmt::format("{:016}: {:08} {:08} {} {} {} {:5}{}\n", 0, words[5] == "03" ? 3 : 2, 0,
                        words[3], words[4], words[5], machine.stream(inode).number, name);
  }
  return text;
}

std::string socket_counts(const Task& task, int family) {
  Network& network = task.machine().network();
  const auto used = [&](int type, int of) {
    return std::ranges::count_if(rows_of(network, type, of),
                                 [](const SocketRow& row) { return row.state != TCP_TIME_WAIT; });
  };
  if (family == AF_INET6) {
    return fmt::format("TCP6: inuse {}\nUDP6: inuse {}\nRAW6: inuse 0\nFRAG6: inuse 0 memory 0\n",
                       used(SOCK_STREAM, family), used(SOCK_DGRAM, family));
  }
  const std::int64_t streams = used(SOCK_STREAM, AF_INET) + used(SOCK_STREAM, AF_INET6);
  const std::int64_t waiting = std::ssize(rows_of(network, SOCK_STREAM, AF_INET)) +
                               std::ssize(rows_of(network, SOCK_STREAM, AF_INET6)) - streams;
  return fmt::format(
      "sockets: used {}\nTCP: inuse {} orphan 0 tw {} alloc {} mem 0\nUDP: inuse {} mem 0\n"
      "RAW: inuse 0\nFRAG: inuse 0 memory 0\n",
      streams + std::ssize(network.ports().all(SOCK_DGRAM)) + std::ssize(local_sockets(task)),
      used(SOCK_STREAM, family), waiting, streams, used(SOCK_DGRAM, family));
}

}  // namespace

Entries socket_entries(const Task& task) {
  const auto table = [&task](const char* name, int type, int family) {
    return file(name, [&task, type, family] { return ip_table(task.machine(), type, family); });
  };
  return {table("tcp", SOCK_STREAM, AF_INET), table("tcp6", SOCK_STREAM, AF_INET6),
          table("udp", SOCK_DGRAM, AF_INET), table("udp6", SOCK_DGRAM, AF_INET6),
          // No program can create these kinds of socket, so their tables only have a heading.
          table("raw", SOCK_RAW, AF_INET), table("raw6", SOCK_RAW, AF_INET6),
          table("udplite", SOCK_RAW, AF_INET), table("udplite6", SOCK_RAW, AF_INET6),
          table("icmp", SOCK_RAW, AF_INET),
          value("packet", "sk               RefCnt Type Proto  Iface R Rmem   User   Inode"),
          value("netlink",
                "sk               Eth Pid        Groups   Rmem     Wmem     Dump  Locks    Drops "
                "   Inode"),
          file("unix", [&task] { return local_table(task); }),
          file("sockstat", [&task] { return socket_counts(task, AF_INET); }),
          file("sockstat6", [&task] { return socket_counts(task, AF_INET6); })};
}

}  // namespace seedbed::tracer::proc
