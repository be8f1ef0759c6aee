// Reads the parameters that are commands, or name files and folders (sim/protocol/word_list.h).
#pragma once

#include "sim/base/parameters.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/forms.h"

namespace seedbed {

/// Reads a parameter of any kind in word_list.h.
void read_words(const Parameter& parameter, const Cursor& at, Value& out);
Shape shape_of_words(const Parameter& parameter);
/// The value that names the folder of the document that holds `at`.
Value folder_of_document(const Cursor& at);

}  // namespace seedbed
