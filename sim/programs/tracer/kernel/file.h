// What the tracer knows about an open file of a program.
#pragma once

#include <fcntl.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "sim/base/os/descriptor.h"
#include "sim/programs/os/listing.h"
#include "sim/programs/os/pollable.h"
#include "sim/programs/tracer/machine/sdk_files.h"

namespace seedbed::tracer {

class Socket;
class Task;

/// The number of descriptors that a process may have.
constexpr int kMostFiles = 4096;

struct File {
  enum Kind : std::uint8_t {
    kOther,
    kData,  // A file or folder on a simulated disk.
    kRandom,
    kPipe,
    kSocket,
    kEvents,  // An eventfd, epoll, timerfd, signalfd or the like.
  };

  bool may_block() const { return kind >= kPipe; }
  /// Returns the simulated file if it has this type.
  template <class T>
  T* as() const {
    return dynamic_cast<T*>(simulated.get());
  }

  Kind kind = kOther;
  std::uint64_t inode = 0;
  std::size_t disk = 0;      // For kData, an index of Machine::disks.
  bool is_volatile = false;  // It is a regular file of the node that is not on the disk.
  bool is_log = false;       // It is the node's log.
  bool is_direct = false;    // The program has asked for O_DIRECT.
  Reports reports = Reports::kNo;
  std::optional<int> flags;  // As for open(2). Read them through `Task::flags_of`.
  /// Set if the kernel's file is only a placeholder, or if the tracer decides when it is ready.
  std::shared_ptr<os::Pollable> simulated;
  /// The tracer's own descriptor of the file, once it has needed one.
  os::Descriptor duplicate;
  /// Set for an IP socket. `simulated` is the same, unless its placeholder is bridged.
  std::shared_ptr<Socket> socket;
  /// Called before each read of a generated file, such as /proc/uptime.
  std::function<void(Task&, int descriptor)> before_read;
  /// The entries that a folder had when the program began to read it.
  os::Listing listing;
};

/// The descriptors of a process that the tracer has seen. Each call that closes one stops.
using FileTable = std::map<int, std::shared_ptr<File>>;

}  // namespace seedbed::tracer
