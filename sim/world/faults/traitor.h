// Nodes that deceive the others, and how: Byzantine faults. Twins are those of Bano et al. 2021,
// "Twins: BFT Systems Made Robust": whatever a node could do by saying different things to
// different ones, such as vote twice or forget its lock, its twin does without a line of code.
//
//   world.betray(n2, {.way = Betrayal::Way::kTwins, .turn = 1_s});
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/kernel/payload.h"

namespace seedbed {

class ProcessBase;

struct Betrayal {
  enum class Way : std::uint8_t {
    kTwins,    // a second process under its name: each receiver hears one of them at a time
    kSilent,   // it sends nothing
    kRules,    // it restarts by `rules` of its own
    kLies,     // one `field` is wrong in all that it sends
    kForges,   // half of its messages have wrong numbers or too few signatures
    kReplays,  // it also sends messages that it sent or received earlier
  };
  Way way = Way::kTwins;
  Duration turn{1'000'000'000};  // of twins: for how long who hears one goes on to hear it
  std::shared_ptr<const ProcessBase> rules;
  std::string field;
  std::uint64_t off_by = 0;  // 0: drawn for each message, so receivers hear different lies
};

struct Traitor {
  NodeId node;
  Betrayal how;
  std::uint32_t prototype = 0;  // what it was before
  bool repents = false;
  bool has_lied = false;                 // some message had the field
  std::vector<Payload> remembered = {};  // a sample of its messages so far, if it replays them
};

}  // namespace seedbed
