#include "sim/protocol/design/messages.h"

#include <algorithm>

#include "sim/protocol/component_info.h"

const seedbed::detail::PlacedComponent& seedbed::instance_on(const detail::Placement& placement,
                                                             std::string_view kind, NodeId server) {
  const auto found = std::ranges::find_if(placement.components, [&](const auto& component) {
    return component.nodes.contains(server) && component.kind->name == kind;
  });
  SEEDBED_ASSERT(found != placement.components.end(), "n{} runs no {}", server.value, kind);
  return *found;
}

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
