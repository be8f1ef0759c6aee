#include "protocols/maelstrom/wire.h"

namespace seedbed::maelstrom {

std::string brief_text(const Line& line) {
  std::string text;
  read_object(line.text, [&](const Value& message) {
    const Value* const body = message.get("body");
    text = body == nullptr ? line.text : json_of(*body);
  });
  return text;
}

}  // namespace seedbed::maelstrom
