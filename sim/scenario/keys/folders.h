// Reads the parameters that are commands, or name files and folders (sim/protocol/word_list.h).
#pragma once

#include <functional>
#include <string>

#include "sim/base/parameters.h"
#include "sim/protocol/word_list.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/forms.h"

namespace seedbed {

/// Reads a parameter of any kind in word_list.h.
void read_words(const Parameter& parameter, const Cursor& at, Value& out);
Shape shape_of_words(const Parameter& parameter);
/// The same as a form. Files are relative to the project.
struct WordsForm {
  WordList list = WordList::kCommand;
  void read(const Cursor& at, CommandLine& out) const;
  Shape shape() const;
};

/// Reads the parameter of sim/protocol/declared_actions.h.
void read_actions(const Cursor& at, Value& out);

/// Environment variables: a map, or a list of NAME=VALUE.
struct VariablesForm {
  void read(const Cursor& at, TextMap& out) const;
  Shape shape() const;
};

/// One name, or a list of them.
struct NamesForm {
  void read(const Cursor& at, std::vector<std::string>& out) const;
  Shape shape() const;
};

/// Makes the names of the scenario's files absolute, and reports a program that is missing.
CommandLine command_of_words(const Cursor& at, std::vector<std::string> words);

/// Returns a command with shell syntax for a document that moves from the folder `from`. `new_path`
/// gets each relative name of a file as it is written, and the absolute path that it stands for.
std::string moved_script(
    const std::string& script, const std::string& from,
    const std::function<std::string(const std::string& name, const std::string& file)>& new_path);

/// The value that names the folder of the document that holds `at`.
Value folder_of_document(const Cursor& at);

}  // namespace seedbed
