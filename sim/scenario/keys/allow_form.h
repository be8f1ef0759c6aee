// `allow:`, the types of notes that do not keep a run from passing.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/forms/reader.h"
#include "sim/verdict/notes.h"

namespace seedbed::detail {

struct NoteTypeForm {
  static std::vector<Word> words() {
    std::vector<Word> all;
    for (const verdict::NoteType* type : verdict::kNoteTypes)
      all.push_back({type->name, type->about});
    return all;
  }
  void read(const Cursor& at, std::string& out) const {
    if (const auto i = read_word(at, words(), "type of note")) out = verdict::kNoteTypes[*i]->name;
  }
  Shape shape() const { return shape_of(words()); }
};

}  // namespace seedbed::detail
