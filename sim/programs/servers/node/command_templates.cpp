// Forks the rounds of `http`, and with `with.forks_python` also test commands in Python. A
// command's template is a job that has loaded the client or its interpreter
// (tools/python/seedbed_template.py). Unless that is ready, the command starts as any other does.
#include <fmt/format.h>

#include "sim/programs/servers/node/command_runner.h"
#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::servers {

namespace {

/// Returns no words if the command is certainly neither a round nor a plain Python script.
std::vector<std::string> words_of_template(const TestCommand& command,
                                           std::vector<std::string> words) {
  const std::string program = fmt::format("{}/seedbed_template.py", tracer::kPythonModules);
  const std::size_t size = command.words.size();
  if (command.is_round()) {
    words.at(words.size() - size + 1) = "rounds";
    return words;
  }
  if (size == words.size()) return {};  // Its image has no shell.
  if (size == 1) {
    const std::string line = fmt::format(
        R"(read -r line <"$1"; case $line in "#!"*[/\ ]python3 | "#!"*[/\ ]python3.[0-9][0-9]) )"
        R"(exec ${{line#??}} {} "$1" </dev/null; esac)",
        program);
    return {"/bin/sh", "-c", line, "sh", words.back()};
  }
  const bool is_plain = size == (command.words[0] == "/usr/bin/env" ? 3 : 2);
  if (!is_plain || !("/" + command.words[size - 2]).ends_with("/python3")) return {};
  words.insert(words.end() - 1, program);
  return words;
}

}  // namespace

int CommandRunner::template_for(Context& ctx, const Command& command,
                                const tracer::JobOptions& job) {
  if (!command.is_round() && !parameters_.forks_python) return 0;
  CommandTemplate& known = templates_[command.name];
  if (++known.invocations == 2) {
    tracer::JobOptions own = job;
    own.command = words_of_template(command, job.command);
    own.number = known.job = kFirstTemplate - job.number;
    own.seed = ctx.draw(command.name, 0);
    if (!own.command.empty()) start_job(ctx, own);
  }
  return known.is_ready ? known.job : 0;
}

void CommandRunner::on_template(const tracer::JobReport& report) {
  for (auto& [name, known] : templates_) {
    if (known.job != report.number) continue;
    known.is_ready = !report.status && report.output == "seedbed: the template is ready\n";
  }
}

}  // namespace seedbed::servers
