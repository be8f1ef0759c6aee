#include "sim/protocol/design/messages.h"

namespace seedbed::detail {

void respond(Context& ctx, const AnyCall& call, const Boxed& result, bool waits_for_disk) {
  if (ctx.is_observed()) {
    ctx.note({CallNote::Kind::kServes, call.task(), ctx.component().name,
              brief_text(call.operation), brief_text(result)});
  }
  if (call.call.boot == 0) return;
  if (waits_for_disk) ctx.send(call.caller, CallResponse{call.call, result});
  else ctx.send_unsynced(call.caller, CallResponse{call.call, result});
}

}  // namespace seedbed::detail
