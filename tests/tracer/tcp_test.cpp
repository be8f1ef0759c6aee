// Two machines' TCP over a link that loses, duplicates and reorders packets. No program runs here;
// linux_test.cpp compares the calls of programs with the kernel.
#include <gtest/gtest.h>

#include <cerrno>
#include <filesystem>
#include <map>
#include <memory>

#include "sim/base/rng.h"
#include "sim/programs/tracer/net/network.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::tracer {
namespace {

constexpr std::uint32_t kClient = 0x7f000101, kServer = 0x7f000102;
constexpr Endpoint kService = {kServer, 80};

class TcpLink {
 public:
  explicit TcpLink(std::uint64_t seed = 1) : seed_(seed) {
    boot(kClient);
    boot(kServer);
  }

  /// Replaces the machine's network stack, as a power failure does.
  void boot(std::uint32_t ip) {
    const std::string folder = folder_ / std::to_string(++boots_);
    std::filesystem::create_directory(folder);
    machines_[ip] = std::make_unique<Network>(
        folder, NetworkOptions{ip, boots_, seed_, Probability::percent(30)});
    machines_[ip]->advance(now_);
  }
  Network& machine(std::uint32_t ip) { return *machines_.at(ip); }
  std::shared_ptr<TcpSocket> socket_on(std::uint32_t ip) {
    return std::make_shared<TcpSocket>(machine(ip), AF_INET);
  }
  std::shared_ptr<TcpSocket> listen(int backlog = 8) {
    std::shared_ptr<TcpSocket> listener = socket_on(kServer);
    EXPECT_EQ(listener->bind(kService) + listener->listen(backlog), 0);
    return listener;
  }
  std::shared_ptr<TcpSocket> connect(const SocketOptions& options = {}) {
    std::shared_ptr<TcpSocket> socket = socket_on(kClient);
    socket->options = options;
    EXPECT_EQ(socket->connect(kService), EINPROGRESS);
    return socket;
  }

  void pass(os::Nanoseconds duration) {
    for (const os::Nanoseconds end = now_ + duration; now_ < end;) step(end);
  }
  /// Returns how long it takes until the socket has an error.
  os::Nanoseconds time_to_fail(TcpSocket& socket) {
    const os::Nanoseconds start = now_, end = now_ + 10'000 * os::kSecond;
    while ((socket.events() & POLLERR) == 0 && now_ < end) step(end);
    return now_ - start;
  }

  bool is_cut = false, is_lossy = false;
  std::vector<ip::Packet> sent;

 private:
  void step(os::Nanoseconds next) {
    for (auto& [ip, network] : machines_) {
      network->flush();
      for (const ip::Packet& packet : network->take()) transmit(packet);
      next = std::min(next, network->wakes());
    }
    now_ = in_flight_.empty() ? next : std::min(next, in_flight_.begin()->first);
    while (!in_flight_.empty() && in_flight_.begin()->first <= now_) {
      const ip::Packet packet = std::move(in_flight_.extract(in_flight_.begin()).mapped());
      machine(ip::destination_of(packet).address).receive(packet);
    }
    for (auto& [ip, network] : machines_) network->advance(now_);
  }

  void transmit(const ip::Packet& packet) {
    sent.push_back(packet);
    const auto happens = [&](std::uint64_t percent) {
      return is_lossy && hash_of(seed_, ++draws_) % 100 < percent;
    };
    for (int copies = happens(20) ? 2 : 1; copies > 0; --copies) {
      if (is_cut || happens(10)) continue;
      in_flight_.emplace(now_ + (happens(20) ? 500 : 1) * os::kMillisecond, packet);
    }
  }

  testing::TemporaryFolder folder_;
  std::uint64_t seed_, draws_ = 0;
  std::uint32_t boots_ = 0;
  os::Nanoseconds now_ = 0;
  std::map<std::uint32_t, std::unique_ptr<Network>> machines_;
  std::multimap<os::Nanoseconds, ip::Packet> in_flight_;
};

std::string read_all_of(TcpSocket& socket) {
  std::string bytes(socket.received());
  socket.consume(bytes.size());
  return bytes;
}

/// A client that is connected to a server.
struct TcpPair : TcpLink {
  explicit TcpPair(const SocketOptions& options = {}) {
    const auto listener = listen();
    client = connect(options);
    pass(2 * os::kMillisecond);
    server = listener->accept();
    listener->release();
  }
  std::shared_ptr<TcpSocket> client, server;
};

TEST(SimulatedTcp, DeliversEachByteOnceAndInOrderOverAnyLink) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    TcpLink link(seed);
    link.is_lossy = true;
    const auto listener = link.listen();
    const auto client = link.connect({.receive_buffer = seed % 2 == 0 ? 4096 : 0});
    link.pass(60 * os::kSecond);
    const std::shared_ptr<TcpSocket> ends[] = {client, listener->accept()};
    ASSERT_NE(ends[1], nullptr) << seed;
    std::string sent, received[2];
    for (int i = 0; i < 2'000; ++i) {
      const std::string bytes = i == 50 ? std::string(300'000, 'x') : std::to_string(i) + ",";
      if (i < 100) sent += bytes;
      for (const int end : {0, 1}) {
        if (i < 100) ends[end]->send(bytes);
        if (i == 100) ends[end]->shutdown(SHUT_WR);
        received[end] += read_all_of(*ends[end]);
      }
      link.pass(i < 100 ? 10 * os::kMillisecond : os::kSecond);
    }
    for (const int end : {0, 1}) {
      EXPECT_TRUE(received[end] == sent && ends[end]->was_closed_by_peer()) << seed;
    }
    EXPECT_EQ(link.machine(kClient).connections() + link.machine(kServer).connections(), 0U);
  }
}

TEST(SimulatedTcp, TimesOutWhenLinuxDoes) {
  TcpLink link;
  link.is_cut = true;
  const auto connecting = link.connect();
  EXPECT_EQ(link.time_to_fail(*connecting), 127 * os::kSecond);
  EXPECT_EQ(connecting->connect(kService), ETIMEDOUT);

  TcpPair pair;
  pair.is_cut = true;
  pair.client->send("x");
  EXPECT_EQ(pair.time_to_fail(*pair.client) / (10 * os::kSecond), 92);
}

TEST(SimulatedTcp, AUserTimeoutLimitsBothRetransmissionsAndAClosedWindow) {
  TcpPair silent({.user_timeout = 2'000});
  silent.is_cut = true;
  silent.client->send("x");
  EXPECT_EQ(silent.time_to_fail(*silent.client), 2 * os::kSecond);

  TcpPair full({.user_timeout = 2'000});
  full.client->send(std::string(1 << 20, 'x'));
  EXPECT_EQ(full.time_to_fail(*full.client) / os::kSecond, 2);
  EXPECT_EQ(full.client->take_error(), ETIMEDOUT);
}

TEST(SimulatedTcp, AClosedWindowAloneIsNoError) {
  TcpPair pair;
  pair.client->send(std::string(1 << 20, 'x'));
  pair.pass(5'000 * os::kSecond);
  EXPECT_EQ(pair.client->take_error(), 0);
  EXPECT_EQ(pair.server->unread(), 64U << 10);
}

TEST(SimulatedTcp, KeepaliveNoticesOnlyAPeerThatIsGone) {
  const SocketOptions options = {
      .keepalive = 1, .keepalive_idle = 10, .keepalive_interval = 2, .keepalive_count = 3};
  TcpPair alive(options);
  alive.pass(1'000 * os::kSecond);
  EXPECT_EQ(alive.client->take_error(), 0);

  TcpPair silent(options);
  silent.is_cut = true;
  EXPECT_EQ(silent.time_to_fail(*silent.client), (10 + 3 * 2) * os::kSecond);
  EXPECT_EQ(silent.client->take_error(), ETIMEDOUT);

  TcpPair rebooted(options);
  rebooted.boot(kServer);
  EXPECT_EQ(rebooted.time_to_fail(*rebooted.client) / os::kSecond, 10);
  EXPECT_EQ(rebooted.client->take_error(), ECONNRESET);
}

TEST(SimulatedTcp, ARebootedPeerResetsAtTheNextRetransmission) {
  TcpPair pair;
  pair.is_cut = true;
  pair.client->send("x");
  pair.pass(2 * os::kSecond);
  pair.boot(kServer);
  pair.is_cut = false;
  // The retransmissions come 0.2, 0.6, 1.4 and 3 seconds after the first attempt.
  EXPECT_EQ(pair.time_to_fail(*pair.client) / (100 * os::kMillisecond), 10);
  EXPECT_EQ(pair.client->take_error(), ECONNRESET);
}

TEST(SimulatedTcp, ReplayedSegmentsDoNotRepeatARequestAfterAReboot) {
  TcpPair pair;
  pair.client->send("request");
  pair.pass(os::kSecond);
  EXPECT_EQ(read_all_of(*pair.server), "request");
  pair.boot(kServer);
  const auto listener = pair.listen();
  for (const ip::Packet& packet : std::vector(pair.sent)) {
    if (ip::destination_of(packet) == kService) pair.machine(kServer).receive(packet);
  }
  pair.pass(os::kSecond);
  EXPECT_EQ(listener->accept()->unread(), 0U);
}

TEST(SimulatedTcp, AFullBacklogDelaysAConnection) {
  TcpLink link;
  const auto listener = link.listen(0);
  const auto first = link.connect(), second = link.connect();
  link.pass(500 * os::kMillisecond);
  EXPECT_TRUE(first->has_peer() && second->is_connecting());
  EXPECT_NE(listener->accept(), nullptr);
  link.pass(os::kSecond);
  EXPECT_TRUE(second->has_peer());
}

TEST(SimulatedTcp, TheEndThatClosesFirstKeepsItsPortForAMinute) {
  TcpPair pair;
  pair.server->release();
  pair.pass(os::kSecond);
  pair.client->release();
  pair.pass(59 * os::kSecond);
  EXPECT_EQ(pair.machine(kClient).connections(), 0U);
  EXPECT_EQ(pair.socket_on(kServer)->bind(kService), EADDRINUSE);
  pair.pass(2 * os::kSecond);
  EXPECT_EQ(pair.socket_on(kServer)->bind(kService), 0);
}

}  // namespace
}  // namespace seedbed::tracer
