#include "sim/explore/why/but_for.h"

#include <utility>

namespace seedbed {

Run ButFor::copy_before(std::uint64_t event) {
  recurs_.charge(past_.distance(event));
  return past_.before(event);
}

bool ButFor::message_mattered(std::size_t message) {
  const Record::Message& m = record_.messages()[message];
  const Record::Sent& sent = record_.sent(message);
  Run other = copy_before(sent.event);
  const auto kind = m.lost ? Decision::Kind::kKeep : Decision::Kind::kLose;
  other.world().network().decide_too({kind, sent.key, std::string(m.name), {}});
  return !recurs_.in(std::move(other));
}

bool ButFor::fault_mattered(std::size_t fault) {
  Run other = copy_before(record_.event_of(fault));
  other.leave_out_fault(fault);
  return !recurs_.in(std::move(other));
}

}  // namespace seedbed
