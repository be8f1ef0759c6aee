// The real descriptors that stand for simulated sockets. Each is an AF_UNIX socket whose far end
// the tracer holds. The kernel thus numbers, duplicates, inherits and passes them, and the far end
// hangs up when the last one is closed.
//
// A placeholder can also be bridged. It then carries the bytes of its TCP connection, so that a
// program can read, write and poll it without stops.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/net/socket.h"

namespace seedbed::tracer {

class TcpSocket;

class Placeholders {
 public:
  explicit Placeholders(const std::string& folder);

  /// A new placeholder connects to this path, and then `adopt` takes its far end.
  const std::string& listener_path() const { return listener_path_; }
  void adopt(std::uint64_t inode, const std::shared_ptr<Socket>& socket);
  std::shared_ptr<Socket> find(std::uint64_t inode) const;
  /// Returns the real inode of the socket's placeholder, or 0 if no program has the socket open.
  std::uint64_t inode_of(const Socket& socket) const;

  /// The program must have written one byte to the placeholder before, and if the socket is still
  /// connecting a second one with a call of its own.
  void bridge(TcpSocket& socket);
  bool is_bridged(const Socket& socket) const { return bridges_.contains(socket.number); }

  /// Releases the sockets that were closed, and moves the bytes of the bridged ones. Returns
  /// whether a program may be waiting for that.
  bool exchange();

 private:
  struct Entry {
    std::uint64_t inode = 0;
    std::shared_ptr<Socket> socket;
    os::Descriptor far;
  };
  struct Bridge {
    bool is_connecting = false;
    bool has_output = false;
    bool has_ended_input = false;
    std::uint32_t hangups = 0;  // EPOLLRDHUP, EPOLLHUP and EPOLLERR so far.
  };

  void remove(std::uint64_t number);
  bool pump(Entry& entry, Bridge& bridge);
  std::size_t pump_output(int far, TcpSocket& socket, Bridge& bridge);

  std::string listener_path_;
  os::Descriptor listener_, epoll_;
  std::map<std::uint64_t, Entry> entries_;  // By the socket's number, as inodes vary between runs.
  std::map<std::uint64_t, std::uint64_t> numbers_;  // By inode.
  std::map<std::uint64_t, Bridge> bridges_;
  std::vector<char> buffer_ = std::vector<char>(1 << 16);
};

}  // namespace seedbed::tracer
