// The gate that holds one stream of an HTTP/2 connection.
#include <gmock/gmock.h>

#include <string>

#include "sim/programs/tracer/net/stream_gate.h"

namespace seedbed::testing {
namespace {

TEST(StreamGate, LetsOtherStreamsOvertakeWhereverTheBytesAreCut) {
  const auto frame = [](char type, char stream) {
    return std::string{0, 0, 2, type, 4, 0, 0, 0, stream, 'a', 'b'};
  };
  const std::string start = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(1, 1),
                    other = frame(1, 3) + frame(0, 3);
  const std::string sent = start + frame(0, 1) + other, expected = start + other + frame(0, 1);
  for (std::size_t cut = 0; cut < sent.size(); ++cut) {
    tracer::StreamGate gate;
    gate.hold(1);
    std::string passed = gate.pass(sent.substr(0, cut));
    passed += gate.pass(sent.substr(cut, sent.size() - 1 - cut));
    gate.hold(0);
    EXPECT_EQ(gate.pass(""), "");  // The last frame is incomplete.
    EXPECT_EQ(passed + gate.pass("b"), expected);
  }
}

}  // namespace
}  // namespace seedbed::testing
