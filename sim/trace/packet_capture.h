// Writes the segments and datagrams of real servers as a pcap file, which Wireshark and tcpdump
// read. A packet appears when it is sent, whether or not it arrives, and time zero is 1970-01-01.
//
//   PacketCapture capture([&](std::string_view bytes) { file << bytes; });
//   run.observe(&capture);
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/interfaces/packets.h"
#include "sim/trace/message_log.h"
#include "sim/world/observer.h"

namespace seedbed {

class PacketCapture : public Observer {
 public:
  using Sink = std::function<void(std::string_view)>;

  /// Writes the file's header. It must observe the run from the start, even for a later window.
  explicit PacketCapture(Sink sink, MessageLog::Window window = {});

  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate&, bool) override;

 private:
  /// A direction of a connection: its number, its acceptance, and whether it is the opener's.
  using StreamKey = std::tuple<std::uint64_t, std::uint32_t, bool>;

  std::string tcp_packet(const ip::Segment& segment);
  std::vector<std::uint32_t>& sequence_numbers(const ip::Segment& segment, bool from_opener);
  void write(const MessageKey& key, std::string_view packet) const;

  Sink sink_;
  MessageLog::Window window_;
  /// For each stream, the TCP sequence number of each segment so far and of the next one.
  std::map<StreamKey, std::vector<std::uint32_t>> streams_;
};

}  // namespace seedbed
