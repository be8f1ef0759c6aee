// The header to include in the adapter of an existing C or C++ library (libraries.md). It replaces
// the clocks, the random numbers and `assert` for all code in the same plugin or test program.
//
//   #include "sim/public/library.h"
//
//   class Server : public seedbed::LibraryProcess<Server, seedbed::Bytes<>, Tick> { ... };
#pragma once

#include "sim/base/os/libc_replacements.h"
#include "sim/protocol/library/bytes.h"
#include "sim/protocol/library/invariants.h"
#include "sim/protocol/library/library_process.h"
#include "sim/public/protocol.h"
