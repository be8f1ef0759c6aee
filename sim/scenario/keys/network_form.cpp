// `network:`, and what may be said of single links.
#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/scenario/keys/components_form.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/who.h"
#include "sim/scenario/keys/world_fields.h"

namespace seedbed {

template <class F>
void fields(F& f, Reorder& reorder) {
  f("chance", reorder.chance, "probability that a message is delayed", Need::kRequired);
  f("by", reorder.by, "extra delay", Need::kRequired);
}

namespace {

constexpr MapForm<Reorder> kReorder = {"a map, such as { chance: 1%, by: 10ms }"};

// --- loss

struct BurstDraft {
  std::optional<Duration> every;
  std::optional<Duration> lasts;
  std::optional<Probability> enter;
  std::optional<Probability> leave;
  std::optional<Duration> step;
  Probability bad = Probability::percent(100);
  Probability good;
};
template <class F>
void fields(F& f, BurstDraft& burst) {
  const DurationForm positive{1_ns};
  f("every", burst.every, "mean interval between bursts", positive);
  f("for", burst.lasts, "mean length of a burst", positive);
  f("enter", burst.enter,
    "probability per step that a burst begins; an alternative to `every` and `for`");
  f("leave", burst.leave, "probability per step that a burst ends");
  f("step", burst.step, "length of a step (default: 1ms)", positive);
  f("bad", burst.bad, "loss probability during a burst (default: 100%)");
  f("good", burst.good, "loss probability between bursts (default: 0%)");
}

struct LossDraft {
  BurstDraft burst;
};
template <class F>
void fields(F& f, LossDraft& loss) {
  f("burst", loss.burst, "burst loss, following the model of Gilbert (1960) and Elliott (1963)",
    MapForm<BurstDraft>{"a map, such as { every: 2s, for: 50ms }"}, Need::kRequired);
}
constexpr MapForm<LossDraft> kBursty = {
    "a percentage, or a map such as { burst: { every: 2s, for: 50ms } }"};

void read_by_time(const Cursor& at, const BurstDraft& draft, Bursts& out) {
  if (!draft.every) return at.missing("every", "the mean interval between bursts");
  if (!draft.lasts) return at.missing("for", "the mean length of a burst");
  if (*draft.lasts >= *draft.every) {
    return at.nearest("for").error(fmt::format("{} must be shorter than `every` ({})",
                                               to_text(*draft.lasts), to_text(*draft.every)));
  }
  out = {*draft.every - *draft.lasts, *draft.lasts};
}

void read_by_step(const Cursor& at, const BurstDraft& draft, Bursts& out) {
  if (!draft.enter) return at.missing("enter", "the probability per step that a burst begins");
  if (!draft.leave) return at.missing("leave", "the probability per step that a burst ends");
  if (!*draft.enter) return at.nearest("enter").error("must be above 0%, or no burst ever begins");
  if (!*draft.leave)
    return at.nearest("leave").error("must be above 0%, or the first burst never ends");
  if (std::uint64_t{draft.enter->ppb} + draft.leave->ppb >= Probability::kOne) {
    return at.nearest("leave").error(
        "`enter` and `leave` must add up to less than 100%; lower them and use a shorter `step`");
  }
  out = Bursts::stepping(draft.step.value_or(1_ms), *draft.enter, *draft.leave);
}

struct LossForm {
  void read(const Cursor& at, Loss& out) const {
    out = {};
    if (!at.node().is_map()) {
      if (at.scalar(kBursty.wanted)) PercentForm{}.read(at, out.chance);
      return;
    }
    LossDraft draft;
    kBursty.read(at, draft);
    if (!at.errors().clean(at.path())) return;
    const Cursor burst = at.nearest("burst");
    const auto complain = [&](std::string_view key, std::string_view other) {
      if (const YamlNode* node = burst.node().find(key)) {
        burst.child(*node).key_error(fmt::format("cannot be combined with {}", other));
      }
    };
    const bool by_time = draft.burst.every || draft.burst.lasts;
    if (by_time) {
      for (const std::string_view key : {"enter", "leave", "step"})
        complain(key, "`every` and `for`");
      read_by_time(burst, draft.burst, out.bursts);
    } else {
      read_by_step(burst, draft.burst, out.bursts);
    }
    out.chance = draft.burst.good;
    out.burst_chance = draft.burst.bad;
  }
  Shape shape() const { return Shape::either({PercentForm{}.shape(), kBursty.shape()}); }
};

// --- uplinks and streams

struct UplinkDraft {
  std::uint64_t rate = 0;
  std::uint64_t queue = 0;
};
template <class F>
void fields(F& f, UplinkDraft& uplink) {
  f("rate", uplink.rate, "bandwidth of the uplink", BandwidthForm{}, Need::kRequired);
  f("queue", uplink.queue,
    "queue capacity; messages that arrive at a full queue are dropped (drop-tail)", SizeForm{});
}
struct UplinkForm {
  static constexpr MapForm<UplinkDraft> kMap = {"a map, such as { rate: 10Mbps, queue: 64KiB }"};
  void read(const Cursor& at, NetworkConfig& out) const {
    UplinkDraft draft;
    if (at.node().is_map()) {
      kMap.read(at, draft);
    } else {
      BandwidthForm{}.read(at, draft.rate);
    }
    out.bandwidth = draft.rate;
    out.queue = draft.queue;
  }
  Shape shape() const { return Shape::either({BandwidthForm{}.shape(), kMap.shape()}); }
};

enum class Order : std::uint8_t { kAny, kFifo };
constexpr Choice<Order> kOrders[] = {
    {"any", Order::kAny, "messages are delivered independently and may be reordered"},
    {"fifo", Order::kFifo, "one ordered stream per link, as with TCP"},
};

struct FifoDraft {
  StreamConfig fifo;
};
}  // namespace
template <class F>
void fields(F& f, StreamConfig& stream) {
  f("retransmit", stream.retransmit, "initial retransmission timeout; it doubles with each attempt",
    DurationForm{1_us});
  f("reset_after", stream.reset_after,
    "time without a successful delivery after which the stream is reset and messages in flight are "
    "lost",
    DurationForm{1_us});
}
namespace {
template <class F>
void fields(F& f, FifoDraft& draft) {
  f("fifo", draft.fifo, "one ordered stream per link, as with TCP",
    MapForm<StreamConfig>{"a map, such as { retransmit: 200ms, reset_after: 10s }"},
    Need::kRequired);
}
struct OrderForm {
  static constexpr ChoiceForm<Order> kWords = {kOrders, "order"};
  static constexpr MapForm<FifoDraft> kMap = {"any, fifo, or { fifo: { reset_after: 10s } }"};
  void read(const Cursor& at, NetworkConfig& out) const {
    FifoDraft draft;
    Order order = Order::kFifo;
    if (at.node().is_map()) {
      kMap.read(at, draft);
    } else {
      kWords.read(at, order);
    }
    out.streams.reset();
    if (order == Order::kFifo) out.streams = draft.fifo;
  }
  Shape shape() const { return Shape::either({kWords.shape(), kMap.shape()}); }
};

constexpr Choice<Transport> kTransports[] = {
    {"tcp", Transport::kTcp, "TCP: a handshake of one round trip"},
    {"tls12", Transport::kTls12, "TCP with TLS 1.2: a handshake of three round trips"},
    {"tls13", Transport::kTls13, "TCP with TLS 1.3: a handshake of two round trips"},
    {"quic", Transport::kQuic, "QUIC: a handshake of one round trip, including encryption"},
};

}  // namespace
template <class F>
void fields(F& f, TransportConfig& transport) {
  f("kind", transport.kind, "transport protocol, which determines the handshake",
    ChoiceForm<Transport>{kTransports, "transport"}, Need::kRequired);
  f("idle_timeout", transport.idle_timeout,
    "idle time after which a connection is closed (default: 60s)", DurationForm{1_us});
}
namespace {

/// Whoever has connections has streams.
struct TransportForm {
  static constexpr ChoiceForm<Transport> kWords = {kTransports, "transport"};
  static constexpr MapForm<TransportConfig> kMap = {
      "a transport, or a map, such as { kind: tcp, idle_timeout: 10s }"};
  void read(const Cursor& at, NetworkConfig& out) const {
    TransportConfig transport;
    if (at.node().is_map()) {
      kMap.read(at, transport);
    } else {
      kWords.read(at, transport.kind);
    }
    if (!out.streams) out.streams.emplace();
    out.streams->transport = transport;
  }
  Shape shape() const { return Shape::either({kWords.shape(), kMap.shape()}); }
};

// --- links

struct LinkDraft {
  Selector from;
  Selector to;
  std::string only;
  LinkConfig config;
};

template <class F>
void link_fields(F& f, LinkDraft& link, const Who* who) {
  f("from", link.from, "sending nodes", SelectorForm{who}, Need::kRequired);
  f("to", link.to, "receiving nodes", SelectorForm{who}, Need::kRequired);
  f("both_ways", link.config.both_ways, "whether the settings also apply in the reverse direction");
  f("only", link.only, "name of the only message type affected (default: all messages)",
    TextForm{true});
  f("latency", link.config.latency, "overrides `network.latency` on this link", LatencyForm{});
  f("loss", link.config.loss, "overrides `network.loss` on this link", LossForm{});
  f("duplicate", link.config.duplicate, "overrides `network.duplicate` on this link");
  f("reorder", link.config.reorder, "overrides `network.reorder` on this link", kReorder);
  f("corrupt", link.config.corrupt, "overrides `network.corrupt` on this link");
  f("bandwidth", link.config.bandwidth,
    "bandwidth from each sender to each receiver, which messages pass after the uplink",
    BandwidthForm{});
}

std::vector<bool> members(const Selector& selector, const Who& who) {
  std::vector<bool> nodes(std::size_t{who.servers()} + who.clients + 1);
  for (const NodeId n : selector.nodes) {
    if (n.value < nodes.size()) nodes[n.value] = true;
  }
  if (selector.kind == Selector::Kind::kAll) {
    for (std::uint32_t id = 1; id <= who.nodes; ++id) nodes[id] = true;
  }
  return nodes;
}

bool is_known_before_the_run(const Selector& end) {
  return end.kind == Selector::Kind::kNodes || end.kind == Selector::Kind::kAll;
}

struct LinkWeatherForm {
  const Who* who;
  Draft* whole;
  void read(const Cursor& at, LinkConfig& out) const {
    if (!at.expect_map("a link, such as { from: n1, to: n2, latency: 50ms }")) return;
    Reader reader(at);
    LinkDraft draft;
    link_fields(reader, draft, who);
    reader.finish();
    const LinkConfig& c = draft.config;
    if (!c.latency && !c.loss && !c.duplicate && !c.reorder && !c.corrupt && !c.bandwidth &&
        at.errors().clean(at.path())) {
      at.error("expected at least one of: latency, loss, duplicate, reorder, corrupt, bandwidth");
    }
    out = std::move(draft.config);
    if (!draft.only.empty()) out.only = hash_text(draft.only);
    out.from = members(draft.from, *who);
    out.to = members(draft.to, *who);
    if (is_known_before_the_run(draft.from) && is_known_before_the_run(draft.to)) return;
    const auto index = static_cast<std::size_t>(&out - whole->scenario.world.network.links.data());
    whole->scenario.moving_links.push_back({index, {draft.from, draft.to}});
  }
  Shape shape() const {
    ShapeWriter writer;
    LinkDraft scratch;
    link_fields(writer, scratch, who);
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.fields = writer.take();
    return s;
  }
};

/// Each message looks through them.
constexpr std::size_t kMostLinks = 1'000;

template <class F>
void network_fields(F& f, NetworkConfig& network, Draft* draft) {
  f("latency", network.latency, "one-way latency, sampled for each message", LatencyForm{});
  f("loss", network.loss, "probability that a message is lost, independently or in bursts",
    LossForm{});
  f("duplicate", network.duplicate, "probability that a message is delivered twice");
  f("reorder", network.reorder, "extra delay for some messages, so that later ones overtake them",
    kReorder);
  f("corrupt", network.corrupt, "probability that a bit of a message is flipped");
  f("bandwidth", network, "bandwidth of each node's uplink", UplinkForm{});
  f("order", network, "ordering guarantee of each link", OrderForm{});
  f("transport", network,
    "connection model: the first message waits for a handshake, and later ones for a congestion "
    "window that grows with each round trip (default: connections are always open)",
    TransportForm{});
  f("topology", network.topology,
    "graph of neighbouring nodes; messages are routed along its edges", TopologyForm{draft});
  if (draft != nullptr && draft->errors != nullptr) detail::place_by_groups(*draft);
  const Who who = draft != nullptr ? who_of(*draft) : Who{};  // the topology says how many nodes
  f("links", network.links, "per-link overrides; later entries take precedence",
    ListForm<LinkWeatherForm>{"a list of links", LinkWeatherForm{&who, draft}});
}

}  // namespace

void NetworkForm::read(const Cursor& at, NetworkConfig& out) const {
  if (!at.expect_map("a map of settings")) return;
  Reader reader(at);
  network_fields(reader, out, draft);
  reader.finish();
  const YamlNode* order = at.node().find("order");
  if (order != nullptr && order->text == "any" && at.node().find("transport") != nullptr) {
    at.child(*order).error(
        "cannot be combined with `transport`, because connections preserve order");
  }
  if (out.links.size() <= kMostLinks) return;
  at.nearest("links").error(
      fmt::format("{} links exceed the limit of {}", out.links.size(), kMostLinks));
}

Shape NetworkForm::shape() const {
  ShapeWriter writer;
  NetworkConfig scratch;
  network_fields(writer, scratch, nullptr);
  Shape s;
  s.kind = Shape::Kind::kMap;
  s.fields = writer.take();
  return s;
}

}  // namespace seedbed
