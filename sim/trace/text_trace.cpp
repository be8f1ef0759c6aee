#include "sim/trace/text_trace.h"

#include "sim/base/append.h"
#include "sim/base/text.h"

namespace seedbed {

const std::string& TextTrace::name(NodeId n) {
  while (known_names_.size() <= n.value)
    known_names_.push_back(names_({static_cast<std::uint32_t>(known_names_.size())}));
  return known_names_[n.value];
}

const std::string& TextTrace::content(const PayloadHeader& payload, std::uint64_t since) {
  Shown& shown = shown_[payload.digest % shown_.size()];
  if (shown.payload == &payload && shown.digest == payload.digest && shown.event >= since)
    return shown.text;
  shown.payload = &payload, shown.digest = payload.digest, shown.event = event_;
  shown.text.clear();
  payload.type->text(payload.object(), shown.text);
  return shown.text = names_.rewritten_content(std::move(shown.text));
}

void TextTrace::on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                        bool cut) {
  line_.clear();
  append_to(line_, "  ", to_text(key.sent), "  ", name(key.from), " -> ", name(key.to), "  ",
            content(message, event_));
  if (cut) {
    line_ += "  cut";
  } else if (fate.lost) {
    line_ += "  lost";
  } else {
    append_to(line_, "  ", fate.held ? "held" : to_text(fate.delay));
    if (fate.replayed) line_ += " and again when the fault ends";
    if (fate.duplicated) line_ += " and again " + to_text(fate.duplicate_delay);
  }
  line_ += '\n';
  sink_(line_);
}

void TextTrace::on_note(const detail::CallNote& note) {
  constexpr std::string_view kVerbs[] = {"", " waits ", " serves ", " gives up "};
  if (note.kind == detail::CallNote::Kind::kWorksFor) return;
  line_.clear();
  append_to(line_, "  ", note.component, kVerbs[static_cast<std::size_t>(note.kind)], note.text,
            note.result.empty() ? "" : " -> ", note.result, "\n");
  sink_(names_.rewritten_content(line_));
}

void TextTrace::on_event(std::uint64_t number, Time now, const Event& event,
                         const PayloadHeader* payload, std::uint64_t digest) {
  const bool is_message = event.kind() == Event::Kind::kMessage;
  event_ = number;
  line_.clear();
  append_to(line_, "#", number, "  ", to_text(now), "  ", name(event.node), "  ",
            name_of(event.kind()));
  if (payload != nullptr) append_to(line_, "  ", content(*payload, is_message ? 0 : number));
  if (is_message) append_to(line_, "  from ", name(event.from));
  append_to(line_, "  digest=", HexWord{digest}, "\n");
  sink_(line_);
}

}  // namespace seedbed
