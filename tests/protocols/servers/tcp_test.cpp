// The retransmission layer on its own, between two processes that stand in for sockets.
#include "protocols/servers/tcp.h"

#include <gtest/gtest.h>

namespace seedbed::servers {
namespace {

constexpr Cluster kPair = {.nodes = 2, .servers = 2};
constexpr NodeId kOpener{1}, kAcceptor{2};

/// What the sockets of both ends were given. It outlives crashes.
struct Delivered {
  std::string bytes[2];
  int opens = 0, closes = 0;
  std::vector<Time> resets, timeouts;
};

/// Makes a node's sockets emit a segment.
struct Emit {
  external::Segment::Kind kind = external::Segment::kData;
  std::string bytes = {};
};

class TcpEnd : public Process<TcpEnd, Emit, ip::Segment, Retransmit, AckDue> {
 public:
  explicit TcpEnd(Delivered& delivered) : delivered_(&delivered) {}

  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Emit& m) {
    const bool opens = ctx.self() == kOpener;
    tcp_.send(ctx,
              {m.kind, 7, opens, {kPair.ip_of(kOpener), 1}, {kPair.ip_of(kAcceptor), 2}, m.bytes});
  }
  void on(Context& ctx, const ip::Segment& segment) {
    for (const external::Segment& next : tcp_.receive(ctx, segment)) {
      delivered_->bytes[ctx.self().value - 1] += next.bytes;
      delivered_->opens += next.kind == external::Segment::kOpen;
      delivered_->closes += next.kind == external::Segment::kClose;
      if (next.kind == external::Segment::kReset) delivered_->resets.push_back(ctx.now());
      if (next.kind == external::Segment::kOpen) on(ctx, Emit{external::Segment::kAccept});
    }
  }
  void on(Context& ctx, const Retransmit& timer) {
    if (!tcp_.retransmit(ctx, timer)) delivered_->timeouts.push_back(ctx.now());
  }
  void on(Context& ctx, const AckDue& timer) { tcp_.acknowledge(ctx, timer); }
  std::size_t connections() const { return tcp_.connections(); }

 private:
  Delivered* delivered_;
  Tcp tcp_{kPair, Probability::percent(30)};
};

struct TcpPair {
  explicit TcpPair(const WorldConfig& config = {}) : world(config, 2) {
    for (int i = 0; i < 2; ++i) world.add_node({std::make_shared<const TcpEnd>(delivered)});
    pass(1_ms);
  }
  void pass(Duration time) {
    world.schedule_action(world.now() + time, 0);
    while (world.step()->kind != Event::Kind::kAction) continue;
  }
  void emit(NodeId node, Emit segment, Duration then = 1_s) {
    world.inject(node, {}, std::move(segment));
    pass(then);
  }
  std::size_t connections(NodeId node) const {
    return static_cast<const TcpEnd*>(world.process(node))->connections();
  }

  Delivered delivered;
  World world;
};

TEST(ServersTcp, DeliversEachByteOnceAndInOrderInAnyWeather) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    WorldConfig config{.seed = seed, .tie_break = TieBreak::kRandom};
    config.network.loss = Probability::percent(10);
    config.network.duplicate = Probability::percent(20);
    config.network.reorder = {Probability::percent(20), 500_ms};
    TcpPair pair(config);
    pair.emit(kOpener, {external::Segment::kOpen}, 60_s);
    std::string sent;
    for (int i = 0; i < 100; ++i) {
      const std::string bytes = i == 50 ? std::string(100'000, 'x') : fmt::format("{},", i);
      for (const NodeId n : {kOpener, kAcceptor}) pair.emit(n, {.bytes = bytes}, 10_ms);
      sent += bytes;
    }
    for (const NodeId n : {kOpener, kAcceptor}) pair.emit(n, {external::Segment::kClose});
    pair.pass(2'000_s);
    EXPECT_TRUE(pair.delivered.bytes[0] == sent && pair.delivered.bytes[1] == sent) << seed;
    EXPECT_EQ(pair.delivered.opens, 1);
    EXPECT_EQ(pair.delivered.closes, 2);
    EXPECT_TRUE(pair.delivered.resets.empty() && pair.delivered.timeouts.empty()) << seed;
    EXPECT_EQ(pair.connections(kOpener) + pair.connections(kAcceptor), 0U);
  }
}

TEST(ServersTcp, GivesUpWhenLinuxDoes) {
  TcpPair connecting;
  connecting.world.kill(kAcceptor);
  connecting.emit(kOpener, {external::Segment::kOpen}, 200_s);
  EXPECT_EQ(connecting.delivered.timeouts, std::vector{Time{} + 1_ms + 127_s});

  TcpPair sending;
  sending.emit(kOpener, {external::Segment::kOpen});
  sending.world.kill(kAcceptor);
  sending.emit(kOpener, {.bytes = "x"}, 2'000_s);
  ASSERT_EQ(sending.delivered.timeouts.size(), 1U);
  EXPECT_GT(sending.delivered.timeouts[0], Time{} + 924_s);
  EXPECT_LT(sending.delivered.timeouts[0], Time{} + 940_s);
}

TEST(ServersTcp, ARebootedPeerResetsAtTheNextRetransmission) {
  TcpPair pair;
  pair.emit(kOpener, {external::Segment::kOpen});
  pair.world.crash(kAcceptor, {});
  pair.emit(kOpener, {.bytes = "x"}, 2_s);
  EXPECT_TRUE(pair.delivered.resets.empty());
  pair.world.restart(kAcceptor);
  pair.pass(10_s);
  ASSERT_EQ(pair.delivered.resets.size(), 1U);
  // The retransmissions come 0.2, 0.6, 1.4 and 3 seconds after the first attempt.
  EXPECT_GT(pair.delivered.resets[0], Time{} + 4_s);
  EXPECT_LT(pair.delivered.resets[0], Time{} + 4'200_ms);
  EXPECT_EQ(pair.delivered.bytes[1], "");
}

TEST(ServersTcp, ReplayedSegmentsDoNotRepeatARequestAfterAReboot) {
  WorldConfig config;
  config.network.latency = Latency::constant(1_ms);
  TcpPair pair(config);
  const std::uint32_t replay = pair.world.network().add_overlay(
      {.kind = Overlay::Kind::kReplay, .nodes = {false, true, true}, .left = 100});
  pair.emit(kOpener, {external::Segment::kOpen});
  pair.emit(kOpener, {.bytes = "request"});
  pair.world.crash(kAcceptor, {});
  pair.world.restart(kAcceptor);
  pair.pass(1_s);
  pair.world.release_messages(replay);
  pair.pass(10_s);
  EXPECT_EQ(pair.delivered.opens, 2);
  EXPECT_EQ(pair.delivered.bytes[1], "request");
}

}  // namespace
}  // namespace seedbed::servers
