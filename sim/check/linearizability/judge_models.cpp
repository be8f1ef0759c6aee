// Instantiates the searches for all models except those of sim/check/register_checks.cpp.
#include "sim/check/linearizability/judge_parts.h"

namespace seedbed {

template struct Searches<Registers>;
template struct Searches<SetOfValues>;
template struct Searches<FifoQueue>;
template struct Searches<Bag>;
template struct Searches<Stack>;
template struct Searches<Counter>;
template struct Searches<Lock>;
template struct Searches<OffsetLog>;
template struct Searches<IdGenerator>;

}  // namespace seedbed
