#include "sim/workload/addressee.h"

#include "sim/workload/words.h"

namespace seedbed {

NodeId addressee_of(const Workload& workload, const Operation& op) {
  Words words(op.asked);
  if (&workload == &kMembershipWorkload) {  // n3
    words.eat("n");
  } else if (&workload == &kBroadcastWorkload) {  // [3 nil] for a read, else [value 3]
    words.eat("[");
    if (op.function != "read") words.number();
  } else {
    return kNobody;
  }
  return {static_cast<std::uint32_t>(words.number().value_or(0))};
}

}  // namespace seedbed
