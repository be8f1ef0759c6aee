// What became of a program's change to a file outside its node.
#pragma once

#include <cstdint>

namespace seedbed::os {

enum class HostChange : std::uint8_t {
  kMade,     // It has slipped through to the host's file.
  kPrivate,  // The host's file is intact, and only this node sees the change.
  kAllowed,  // The path is one of MachineOptions::writable, and the host's file has changed.
};

}  // namespace seedbed::os
