#include "sim/world/streams.h"

#include <algorithm>
#include <utility>

#include "sim/world/world.h"

namespace seedbed {

namespace {

/// The how-manyth send of a segment without data: no message has this bit.
constexpr std::uint32_t kEmpty = 1U << 30;

constexpr PayloadType kSegment = {.name = "Segment", .id = hash_text("Segment")};

/// The incarnation that a message to this node will meet.
std::uint32_t life_of(const Node& n) {
  return n.incarnation + (n.state == Node::State::kUp ? 0 : 1);
}

}  // namespace

/// Sends it until it gets through: its fate when it does, or one that is lost. What a fault may
/// have lost is left undecided, with the first timeout for its delay.
Fate World::persist(Stream::Tries& tries, const PayloadType& type) const {
  const StreamConfig& config = *network_.streams();
  const auto lost = [&](const Fate& fate) {
    return fate.lost || (fate.corrupted && type.flip == nullptr);
  };
  Fate fate = network_.decide(tries.last, type.id);
  while (lost(fate) && tries.waited < config.reset_after) {
    tries.repeat(config.retransmit);
    tries.undecided = network_.is_lossy_by_fault(tries.last, type.id);
    fate = tries.undecided ? Fate{} : network_.decide(tries.last, type.id);
  }
  fate.lost = lost(fate);
  fate.duplicated = false;
  fate.delay += tries.waited;
  return fate;
}

/// One after the other, of segments without data, each sent until it gets through. A fault costs
/// each of them one timeout at most: if it lasts, the message behind them finds out.
Fate World::make_round_trips(std::uint32_t count, NodeId from, NodeId to, Time at) const {
  Fate total;
  for (std::uint32_t i = 0; i < 2 * count; ++i) {
    Stream::Tries tries{{from, to, at + total.delay, kEmpty | i}};
    const Fate fate = persist(tries, kSegment);
    if (tries.undecided) total.delay += network_.decide(tries.last, kSegment.id).delay;
    total.lost |= fate.lost;
    total.delay += fate.delay;
    std::swap(from, to);
  }
  return total;
}

/// A message waits for the handshake, if there has to be one, and for the window.
void World::wait_for_connection(const MessageKey& key, std::uint32_t bytes, Fate& fate) {
  const TransportConfig& transport = *network_.streams()->transport;
  const std::uint32_t lives = life_of(node(key.from)) + life_of(node(key.to));
  Connection& connection = connections_.between(key.from, key.to);
  if (connection.lives != lives || now() - connection.last_used > transport.idle_timeout) {
    const std::uint32_t round_trips = handshake_round_trips(transport.kind);
    const Fate handshake = make_round_trips(round_trips, key.from, key.to, now());
    fate.lost |= handshake.lost;
    connection = {.lives = lives, .opens = now() + handshake.delay};
  }
  const auto round_trip = [&](Time at) { return make_round_trips(1, key.from, key.to, at).delay; };
  SendWindow& window = connection.windows[key.from < key.to ? 0 : 1];
  const Time leaves = window.send(bytes, std::max(now(), connection.opens), round_trip);
  connection.last_used = std::max(connection.last_used, leaves);
  fate.delay += leaves - now();
}

void World::send_in_stream(const Site& from, const MessageKey& key, Event arrival) {
  Stream::Tries tries{key};
  Fate fate = persist(tries, *pool_.header(arrival.payload).type);
  if (network_.streams()->transport) {
    wait_for_connection(key, pool_.header(arrival.payload).bytes, fate);
  }
  if (fate.corrupted && !fate.lost) arrival.payload = corrupt(key, arrival.payload, fate);
  const PayloadHeader& header = pool_.header(arrival.payload);
  messages_.lost += fate.lost ? 1 : 0;
  if (observer_.pointer != nullptr) observer_.pointer->on_send(key, header, fate, false);

  Stream& stream = streams_.of(key.from, key.to);
  const std::uint32_t from_life = life_of(from.node), to_life = life_of(node(key.to));
  if (stream.connection == 0 || stream.from_life != from_life || stream.to_life != to_life) {
    reset(stream);
    stream.from_life = from_life;
    stream.to_life = to_life;
  }
  const Time departs = now() + transmit(from, header.bytes);
  if (network_.has_overlays()) note_backlog(departs + fate.delay);
  arrival.incarnation = stream.connection;
  stream.behind.push({departs + fate.delay, tries, fate.lost, arrival});
  if (!stream.first) move_up(stream);
}

/// The first of those that wait sets out.
void World::move_up(Stream& stream) {
  stream.first.reset();
  if (stream.behind.empty()) return;
  const Stream::Item& first = stream.first.emplace(stream.behind.pop());
  scheduler_.at(std::max(now(), first.at), tie_of(first.tries.last), first.event);
}

/// Everything that waits is lost; what is under way will find that its connection is no more.
void World::reset(Stream& stream) {
  while (!stream.behind.empty()) {
    const Stream::Item item = stream.behind.pop();
    drop(item.event, item.given_up);
  }
  ++stream.connection;
  stream.first.reset();
  stream.stalled_since = Time::never();
}

/// One that was given up is counted as lost already.
void World::drop(const Event& message, bool given_up) {
  messages_.cut += given_up ? 0 : 1;
  if (is_observed() && !given_up) observer_.pointer->on_drop(message);
  pool_.release(message.payload);
}

/// True if the message is there now; else it was lost or is sent again.
bool World::arrive_in_stream(Event event, const Node& to) {
  Stream& stream = streams_.of(event.from, event.node);
  const bool current = stream.connection == event.incarnation;
  const bool given_up = current && stream.first->given_up;
  const bool lasts = current && !given_up && to.state == Node::State::kUp &&
                     stream.to_life == life_of(to) && stream.from_life == life_of(node(event.from));
  const bool undecided = lasts && stream.first->tries.undecided;
  if (lasts && !undecided && !network_.is_cut(event.from, event.node)) {
    stream.stalled_since = Time::never();
    move_up(stream);
    return true;
  }
  if (is_observed()) observer_.pointer->on_miss();
  if (lasts && (undecided ? send_again(stream) : try_again(stream, event))) return false;
  drop(event, given_up);
  if (current) {
    reset(stream);
    connections_.close(event.from, event.node);
  }
  return false;
}

/// Draws the undecided try of the first message. False if that is lost, and was the last.
bool World::send_again(Stream& stream) {
  const StreamConfig& config = *network_.streams();
  auto& [at, tries, given_up, event] = *stream.first;
  const Fate fate = network_.decide(tries.last, pool_.header(event.payload).type->id);
  tries.undecided = fate.lost || fate.corrupted;
  if (tries.undecided && tries.waited >= config.reset_after) return false;
  at += tries.undecided ? tries.repeat(config.retransmit) : fate.delay;
  note_backlog(at);
  scheduler_.at(std::max(now(), at), tie_of(tries.last), event);
  return true;
}

/// False if there were too many tries.
bool World::try_again(Stream& stream, const Event& event) {
  const StreamConfig& config = *network_.streams();
  if (stream.stalled_since == Time::never()) {
    stream.stalled_since = now();
    stream.retry = config.retransmit;
  }
  const Time end = stream.stalled_since + config.reset_after;
  if (now() >= end) return false;
  const Time next = std::min(now() + stream.retry, end);
  note_backlog(next);
  scheduler_.at(next, 0, event);
  stream.retry += stream.retry;
  return true;
}

}  // namespace seedbed
