// Makes sure that no assertion is lost which a program writes to a file (../machine/sdk_files.h).
#pragma once

#include <string>

#include "sim/programs/tracer/syscalls/buffers.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

/// The process has opened such a file for writing.
void note_opened_for_writing(Task& task, int descriptor);
/// Passes on what is about to be written, if it consists of assertions or events.
void copy_reports(Task& task, int descriptor, const Buffers& buffers);
/// Whether the descriptor claims to be a terminal, so that runtimes flush each line. A standard
/// stream does not, because tools such as jq would colour it.
bool is_line_buffered(Task& task, int descriptor);
/// Declares the assertions of a .py or .pyc file, if Python loads it as part of the application.
void declare_python_assertions(Task& task, const std::string& real);
/// Such a module of Python declares none.
bool is_installed_module(const std::string& real);

}  // namespace seedbed::tracer
