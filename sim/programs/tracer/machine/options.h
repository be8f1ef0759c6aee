// The settings of a simulated machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/rng.h"
#include "sim/interfaces/file_system.h"
#include "sim/programs/tracer/machine/root_options.h"
#include "sim/programs/tracer/net/address.h"
#include "sim/programs/tracer/net/segment_options.h"
#include "sim/programs/tracer/net/tls_options.h"

namespace seedbed::tracer {

struct MachineOptions {
  std::string name = "n1";  // The host name.
  /// An address in 127.0.0.0/8. A machine with kLocalhost has no network.
  std::uint32_t ip = kLocalhost;
  std::string hosts = {};     // The text of /etc/hosts. By default it names only this machine.
  std::string scenario = {};  // The real folder that programs see as /scenario, if any.
  int processors = 1;         // The number of CPUs that /proc and /sys describe.
  /// The number of the first boot. It keeps connection numbers unique if a machine is replaced.
  std::uint32_t life = 1;
  std::uint32_t sector = 512;  // The bytes that a misdirected write affects.
  /// Nanoseconds after which unsynced data is durable; 0 means never.
  std::int64_t writeback = 0;
  /// The date at which the node's wall clock reads 0, in seconds since 1970.
  std::int64_t epoch = 1'700'000'000;
  std::uint64_t seed = 0;  // For the network's choices, and the order of the entries in folders.
  Probability split = {};  // That a TCP segment with data is sent as two.
  /// Absolute folders, such as /var/lib/mysql, that are on the simulated disk in addition to /data.
  std::vector<std::string> disk = {};
  std::string project = {};  // The real folder that programs see as /project, if any.
  /// Whether programs see the project as kNestedProject instead, with its parents above it.
  bool nests_project = false;
  /// The files and folders of the host that programs may really remove and overwrite.
  std::vector<std::string> writable = {};
  std::string user = "seedbed";  // The name of the account that runs the programs.
  /// Further lines of /etc/hosts, which give one name to several addresses. Their order varies
  /// from lookup to lookup, as in round-robin DNS.
  std::vector<std::string> shuffled_hosts = {};
  RootOptions root = {};  // If it is set, the whole tree is on the disk, and `disk` is not used.
  detail::FileSystem file_system = detail::FileSystem::kGeneric;
  TlsOptions tls = {};
  bool uses_name_server = false;  // The C library asks it for the names that /etc/hosts lacks.
  SegmentOptions segments = {};
  /// On a full disk, a file can grow only to the next multiple of this, or into reserved blocks.
  std::uint32_t append_block = 4096;
  /// If it is set, the machine stands for the caller's own. The account has this home folder, and
  /// no file of the host looks newer than `epoch`.
  std::optional<std::string> callers_home = {};
};

}  // namespace seedbed::tracer
