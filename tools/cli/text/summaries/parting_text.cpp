#include "tools/cli/text/summaries/parting_text.h"

#include <fmt/format.h>

#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

/// A timer's cause is not in a trace: what its node did before stands for it.
void print_side(const char* name, const std::string& line, const std::vector<std::string>& causes) {
  fmt::print(result_stream(), "{}\n  {}\n", styled(Style::kBold, name),
             line.empty() ? "(end of trace)" : line);
  std::string_view effect = line;
  for (const std::string& cause : causes) {
    const bool known = !cause.starts_with('#') || !effect.starts_with('#');
    fmt::print(result_stream(), "    {}  {}\n", known ? "caused by" : "    after", cause);
    effect = cause;
  }
}

}  // namespace

void print_parting(const Parting& parting) {
  fmt::print(result_stream(), "the runs diverge after event {}, at line {} of the traces",
             parting.last_event, parting.line);
  fmt::print(result_stream(), "{}\n",
             parting.before.empty() ? "" : "; last common line:\n  " + parting.before);
  print_side("left", parting.left, parting.left_causes);
  print_side("right", parting.right, parting.right_causes);
}

void print_states(const Parting& parting, const RunName& left, const RunName& right) {
  const auto print = [&](const char* side, const std::string& line, const RunName& run) {
    for (const std::string& state : states_of(parting, line, run)) {
      fmt::print(result_stream(), "{} after event {}:  {}\n", side, parting.last_event, state);
    }
  };
  print("left", parting.left, left);
  print("right", parting.right, right);
}

}  // namespace seedbed::cli
