// What a scenario can set of the message queue (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "protocols/raft/parameters.h"
#include "sim/base/parameters.h"

namespace seedbed::message_queue {

/// Which queues get a message.
enum class Exchange : std::uint8_t {
  kDirect,  // one, by the key that it is about
  kFanout,  // all
  kTopic,   // the first, which is bound to all keys, and one of the others by the key
};
constexpr std::string_view name_of(Exchange e) {
  constexpr std::string_view kNames[] = {"direct", "fanout", "topic"};
  return kNames[static_cast<std::uint8_t>(e)];
}

struct Parameters {
  std::uint32_t brokers = 1;
  std::uint32_t queues = 1;
  Exchange exchange = Exchange::kDirect;
  std::uint32_t prefetch = 100;
  std::uint32_t delivery_limit = 20;
  Duration ack_timeout = 1'800_s;
  Duration silence = 10_s;
  Duration expires;
  std::uint32_t most = 0;
  Duration takes = 10_ms;
  bool varies = false;
  Probability poison;
  bool once = true;

  constexpr void parameters(auto& p) {
    p("brokers", brokers,
      "the first so many nodes keep the queues together, by Raft; all others are consumers", 1, 63,
      "3 | 3 | 3 | 5");
    p("queues", queues, "consumers take from them in turn: the first from the first, and so on", 1,
      1'000, "1 | 2 | 3");
    p("exchange", exchange,
      "which queues get a message. direct: one, by its key; fanout: all; topic: the first gets "
      "all, and one of the others, by its key",
      Exchange::kDirect, Exchange::kTopic, "direct | fanout | topic");
    p("prefetch", prefetch, "the most messages that a consumer has and has not acknowledged", 1,
      1'000'000, "1 | 10 | 100");
    p("delivery_limit", delivery_limit,
      "a message that was given back so often is a dead letter the next time", 0, 1'000'000,
      "0 | 3 | 20");
    p("ack_timeout", ack_timeout, "so long a consumer may have a message, then it is given back",
      1_s, 86'400_s, "1s | 1800s | 1800s");
    p("silence", silence, "a consumer that is not heard of for so long is gone", 1_s, 3'600_s,
      "1s | 10s");
    p("expires", expires, "a message that waits for so long is a dead letter; 0s: never",
      Duration{}, 86'400_s, "0s | 0s | 0s | 1s");
    p("most", most, "the most that wait in a queue: then the oldest is a dead letter; 0: no limit",
      0, 1'000'000'000, "0 | 0 | 0 | 5");
    p("takes", takes, "how long a consumer works on a message", Duration{}, 3'600_s, "1ms | 10ms");
    p("varies", varies, "takes is the mean of an exponential distribution", "false | true");
    p("poison", poison, "the share of messages that no consumer can work on", Probability{},
      Probability::percent(100), "0% | 1%");
    p("once", once,
      "a consumer remembers what it has done, in the same write as the effect, and does not do it "
      "again",
      "true | true | false");
  }

  raft::Parameters replication() const { return {}; }
};

}  // namespace seedbed::message_queue
