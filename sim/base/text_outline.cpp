#include "sim/base/text_outline.h"

namespace seedbed {

void TextOutline::open(TextPart::Kind kind, std::string_view name, std::size_t offset) {
  parts_.push_back({kind, std::string(name), open_.size(), offset, offset});
  open_.push_back(parts_.size() - 1);
}

void TextOutline::close(std::size_t offset) {
  parts_[open_.back()].end = offset;
  open_.pop_back();
}

}  // namespace seedbed
