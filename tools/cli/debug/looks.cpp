// The debugger's commands that run a command on a node or show a model's state, and the search for
// the moment at which such a result changes.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <bit>

#include "sim/base/known_secrets.h"
#include "sim/base/text.h"
#include "sim/explore/why/record.h"
#include "sim/programs/nodes/host.h"
#include "sim/programs/nodes/inspection.h"
#include "sim/run/figures/figures.h"
#include "tools/cli/debug/commands.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli::debugger {

namespace {

using nodes::Inspection;

std::string ending_of(const Inspection::Outcome& outcome) {
  if (outcome.status) return nodes::exit_text(*outcome.status);
  return outcome.took < Inspection::kTimeout
             ? "was killed, because the node's program has exited"
             : fmt::format("did not end within {} of simulated time",
                           to_text(Inspection::kTimeout));
}

/// The replay of a node's programs is not part of the digest, so it has a check of its own.
void warn_of_divergence(const Session& session, const Run& run) {
  for (NodeId n{1}; n.value <= run.world().nodes(); ++n.value) {
    const tracer::RealNode* const machine = nodes::machine_of(run.world(), n);
    if (machine == nullptr || !machine->has_diverged()) continue;
    print_wrapped(stderr, fmt::format("warning: the programs on {} did not repeat what they did in "
                                      "the first run, so their state may differ\n",
                                      session.name(n)));
  }
}

void warn_of_writable_paths(const Scenario& scenario) {
  const auto& parameters = scenario.protocol->parameters;
  for (std::size_t i = 0; i < parameters.size(); ++i) {
    if (parameters[i].name != "writable" || !CommandLine{scenario.parameters[i].lo}) continue;
    print_wrapped(stderr,
                  "note: changes below `with.writable` reach the host, and are not undone\n");
  }
}

void run_and_print(Session& session, const Run& run, Inspection& inspection,
                   const std::string& line) {
  const bool is_terminal = isatty(fileno(result_stream())) == 1;
  std::string pending;  // A secret may arrive in pieces, so only whole lines are printed.
  const auto print = [&](std::size_t size) {
    session.status.clear();
    const std::string text = detail::without_secrets(pending.substr(0, size));
    pending.erase(0, size);
    fmt::print(result_stream(), "{}", is_terminal ? shown(text) : text);
    std::fflush(result_stream());
  };
  const Inspection::Outcome outcome = inspection.run(line, [&](std::string_view output) {
    throw_if_cancelled();
    pending += output;
    if (output.contains('\n')) print(pending.rfind('\n') + 1);
  });
  print(pending.size());
  warn_of_divergence(session, run);
  if (outcome.status == 0) return;
  session.has_failed_command = true;
  print_wrapped(
      stderr, fmt::format("the command {}{}\n", ending_of(outcome),
                          outcome.was_alone ? "; the node is down, so it has only its files" : ""));
}

/// Returns the lines of a model's state: its fields, or the leaves of one.
std::string state_text(const Run& run, NodeId node, std::string_view field) {
  const ProcessBase* const process = run.world().process(node);
  if (process == nullptr) return "down\n";
  const DescribedState state(*process, run.world().names());
  std::string text;
  for (const auto& [name, value] : field.empty() ? state.fields() : state.leaves()) {
    const bool is_wanted =
        field.empty() || name == field ||
        (name.starts_with(field) && name.find_first_of(".[", field.size()) == field.size());
    if (is_wanted) text += fmt::format("{}: {}\n", name, shown(value));
  }
  return text;
}

/// The result of a command, or the value of a field, at one moment.
struct Finding {
  bool operator==(const Finding&) const = default;

  bool succeeds = true;
  std::string output = {}, ending = {};
};

Finding look(Session& session, Moment moment, NodeId node, const std::string& question) {
  constexpr std::size_t kMostBytes = 1 << 20;
  session.move_to(moment);
  if (!session.recording().has_programs())
    return {true, state_text(session.present(), node, question)};
  const std::unique_ptr<Run> run = session.copy_present();
  const tracer::RealNode* const machine = nodes::machine_of(run->world(), node);
  if (machine == nullptr || machine->last_program() == nullptr)
    return {false, "", "could not run, because the node had not started"};
  Finding finding;
  const auto outcome = Inspection(run->world(), node).run(question, [&](std::string_view output) {
    throw_if_cancelled();
    if (finding.output.size() < kMostBytes) finding.output += output;
  });
  session.status.clear();
  warn_of_divergence(session, *run);
  finding.succeeds = outcome.status == 0;
  if (!finding.succeeds) finding.ending = ending_of(outcome);
  return finding;
}

void print_finding(std::string_view label, const Finding& finding) {
  constexpr std::size_t kMostRows = 5;
  fmt::print(result_stream(), "{}{}\n", label,
             finding.ending.empty() ? "" : " the command " + finding.ending);
  const std::string output = detail::without_secrets(finding.output);
  std::string_view rest = output;
  if (rest.empty() && finding.ending.empty()) rest = "(no output)";
  for (std::size_t row = 0; !rest.empty() && row <= kMostRows; ++row) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    fmt::print(result_stream(), "  {}\n",
               row < kMostRows ? shown(nodes::printable(line, 200)) : "...");
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
}

void print_surroundings(const Session& session) {
  constexpr std::size_t kBefore = 5, kAfter = 3;
  const auto& lines = session.recording().lines;
  const std::size_t next = session.recording().lines_until(session.moment());
  const std::size_t end = std::min(next + kAfter, lines.size());
  for (std::size_t i = next - std::min(next, kBefore); i < end; ++i) {
    fmt::print(result_stream(), "{}{}", i + 1 == next ? "> " : "  ", row_of(session, lines[i]));
  }
}

/// A real program's state changes only from one instant to the next, because a command lets the
/// present instant finish. Its search begins when the services are up.
std::vector<Moment> moments_to_search(const Session& session) {
  const Recording& recording = session.recording();
  const Time warm = recording.has_programs() ? clients_start(*recording.scenario) : Time{};
  const Moment first = recording.moment_at(session.now() > warm ? warm : Time{});
  std::vector<Moment> moments;
  for (Moment m = first; m < session.moment();) {
    moments.push_back(m);
    m = recording.has_programs() ? recording.instant_of(m + 1).moment : m + 1;
  }
  moments.push_back(session.moment());
  return moments;
}

void bisect(Session& session, NodeId node, const std::string& question) {
  const std::vector<Moment> moments = moments_to_search(session);
  int looks = 0;
  const auto look_at = [&](std::size_t i) {
    session.status.stage =
        fmt::format("look {} of about {}: ", ++looks, std::bit_width(moments.size()) + 2);
    return look(session, moments[i], node, question);
  };
  std::size_t early = 0, late = moments.size() - 1;
  Finding after = look_at(late), before = look_at(early);
  if (before == after) {
    print_finding(
        fmt::format("The result at {} is already the present one:", to_text(session.now())), after);
    session.has_failed_command = true;
    return session.move_to(moments.back());
  }
  // The message of a failure may vary, for example with the time.
  const bool looks_for_failure = before.succeeds && !after.succeeds;
  while (late - early > 1) {
    const std::size_t middle = early + (late - early) / 2;
    const Finding found = look_at(middle);
    const bool has_changed = looks_for_failure ? !found.succeeds : found == after;
    (has_changed ? late : early) = middle;
    (has_changed ? after : before) = found;
  }
  session.move_to(moments[late]);
  fmt::print(result_stream(), "The result changes at {}, with event {}.\n", to_text(session.now()),
             session.moment());
  print_finding("Before:", before);
  print_finding("After:", after);
  fmt::print(result_stream(), "What happened then:\n");
  print_surroundings(session);
}

}  // namespace

const tracer::RealNode& started_machine(const Session& session, const Run& run, NodeId node) {
  if (!session.recording().has_programs())
    throw BadInput("the nodes of a model run no programs; try `state NODE` or `gdb`");
  const tracer::RealNode* const machine = nodes::machine_of(run.world(), node);
  if (machine != nullptr && machine->last_program() != nullptr) return *machine;
  throw BadInput(fmt::format("{} has not started yet", session.name(node)));
}

void run_on_node(Session& session, std::string_view node_and_command) {
  const NodeId node = session.node(take_word(node_and_command));
  if (node_and_command.empty()) throw BadInput("expected a command after the node");
  started_machine(session, session.present(), node);
  const std::unique_ptr<Run> run = session.copy_present();
  warn_of_writable_paths(run->scenario());
  Inspection inspection(run->world(), node);
  run_and_print(session, *run, inspection, std::string(node_and_command));
}

/// Each line runs in a shell of its own, which repeats the earlier `cd` and `export` lines.
void open_shell(Session& session, std::string_view node_name) {
  const NodeId node = session.node(node_name);
  started_machine(session, session.present(), node);
  const std::unique_ptr<Run> run = session.copy_present();
  Inspection inspection(run->world(), node);
  warn_of_writable_paths(run->scenario());
  std::string settings;
  while (const std::optional<std::string> line = session.input(session.name(node) + "$ ")) {
    std::string_view rest = *line;
    const std::string_view first = take_word(rest);
    if (first == "exit") break;
    if (!first.empty()) run_and_print(session, *run, inspection, settings + *line);
    if ((first == "cd" || first == "export") && rest.find_first_of(";&|") == rest.npos)
      settings += *line + " 2>/dev/null\n";
  }
}

void show_state(Session& session, std::string_view node_and_field) {
  const NodeId node = session.node(take_word(node_and_field));
  if (session.recording().has_programs())
    throw BadInput("real programs describe no state; try `on NODE COMMAND` or `stacks NODE`");
  const std::string text = state_text(session.present(), node, node_and_field);
  if (text.empty()) {
    throw BadInput(fmt::format("{} describes no field '{}' at this moment", session.name(node),
                               shown(node_and_field)));
  }
  print_wrapped(result_stream(), text);
}

void find_change(Session& session, std::string_view node_and_command) {
  const NodeId node = session.node(take_word(node_and_command));
  if (node_and_command.empty()) throw BadInput("expected a command or a field after the node");
  const Moment start = session.moment();
  try {
    bisect(session, node, std::string(node_and_command));
  } catch (const Cancelled&) {
    session.status.stage.clear();
    session.return_to(start);
    throw;
  }
  session.status.stage.clear();
}

}  // namespace seedbed::cli::debugger
