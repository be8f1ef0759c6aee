#include "sim/host/process.h"

#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>

#include "sim/base/os/platform.h"
#include "sim/host/format.h"

extern char** environ;

namespace seedbed::host {

ChildProcess::ChildProcess(const std::vector<std::string>& arguments, bool errors_too) {
  int ends[2];
  if (!os::open_pipe(ends)) throw std::runtime_error("cannot create a pipe");
  std::vector<std::string> words{"seedbed"};
  words.insert(words.end(), arguments.begin(), arguments.end());
  std::vector<char*> argv;
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
  if (errors_too) posix_spawn_file_actions_adddup2(&actions, ends[1], STDERR_FILENO);
  const int error = posix_spawn(&pid_, os::kThisProgram, &actions, nullptr, argv.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  close(ends[1]);
  output_ = fdopen(ends[0], "r");
  if (error != 0) throw std::runtime_error("cannot start a seedbed subprocess");
}

ChildProcess::~ChildProcess() {
  if (output_ != nullptr) std::fclose(output_);
  if (pid_ > 0) waitpid(pid_, nullptr, 0);
}

bool ChildProcess::read_line(std::string& line) {
  line.clear();
  for (int c = getc_unlocked(output_); c != EOF; c = getc_unlocked(output_)) {
    if (c == '\n') return true;
    line += static_cast<char>(c);
  }
  return !line.empty();
}

bool ChildProcess::read_word(std::uint64_t& word) {
  return std::fread(&word, sizeof word, 1, output_) == 1;
}

int ChildProcess::wait() {
  int status = 0;
  waitpid(pid_, &status, 0);
  pid_ = -1;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

Replay replay_in_fresh_process(const ScenarioOptions& options, std::uint64_t seed) {
  if (options.file == "-")
    throw BadInput(
        "-: this command needs two processes, which cannot both read stdin; save the scenario to a "
        "file");
  std::vector<std::string> words{"run", "--digest", "--seed", std::to_string(seed)};
  for (const std::string& word : options.arguments()) words.push_back(word);
  ChildProcess child(words, true);
  Replay replay;
  std::string told;
  for (std::string line; child.read_line(line);) {
    const bool digest =
        line.size() == 16 && line.find_first_not_of("0123456789abcdef") == std::string::npos;
    (digest ? replay.digest : told) += line;
  }
  const int code = child.wait();
  if (replay.digest.empty() && code == kNotAsExpected) {
    throw RunAborted(fmt::format("seed {}: {}", seed, told));
  }
  if (replay.digest.empty() && code == kBadInput) throw BadInput(told);
  if (replay.digest.size() != 16 || code > kNotAsExpected) {
    throw std::runtime_error(
        fmt::format("the run of seed {} exited with code {} {}", seed, code, told));
  }
  if (code == kNotAsExpected) replay.breakdown = told;
  return replay;
}

}  // namespace seedbed::host
