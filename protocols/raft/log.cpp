#include "protocols/raft/log.h"

namespace seedbed::raft {

std::string brief_text(const Entry& entry) {
  switch (entry.kind) {
    case EntryKind::kNoOp: return fmt::format("{} no-op", entry.term);
    case EntryKind::kCommand:
      return fmt::format("{} {} {}", entry.term, brief_text(entry.request.id),
                         brief_text(entry.request.command));
    case EntryKind::kSession:
      return fmt::format("{} {} session", entry.term, brief_text(entry.request.id));
    case EntryKind::kConfiguration:
      return fmt::format("{} {}", entry.term, brief_text(entry.configuration));
    case EntryKind::kPayload: return fmt::format("{} {}", entry.term, brief_text(entry.payload));
  }
  return "?";
}

Index Log::first_of_term_at(Index index) const {
  const Term term = term_at(index);
  while (index > first_index() && term_at(index - 1) == term) --index;
  return index;
}

void Log::compact(LogPosition base) {
  if (base.index <= base_.index) return;
  entries_.compact(base.index);
  base_ = base;
  find_last();
}

std::string brief_text(const Log& log) {
  // The start moves ten entries at a time, so that successive states and servers line up.
  constexpr Index kLeastShown = 6, kStep = 10;
  const Index hidden = (std::max(log.last_index(), kLeastShown) - kLeastShown) / kStep * kStep;
  const Index first = std::max(hidden + 1, log.first_index());
  std::string text = first == 1 ? "" : "from " + std::to_string(first) + ":";
  for (Index i = first; i <= log.last_index(); ++i) {
    text += (text.empty() ? "" : " ") + std::to_string(log[i].term);
  }
  return "[" + text + "]";
}

}  // namespace seedbed::raft
