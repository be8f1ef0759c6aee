// The commands of the debugger's prompt. Each takes the rest of its line, and throws BadInput.
// Results go to stdout, and remarks about the present moment to stderr.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/programs/tracer/real_node.h"
#include "tools/cli/debug/session.h"

namespace seedbed::cli::debugger {

// moves.cpp
void go_to(Session& session, std::string_view moment);
void go_forward(Session& session, std::string_view amount);
void go_back(Session& session, std::string_view amount);
void show_log(Session& session, std::string_view node_and_count);
void search_log(Session& session, std::string_view text);
void list_faults(Session& session, std::string_view nothing);
void list_nodes(Session& session, std::string_view nothing);

// looks.cpp
void run_on_node(Session& session, std::string_view node_and_command);
void open_shell(Session& session, std::string_view node);
void show_state(Session& session, std::string_view node_and_field);
void find_change(Session& session, std::string_view node_and_command);

// stacks.cpp
void list_processes(Session& session, std::string_view node);
void save_core(Session& session, std::string_view node_and_process);
void show_stacks(Session& session, std::string_view node_and_process);
void open_gdb(Session& session, std::string_view process_or_event);

// what_if.cpp
void omit_faults(Session& session, std::string_view numbers);
void inject_fault(Session& session, std::string_view entry);
void undo_change(Session& session, std::string_view nothing);
void show_verdict(Session& session, std::string_view nothing);
void save_scenario(Session& session, std::string_view file);

// --- What they share

/// Removes the first word and the blanks around it, and returns that word.
std::string_view take_word(std::string_view& line);
/// Parses a whole number from 1 to `most`. `noun` names it in the error.
std::size_t number_in(std::string_view word, std::string_view noun, std::size_t most);
/// Returns one of the recording's lines as a row of the terminal.
std::string row_of(const Session& session, const Recording::Line& line);
/// Returns the machine of a node on which a program has been started.
const tracer::RealNode& started_machine(const Session& session, const Run& run, NodeId node);

}  // namespace seedbed::cli::debugger
