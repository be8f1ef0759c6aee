// A store that is built twice: with a bug, and with SEEDBED_FIXED.
#include "sim/public/protocol.h"

namespace {

using namespace seedbed;

#ifdef SEEDBED_FIXED
constexpr bool kReadsItsLog = true;
#else
constexpr bool kReadsItsLog = false;
#endif

struct Store : Process<Store, kv::Request> {
  void start(Context&, const Recovered& disk) {
    const auto log = disk.log<kv::Request>();
    for (auto i = log.first_index(); kReadsItsLog && i <= log.last_index(); ++i)
      store.apply(log[i]);
  }
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    ctx.append(m);
    if (const auto reply = store.apply(m)) ctx.reply(from, *reply);
  }
  kv::Store store;
};

}  // namespace

SEEDBED_PLUGIN(define_protocol<Store>({.name = "fixable", .workload = "kv"}));
