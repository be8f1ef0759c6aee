#include "sim/trace/text_trace.h"

#include "sim/base/text.h"

namespace seedbed {

std::string TextTrace::name(NodeId n) const { return n ? names_(n) : "-"; }

std::string TextTrace::content(const PayloadHeader& payload) const {
  std::string text;
  payload.type->text(payload.object(), text);
  return names_.rewritten_content(std::move(text));
}

void TextTrace::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                        bool cut) {
  line_ = fmt::format("  {}  {} -> {}  ", to_text(key.sent), name(key.from), name(key.to));
  line_ += content(message);
  if (cut) {
    line_ += "  cut";
  } else if (fate.lost) {
    line_ += "  lost";
  } else {
    line_ += fate.held ? "  held" : "  " + to_text(fate.delay);
    if (fate.replayed) line_ += " and again when the fault ends";
    if (fate.duplicated) line_ += " and again " + to_text(fate.duplicate_delay);
  }
  line_ += '\n';
  sink_(line_);
}

void TextTrace::on_event(std::uint64_t number, Time now, const Event& event,
                         const PayloadHeader* payload, std::uint64_t digest) {
  line_ =
      fmt::format("#{}  {}  {}  {}", number, to_text(now), name(event.node), name_of(event.kind()));
  if (payload != nullptr) line_ += "  " + content(*payload);
  if (event.kind() == Event::Kind::kMessage) line_ += "  from " + name(event.from);
  line_ += fmt::format("  digest={:016x}\n", digest);
  sink_(line_);
}

}  // namespace seedbed
